/** A trace with statements shows the race, in the terminal and in the data of the HTML report. */
import { expect, it } from "vitest";
import { explore } from "../../../../src/index.ts";
import { failureText, summarizeExploration } from "../../../../src/output/report/explore/index.ts";
import { createPaint, displayWidth } from "../../../../src/output/report/index.ts";
import { mermaid } from "../../../../src/output/view/run/index.ts";
import { standardSample } from "../../../sample.ts";
import { systemOf } from "./scripts.ts";
import { bank, bankSystem, db, failureOf, raceOf, traceTests, withdraw } from "./traces.suite.ts";

traceTests(standardSample);

it("draws a lock wait, with the lane that holds the lock, and fits in 80 columns", async () => {
  const { exploration, run, spans } = await raceOf("typeorm");
  expect(spans("wait")).toEqual(["bob update–resumes"]);
  expect(run.operations.find(({ kind }) => kind === "wait")!.waitsFor).toEqual(["ann"]);
  const diagram = mermaid(run, { tone: "bad", verdict: "fails" });
  expect([diagram.match(/ activate /g)!.length, diagram.match(/ deactivate /g)!.length]).toEqual([5, 5]);
  const text = failureText(exploration, createPaint(false), 80, true);
  expect(Math.max(...text.split("\n").map(displayWidth))).toBeLessThanOrEqual(80);
  expect(text).toMatch(
    /bank\/2 +UPDATE account SET balance = 90 WHERE id = 1 +typeorm\.js:10\n +↳ waits for bank\/1\n/,
  );
});

it("separates the parallel requests of one client, although they share a connection", { tags: "slow" }, async () => {
  const { run, statementsOn } = await failureOf({
    ...bankSystem("pg", { POOL_SIZE: "1" }),
    nodes: { bank, ann: () => Promise.all([withdraw(), withdraw()]) },
    // Fails only if both requests have read before either writes, so that one waits for the pool.
    atEnd: ({ ann }) => ann.join() !== "100,100",
  });
  const lanes = run.lanes.flatMap(({ members }) => members);
  expect(lanes).toEqual(["ann", "ann→bank"]);
  for (const lane of lanes) expect(statementsOn(lane)).toEqual(["select", "begin", "select", "update", "commit"]);
  const reads = run.steps.filter(({ statement }) => statement?.startsWith("select"));
  expect(reads.map(({ source }) => source)).toEqual(Array(4).fill("pg.js:13"));
});

it("ends a transaction at the crash of its node, and leaves an unfinished one open", { tags: "slow" }, async () => {
  const [debit, credit] = ["update account set balance = 0", "insert into account values (2, 100)"];
  const crashed = await failureOf(
    systemOf(db, [["begin", "select nextval('starts')", debit, "commit"]], {
      faults: { crash: 1 },
      atEnd: ({ a }) => !a.includes("2"),
    }),
  );
  expect(crashed.spans("transaction")).toEqual([expect.stringMatching(/^a begin–(crashes|the)$/), "a begin–commit"]);
  const open = await failureOf(
    systemOf(
      db,
      [
        ["begin", debit, 10, "commit"],
        [1, credit],
      ],
      { always: ({ db }) => db.account.length === 1 },
    ),
  );
  expect(open.spans("transaction")).toEqual(["a begin–"]);
});

it("prints the assumptions that the code has caused, and one line for the standard ones", async () => {
  const outcome = await explore(systemOf(db, [["select random()"]], { delays: 1 }));
  const { within, leftOut } = summarizeExploration({ name: "draw", file: "", outcome, showPath: String });
  expect(outcome.assumptions.join()).toMatch(/interrupted only at a lock.*states of db were merged/);
  expect(within).toEqual(["at most 1 delay, no faults"]);
  expect(leftOut).toEqual([
    "assumption: random values in db follow one fixed sequence; `seeds` tries others",
    expect.stringMatching(/^2 standard assumptions: /),
    expect.stringMatching(/^other schedules: /),
  ]);
  const verbose = summarizeExploration({ name: "draw", file: "", outcome, showPath: String, isVerbose: true });
  expect(verbose.leftOut.slice(0, -1)).toEqual(outcome.assumptions.map((text) => `assumption: ${text}`));
});
