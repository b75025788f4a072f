/** Tests that `simulate` runs other cluster sizes and validates runs against the model, as a function and as a command. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { simulate } from "lockstep";
import { afterAll, describe, expect, it } from "vitest";
import { files } from "../../../../src/api/model-file.ts";
import { main } from "../../../../src/apps/cli/main.ts";
import { runSeeds } from "../../../../src/conformance/simulation/index.ts";
import { ValidationSample } from "../../../../src/conformance/simulation/validation-sample.ts";
import { disk } from "../../../../src/host/host.ts";
import { simulatedChecks } from "../../../../src/output/report/conformance/index.ts";
import { prepareCampaign } from "../../../../src/runs/simulation.ts";
import { loadEdited } from "../../../fuzz/mutation/load.ts";
import { supervised } from "../../../supervised.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { ballot, majorities } from "../../../unit/conformance/simulation/ballot.mjs";
import { lease } from "../../../unit/conformance/simulation/lease.ts";
import { modelPathOf } from "../../../unit/conformance/simulation/simulators.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-sizes-"));
afterAll(() => rmSync(home, { recursive: true }));

const seeds = 3;
const twoSuffice = (count) => count >= 2;
const messageOf = (result) =>
  result.then(
    () => "passed",
    ({ message }) => message.replace(/\s+/g, " "),
  );
const setsOf = async (result) => (await result).sizes.slice(1).map(({ set }) => set);
const sizesOnly = (protocol, options = {}) => simulate(protocol, { seeds, validate: "none", ...options });

let definitions = 0;
function definition(options: string): string {
  const file = path.join(home, `ballot-${++definitions}.mjs`);
  const source = JSON.stringify(path.resolve("test/unit/conformance/simulation/ballot.mjs"));
  writeFileSync(file, `import { ballot, majorities } from ${source};\nexport default ballot(${options});\n`);
  return file;
}

async function command(...args: string[]) {
  const host = { ...createFakeHost(new Map(), { columns: 400 }), ...disk };
  const exit = await main(args, host);
  return { exit, text: host.written.map(({ text }) => text).join("") };
}

describe("cluster sizes", () => {
  it("derives an even size and one of five nodes, within the model's assumptions", async () => {
    const result = await sizesOnly(ballot());
    expect([result.runs, await setsOf(result)]).toEqual([seeds, [{ Voters: 4 }, { Voters: 5 }]]);
    expect(result.sizes.every(({ runs }) => runs > 0)).toBe(true);
    expect(await setsOf(sizesOnly(ballot({ runs: { Voters: 5 } })))).toEqual([{ Voters: 6 }]);
  });

  it.each([
    ["pbft", [{ F: 2 }]],
    ["paxos", [4, 5].map((count) => ({ Acceptors: count, Proposers: count, Learners: count }))],
  ])("derives sizes for %s, whose nodes are not counted by one parameter", { tags: "slow" }, async (name, expected) => {
    const { default: bundled } = await import(`../../../../src/protocols/${name}/index.ts`);
    const protocol = { ...bundled, sizes: undefined };
    const options = { set: [], fault: [], isOneRun: false };
    const { sizes } = prepareCampaign({ model: modelPathOf(protocol), protocol }, options, files);
    expect(sizes.map(({ set }) => set)).toEqual(expected);
  });

  it("runs no other size if the size is pinned, the list is empty, or one run is requested", async () => {
    for (const options of [{ set: { Voters: 4 } }, { sizes: [] }, { seed: 2, seeds: 1 }])
      expect(await setsOf(sizesOnly(ballot(), options))).toEqual([]);
    for (const pin of ["--set=Voters=3", "--nodes=3"]) {
      const file = definition("{ isMajority: (count) => count >= 2, sizes: [{ Voters: 4 }] }");
      expect((await command("simulate", file, "--seeds=2", pin)).exit).toBe(0);
    }
  });

  it("runs the listed sizes once each, keeps the user's settings, and reports a size that is assumed away", async () => {
    const sizes = [{ Voters: 3 }, { Voters: 2, Loud: true }, { Voters: 2 }, { Voters: 7 }];
    const result = await sizesOnly(ballot({ sizes }), { set: { Loud: false } });
    expect(await setsOf(result)).toEqual([{ Voters: 2 }, { Voters: 7 }]);
    expect(result.checks.slice(-2)).toMatchObject([
      { name: "passes with Voters=2", verdict: "holds" },
      { name: "passes with Voters=7", verdict: "not requested", reason: expect.stringContaining("assum") },
    ]);
  });

  it("rejects an invalid list", async () => {
    expect(await messageOf(sizesOnly(ballot({ sizes: [4, 5] })))).toContain("`sizes` must be a list of objects");
    expect(await messageOf(sizesOnly(ballot({ sizes: [{ Voter: 4 }] })))).toContain(
      "in `sizes[0]` of the definition: unknown parameter `Voter`",
    );
  });

  it("finds a quorum bug that three nodes hide, and says how to reproduce it", async () => {
    const wrong = ballot({ isMajority: twoSuffice, properties: majorities });
    const message = await messageOf(sizesOnly(wrong));
    expect(message).toMatch(/Majority does not hold: a minority won seed 1 with Voters=4.*set `sizes: \[\]`/);
    expect(message).toContain("repeat it: simulate(…, { seed: 1, seeds: 1, set: { Voters: 4 } })");
    expect(await messageOf(simulate(wrong, { seed: 1, seeds: 1, set: { Voters: 4 } }))).toContain("a minority won");
  });

  const fixedPeers = (me) => ["v1", "v2", "v3"].filter((name) => name !== me.name);
  const threeOnly = ({ peers }) => {
    if (peers.length !== 2) throw new Error("needs three voters");
    return peers;
  };
  it.each([
    ["names its peers", fixedPeers, "never reads"],
    ["refuses other sizes", threeOnly, "even without faults"],
  ])("skips derived sizes, but not listed ones, for code that %s", async (_what, peersOf, reason) => {
    const fixed = ballot({ peersOf, properties: majorities });
    const { checks, notChecked, warnings } = await simulate(fixed, { seeds, accept: ["incomplete-simulation sizes"] });
    await expect(simulate(fixed, { seeds })).rejects.toThrow('accept: ["incomplete-simulation sizes"],');
    const skipped = { verdict: "not requested", reason: expect.stringContaining(reason) };
    expect(checks).toMatchObject([...Array(3).fill({ verdict: "holds" }), skipped, skipped]);
    expect(notChecked.slice(0, 2).map((one) => one.reason)).toEqual([skipped.reason, skipped.reason]);
    expect(warnings).toMatchObject([{ rule: "incomplete-simulation", hint: expect.stringContaining("`sizes: []`") }]);
    expect(await messageOf(simulate(fixed, { seeds, sizes: [{ Voters: 4 }] }))).toContain("and Voters=4");
  });
});

describe("validation", () => {
  it("validates runs of every size, and the same ones each time", async () => {
    const validated = async (options) => (await simulate(ballot(), options)).sizes.map((size) => size.validated);
    const sample = await validated({ seeds: 8 });
    expect(sample.map(({ length }) => length > 0 && length < 8)).toEqual([true, true, true]);
    expect(await validated({ seeds: 8 })).toEqual(sample);
    expect(await validated({ seeds, sizes: [], validate: "all" })).toEqual([[1, 2, 3]]);
    expect(await messageOf(simulate(ballot(), { validate: 3 }))).toContain("`validate` is 3; expected");
  });

  it("reports a rejected run with a command that reproduces it, and agrees with `conform`", async () => {
    const file = definition("{ isMajority: (count) => count >= 2 }");
    const { exit, text } = await command("simulate", file, "--seeds=3", "--json");
    const { simulated, checks } = JSON.parse(text);
    expect([exit, checks.filter(({ verdict }) => verdict === "violated")]).toMatchObject([
      12,
      [{ name: "conforms to Ballot in validated runs" }],
    ]);
    expect(simulated.violation).toMatchObject({ kind: "model", set: { Voters: 4 } });
    expect(simulated.violation.events.at(-1).changes).toContain("won: false → true");

    const trace = path.join(home, "run.jsonl");
    const again = simulated.violation.again.split(" ").slice(1);
    const repeated = await command(...again, "--trace-out", trace, "--mermaid");
    expect([repeated.exit, repeated.text]).toEqual([12, expect.stringMatching(/won +log +True\n +model +False/)]);
    expect(repeated.text).toMatch(/sequenceDiagram.*participant.*v4/s);
    expect((await command("conform", path.resolve("test/unit/conformance/simulation/ballot.spec"), trace)).exit).toBe(
      12,
    );
    expect((await command(...again, "--validate=none")).exit).toBe(0);
  });

  it("blames the design for an invariant that the model itself violates", async () => {
    const loud = simulate(ballot(), { seeds: 5, validate: "all", set: { Loud: true } });
    const broken = expect.objectContaining({ rule: "broken-design", reason: expect.stringContaining("Quiet") });
    await expect(loud).rejects.toMatchObject({ checks: expect.arrayContaining([broken]) });
  });

  it("is undecided if a validation reaches a limit, and stops within one at the time limit", async () => {
    const protocol = ballot();
    const model = fileURLToPath(protocol.model);
    let checkpoints = 0;
    const runner = supervised({ now: () => 1000 * checkpoints }, { maxTime: 5 });
    const throwIfStopped = () => {
      checkpoints++;
      runner.throwIfStopped();
    };
    const options = { set: [], fault: [], isOneRun: true, watch: { throwIfStopped } };
    const { simulator, ...campaign } = prepareCampaign({ model, protocol }, options, files);
    const stopped = await runSeeds(simulator, { ...campaign, from: 1, seeds: 1, runner });
    expect([stopped.stop, stopped.runs, stopped.validated.seeds, checkpoints]).toEqual([
      { limit: "time", isForced: false },
      1,
      [],
      5,
    ]);

    const limited = {
      ...simulator,
      *validate() {
        yield;
        return { verdict: { kind: "undecided", reason: "too many search nodes" }, work: 0 };
      },
    };
    const result = await runSeeds(limited, { ...campaign, from: 1, seeds: 2, runner: supervised() });
    const facts = { ...campaign, code: "ballot", file: model, from: 1, result, missing: [], syntax: "flags" as const };
    expect(simulatedChecks(facts)[1]).toMatchObject({
      verdict: "undecided",
      reason: expect.stringContaining("seed 1 and 1 other run could not be validated: too many search nodes"),
    });
  });

  it("does not blame the code for a workload that the model's clients cannot follow", async () => {
    const { checks } = await simulate(
      { ...lease, model: new URL("../../../unit/conformance/simulation/lease.spec", import.meta.url) },
      { seeds, accept: ["incomplete-simulation validate"] },
    );
    expect(checks.at(-1)).toMatchObject({ verdict: "not requested", reason: expect.stringContaining("`workload`") });
  });

  it("prefers runs with new kinds of steps, and cuts them after the last one", () => {
    const run = (seed, kinds) => ({ seed, events: 1000, kinds: new Map(Object.entries(kinds)) });
    const sample = new ValidationSample();
    sample.offer([run(1, { a: 1 }), run(2, { a: 1, b: 2 }), run(3, { a: 1, rare: 500 })]);
    expect([1, 2, 3, 4].map(() => sample.take(1000))).toEqual([
      { seed: 2, events: 150 },
      { seed: 3, events: 530 },
      { seed: 1, events: 150 },
      undefined,
    ]);
  });

  it("rejects a run of Zab whose leader picks the longest history of any epoch", { tags: "slow" }, async () => {
    const edit = ["discovery.ts", "currentEpoch - best.currentEpoch || ", ""];
    const wrong = await loadEdited(path.resolve("."), "zab", [edit]);
    expect(await messageOf(simulate(wrong, { seed: 24, seeds: 1, validate: "none" }))).toBe("passed");
    expect(await messageOf(simulate(wrong, { seed: 24, seeds: 1 }))).toContain("a step that Zab does not allow");
  });

  it("finds a bug in Zab that only its model notices", async () => {
    // Skipping an epoch violates no property, contract or history.
    const edit = [
      "discovery.ts",
      "Math.max(...Object.values(promises)) + 1",
      "Math.max(...Object.values(promises)) + 2",
    ];
    const wrong = await loadEdited(path.resolve("."), "zab", [edit]);
    expect(await messageOf(simulate(wrong, { seeds: 2, sizes: [], validate: "none" }))).toBe("passed");
    expect(await messageOf(simulate(wrong, { seeds: 2, sizes: [] }))).toContain("a step that Zab does not allow");
  });
});
