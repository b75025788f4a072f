/** Tests that a simulated run is either validated, or affects the verdict. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { simulate } from "lockstep";
import { afterAll, expect, it } from "vitest";
import { files } from "../../../../src/api/model-file.ts";
import { InternalError } from "../../../../src/base/support/index.ts";
import { runSeeds } from "../../../../src/conformance/simulation/campaign.ts";
import { TraceValidator } from "../../../../src/conformance/simulation/trace-validator.ts";
import { prepareRuns } from "../../../../src/runs/protocol-runs.ts";
import { resultOf } from "../../../outcome.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-unvalidated-"));
afterAll(() => rmSync(home, { recursive: true }));

let models = 0;
function board({
  scoreOf = (_random: () => number) => 1,
  clients = "c[1..Clients]",
  shown = (score: number) => score,
} = {}) {
  const model = path.join(home, `board-${++models}.spec`);
  writeFileSync(
    model,
    `model Board
param Clients = 1
message Post { score: 1..2 } from Client to Server
network unordered
process Server as s[1..3] {
  volatile last: 0..2 = 0
  on Post { last := msg.score }
}
process Client as ${clients} {
  action post(score in 1..2, server in Server) { send Post { score } to server }
}`,
  );
  const Server = {
    recover: () => ({ last: 0 }),
    step: (_state, { type, score }) => (type === "Post" ? { state: { last: shown(score) } } : undefined),
  };
  return {
    model,
    processes: { Server },
    contract: { any: () => undefined },
    *workload(_operation, { random }) {
      yield { to: "s1", request: { type: "Post", score: scoreOf(random) }, within: 0 };
      yield { within: 300 };
    },
  };
}

const validationOf = async (result: ReturnType<typeof simulate>) =>
  (await result.catch((error) => error)).checks.find(({ name }) => name.includes("validated runs"));
const undecided = (reason: RegExp) => ({ verdict: "undecided", reason: expect.stringMatching(reason) });

it("validates every run of correct code, and rejects every run of wrong code", async () => {
  const { sizes } = await simulate(board(), { seeds: 6, validate: "all" });
  expect(sizes[0].validated).toHaveLength(6);
  const wrong = board({ shown: () => 2 });
  for (let seed = 1; seed <= 6; seed++)
    expect((await validationOf(simulate(wrong, { seed, seeds: 1 }))).verdict).toBe("violated");
});

it("names the step if no run can be validated: in a warning, or as undecided under `all`", async () => {
  const [protocol, step] = [board({ scoreOf: () => 3 }), /c\d sends Post \{"score":3\} to s1/];
  expect((await resultOf(simulate(protocol, { seeds: 2 }))).warnings).toMatchObject([
    { rule: "incomplete-simulation", message: expect.stringMatching(step) },
  ]);
  await expect(simulate(protocol, { seeds: 2 })).rejects.toThrow("no run could be validated");
  expect(await validationOf(simulate(protocol, { seeds: 2, validate: "all" }))).toMatchObject(undecided(step));
});

/** Runs a campaign whose time is up some pauses after its second run. `skipped` is why its listed size cannot run. */
function runFor(pauses: number, validate: "sample" | "all", skipped?: string) {
  const protocol = board();
  const { simulator } = prepareRuns({ model: protocol.model, protocol }, { set: [], fault: [], validation: {} }, files);
  const runner = {
    runBriefly: (work) => ({ value: work() }),
    async run(work, progress) {
      while (progress().runs < 2) work.next();
      for (let pause = 0; pause < pauses; pause++) work.next();
      return { stop: { limit: "time" as const, isForced: false } };
    },
  };
  const sizes = [{ set: { Clients: 2 }, isDerived: false, simulator: () => skipped ?? simulator }];
  return runSeeds(simulator, { from: 1, seeds: undefined, runner, validate, sizes });
}

it.each([0, 10, 30, 100, 300])(
  "counts only validated runs under `all` if time is up after %i pauses",
  async (pauses) => {
    const result = await runFor(pauses, "all");
    expect(result.stop).toBeUndefined();
    for (const { runs, validated } of [result, ...result.sizes]) expect(validated.seeds).toHaveLength(runs);
  },
);

it("warns of a listed size without a run, and of a sample without time", async () => {
  expect((await runFor(5, "sample")).warnings.map(({ message }) => message)).toEqual([
    'the time limit left no time for the size {"Clients":2}',
    "the time limit left no time to validate a run",
  ]);
  expect((await runFor(8, "all", "too large")).warnings).toMatchObject([
    { rule: "incomplete-simulation", message: 'the size {"Clients":2} was skipped: too large' },
  ]);
});

it("is undecided if the model has too few clients", async () => {
  expect(await validationOf(simulate(board({ clients: "client" }), { seeds: 3, validate: "all" }))).toMatchObject(
    undecided(/has clients that Board lacks/),
  );
});

it("is undecided under `all` if only some runs cannot be validated, and warns of them in a sample", async () => {
  const protocol = board({ scoreOf: (random) => (random() < 0.05 ? 3 : 1) });
  expect(await validationOf(simulate(protocol, { seeds: 10, validate: "all" }))).toMatchObject(undecided(/Post/));
  const { checks } = await simulate(protocol, { seeds: 60 }).catch((error) => error);
  expect(checks.filter(({ verdict }) => verdict !== "holds")).toMatchObject([
    { verdict: "not requested" },
    { rule: "incomplete-simulation" },
  ]);
  expect((await validationOf(simulate(protocol, { seeds: 2, validate: "none" }))).verdict).toBe("not requested");
});

it("writes nothing after `end`, reads a stored trace that heals there, and reports other damage as its own bug", () => {
  const protocol = board();
  const options = { set: [], fault: [], validation: {} };
  const { simulator, models } = prepareRuns({ model: protocol.model, protocol }, options, files);
  const traces = Array.from({ length: 30 }, (_, seed) => {
    const lines: string[] = [];
    simulator.run(seed, (line) => lines.push(line));
    return lines;
  });
  expect(traces.filter((lines) => !lines.at(-1).startsWith('{"end"'))).toEqual([]);
  const unhealed = traces.find((lines) => lines.findLast((line) => /"heal"|"partition"/.test(line))?.includes("side"));
  const validator = new TraceValidator(models.validation, new Set(["s1", "s2", "s3"]), models.design);
  expect(validator.validate([...unhealed, '{"fault":"heal"}'], false).kind).toBe("accepted");
  expect(() => validator.validate([...unhealed, unhealed.at(-1)], false)).toThrow(InternalError);
});
