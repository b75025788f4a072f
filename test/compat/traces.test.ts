/** The counterexamples and witnesses that releases saved with `--trace-out` still replay. */
import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { slowIf } from "../tiers.ts";
import { fixtures, releasesWith } from "./fixtures.ts";
import { useProject } from "./project.ts";

const project = useProject();

const tracesIn = (fixture: string): readonly string[] =>
  readdirSync(`${fixtures}/${fixture}`).filter((name) => name.endsWith(".itf.json"));

/** The saved violation or claim decides. The exit code is 0 for a witness, and for a violation that is expected. */
function expectReproduced({ code, output }: { readonly code: number; readonly output: string }): void {
  const { replay } = JSON.parse(output);
  expect([replay.verdict, replay.otherViolation]).toEqual(["confirmed", undefined]);
  expect([0, 11, 12, 13, 14, 75]).toContain(code);
}

describe.each(releasesWith("counterexamples"))("the traces of %s", (release) => {
  it.each(tracesIn(`${release}/counterexamples`))("%s replays", async (name) => {
    const path = `${fixtures}/${release}/counterexamples/${name}`;
    expectReproduced(await createSession().run(["--replay", path, "--json"]));
  });
});

describe.each(releasesWith("bundled-traces"))("the traces of bundled models and their variants by %s", (release) => {
  for (const name of tracesIn(`${release}/bundled-traces`))
    it(`${name} replays`, slowIf(!name.startsWith("raft.")), async () => {
      const folder = project.folderOf(`${release}/bundled-traces`);
      expectReproduced(await project.run(folder, ["--replay", name, "--json"]));
    });
});

describe("a trace of e171ace1c ends in the state that it was saved with", () => {
  it.each([
    ["queue.RunsOnce", "(producer.retries, worker.runs)", "(1, 2)"],
    ["limit.Small", "(n, Max)", "(3, 3)"],
    ["lease.OneHolder", "(server.lease, c1.term, c2.term)", "(Some(3), Some(1), Some(1))"],
    ["mirror.Ordered", "(Left.values, Right.values)", "([], [False])"],
  ])("%s", async (name, expression, value) => {
    const model = `${fixtures}/e171ace1c/models/${name.split(".")[0]}.spec`;
    const trace = `${fixtures}/e171ace1c/counterexamples/${name}.itf.json`;
    const result = await createSession().run(["eval", model, expression, "--trace", trace]);
    expect(result).toMatchObject({ code: 0, output: `${value}\n` });
  });

  const models = "../node_modules/lockstep/models";
  it.each([
    ["lease-lock.OneHolder", `${models}/lease-lock.spec`, "(c1.first, c2.first)", "(Some(0), Some(0))"],
    ["sign-up.Welcomes", `${models}/components/sign-up.spec`, "(Name.chosen, s1.welcomed)", "(Some(1), Some(1))"],
    ["tickets.Served", "tickets.spec", "(d1.ticket, d2.ticket, d2.patience)", "(Some(1), Some(2), None)"],
  ])("%s", { tags: "slow" }, async (name, model, expression, value) => {
    const folder = project.folderOf("e171ace1c/bundled-traces");
    const result = await project.run(folder, ["eval", model, expression, "--trace", `${name}.itf.json`]);
    expect(result).toMatchObject({ code: 0, output: `${value}\n` });
  });
});

it("a choice is saved like the same value in a state", async () => {
  const session = createSession();
  await session.run([`${fixtures}/e171ace1c/counterexamples/picks.spec`, "--trace-out", "t.json"]);
  const { states } = JSON.parse(String(session.files.get("t.json")));
  for (const { "mbt::nondetPicks": picks, last, pair, opt } of states.slice(1))
    expect([picks.op.value, picks.p.value, picks.o.value]).toEqual([last, pair, opt]);
  expect(states).toHaveLength(3);
});
