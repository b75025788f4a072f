/**
 * Tests the audit with an engine that is wrong on purpose. `«right|wrong»` in a model gives the interpreter the first
 * text and the compiler the second, which has the effect of a bug in the code generator.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { QueuedChecks } from "../../../../src/apps/cli/jobs/queued-checks.ts";
import { ModelJobRunner } from "../../../../src/apps/cli/jobs/run-model-job.ts";
import { main } from "../../../../src/apps/cli/main.ts";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { SearchAudit } from "../../../../src/checker/driver/audit/search-audit.ts";
import { fairRefinements } from "../../../../src/checker/driver/fairness/abstract-fairness.ts";
import { checkJob, DisagreementError, defaultRequest, selectJobs } from "../../../../src/checker/driver/index.ts";
import { Auditor } from "../../../../src/checker/driver/search/auditor.ts";
import { atomsOf, labelsOf, recordingOf } from "../../../../src/checker/driver/search/graph.ts";
import {
  type Assembly,
  assemble,
  assembleGraph,
  type GraphAssembly,
  layOut,
} from "../../../../src/checker/engine/index.ts";
import { VisitedTable } from "../../../../src/checker/search/compiled/visited-table.ts";
import { shiftFor } from "../../../../src/checker/search/index.ts";
import { createLibrary } from "../../../../src/host/files.ts";
import { stepClasses, symmetryOf } from "../../../../src/language/ir/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { jobIn } from "../../../fuzz/soundness/examine.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const side = (text: string, which: "$1" | "$2") => `model M ${text.replace(/«(.*?)\|(.*?)»/gs, which)}`;

/** The driver compiles in cancellable work, so the host can replace each assembly with the result of this. */
let recompile: ((right: Assembly | GraphAssembly) => Assembly | GraphAssembly) | undefined;

afterEach(() => {
  recompile = undefined;
  vi.restoreAllMocks();
});

/** Makes the engine compile the wrong side of `text`. With `isSymmetric`, it uses that side's symmetry. */
function miscompile(text: string, isSymmetric = false): void {
  const { model } = jobIn(side(text, "$2"), "M");
  const [layout, classes] = [layOut(model), stepClasses(model)];
  const sorts = isSymmetric ? symmetryOf(model).sorts : undefined;
  const labels = labelsOf(model, classes);
  const ofGraph = {
    sorts,
    classes: { ...classes, labels },
    atoms: atomsOf(model),
    refinements: fairRefinements(model),
  };
  recompile = (right) => {
    if ("states" in right) {
      const { states } = right;
      return assembleGraph(model, layout, { ...ofGraph, states, shift: shiftFor(states, labels.length), exact: false });
    }
    const { exact, wide, recorded } = right;
    return assemble(model, layout, { exact, wide, sorts, recording: recorded && recordingOf(model, classes) });
  };
}

const hostFor = (text: string) => ({
  ...createFakeHost(new Map([["m.spec", side(text, "$1")]]), { columns: 200 }),
  cancellable(work) {
    const value = work();
    return { value: recompile && value?.search instanceof Uint8Array ? recompile(value) : value };
  },
});

async function run(text: string, ...args: string[]) {
  const host = hostFor(text);
  const config = text.includes("check sizes") ? ["--config", "sizes"] : [];
  const code = await main(["m.spec", "--model", "M", ...config, ...args], host);
  const written = (name: string) => host.written.flatMap((one) => (one.stream === name ? one.text : [])).join("");
  return { code, output: written("output"), errors: written("errors"), files: host.files };
}

const count = "state x: 0..3 = 0 action rise when x < 3 { x += 1 }";
const ends = "terminal when True";
const blind = `${count} invariant Low: x < «3|4» ${ends}`;

/** The right model fails, the wrong engine alone passes, and the audit names the difference. */
async function expectCaught(text: string, subject: string, ...args: string[]) {
  expect([11, 12, 13, 14, 75]).toContain((await run(text, ...args)).code);
  miscompile(text, args.includes("--symmetry"));
  // The wrong engine may never take an action, and then warns of that.
  expect([0, 15]).toContain((await run(text, ...args, "--audit", "off")).code);
  const { code, errors } = await run(text, ...args);
  expect([code, errors]).toEqual([70, expect.stringContaining(subject)]);
}

describe.each([[[]], [["--exact"]]])("a false pass with the options %j", (args) => {
  it.each([
    ["the property `Low`", blind],
    ["the property `Slow`", `${count} step invariant Slow: old(x) < «2|3» ${ends}`],
    ["the step `jump`", `state x: 0..3 = 0 action jump when x = «0|1» { x := 3 } invariant Low: x < 3 ${ends}`],
    ["has the successor", `state x: 0..3 = 0 action jump { x := «3|2» } invariant Low: x < 3`],
    ["fails: x becomes 4", `state x: 0..3 = 0 action rise when x < «4|3» { x += 1 } ${ends}`],
    ["the step `look`", `${count} action look { assert x < «3|4», "too high" }`],
    ["a deadlock", `${count} terminal when x = «2|3»`],
    ["the property `Inside`", `${count} constraint x < 3 invariant Inside: x < «3|4»`],
    ["claim `High`", `${count} reachable High: x = «4|3» ${ends}`],
    ["True in no successor", `${count} constraint x < 3 reachable High: x = «4|3»`],
    [
      "for the step to",
      `${count} refines A with { y = x } ${ends} model A state y: 0..3 = 0 action up when y < «2|3» { y += 1 }`,
    ],
    ["the condition `x = 2`", `${count} fair weak rise property Ends: ◇ □ x = «2|3» ${ends}`],
    [
      "counts for",
      `${count} state b: Bool = False action flip { b := ¬b } fair weak «flip|rise» property Ends: ◇ x = 3`,
    ],
    [
      "the fairness conditions of",
      `${count} refines A with { y = x } ${ends}
      model A state y: 0..3 = 0 action up when y < 3 { y += 1 } action no when y > 3 { y := 0 } fair weak «up|no»`,
    ],
  ])("is stopped by a difference in %s", (subject, text) => expectCaught(text, subject, ...args));
});

it("audits a graph of orbits", () =>
  expectCaught(
    `process P as p[1..3] { durable n: 0..2 = 0 action rise when n < 2 { n += 1 } }
    fair weak P.rise property Ends: ◇ □ ∀ q ∈ P: q.n = «1|2» ${ends}`,
    "of a temporal property",
    "--symmetry",
    "auto",
  ));

it("finds a wrong branch in a few of 30,000 states", () =>
  expectCaught(
    `state u: 0..30 = 0 state v: 0..30 = 0 state w: 0..30 = 0 state x: 0..3 = 0
    action a when u < 30 { u += 1 } action b when v < 30 { v += 1 } action c when w < 30 { w += 1 }
    action rare { if u = v ∧ u > 20 { x := «3|0» } } invariant Low: x < 3`,
    "the step `rare`",
  ));

it("compares a state whose invariant alone exceeds the budget", () =>
  expectCaught(
    `state x: 0..1 = 0 action rise { x := 1 } invariant Costly: ∀ i ∈ 0..30000: i + x ≤ «30000|30001»`,
    "the property `Costly`",
  ));

it("finds an invariant that the engine never finds false, in a mixture of states", async () => {
  const text = `state x: 0..9 = 0 state y: 0..9 = 0 action rise when x < 9 { x += 1; y += 1 }
    invariant Equal: «x = y|x ≥ 0» ${ends}`;
  miscompile(text);
  expect((await run(text)).errors).toContain("`Equal`, in a state that need not be reachable");
});

it("audits the properties that hold beside a violation, with --continue", async () => {
  const text = `${blind} invariant Zero: x = 0`;
  expect((await run(text, "--continue")).code).toBe(12);
  miscompile(text);
  expect((await run(text, "--continue")).errors).toContain("the property `Low`");
});

it("audits a claim that is wrongly not reached", async () => {
  const text = `${count} reachable High: x = «3|4» ${ends}`;
  miscompile(text);
  expect((await run(text)).errors).toContain("the property `High`");
});

it.each([
  ["merges ordered members", "«v[1..2] ordered|symmetric v[1..2]»", "merges it with"],
  ["does not merge symmetric members", "«symmetric v[1..2]|v[1..2] ordered»", "does not merge the two"],
])("advises against symmetry if the engine %s", async (_title, type, result) => {
  const text = `type V = ${type} type W = symmetric w[1..2] state ws: Set<W> = {} state vs: Set<V> = {}
    action see(v in V) { insert v into vs } action meet(w in W) { insert w into ws }`;
  miscompile(text, true);
  const { errors } = await run(text, "--symmetry", "auto");
  expect(errors).toContain(result);
  expect(errors).toContain("To get a verdict, use `--symmetry off`");
});

it("notices a state that the search has not visited", async () => {
  vi.spyOn(VisitedTable.prototype, "has").mockReturnValueOnce(true).mockReturnValue(false);
  expect((await run(`${count} ${ends}`)).errors).toMatch(/x = 1\n.*\n {2}engine +has not visited it/);
});

it("notices that packing changes a state", async () => {
  const { auditSearch } = Auditor.prototype;
  vi.spyOn(Auditor.prototype, "auditSearch").mockImplementation(function (search, watch) {
    const engine = { ...search.engine, encode: () => Uint32Array.of(0) };
    return auditSearch.call(this, { ...search, engine }, watch);
  });
  expect((await run(`state x: 0..3 = 2 ${ends}`)).errors).toMatch(/x = 2\n.*\n.*reads it back as\n +x = 0/);
});

describe("a disagreement", () => {
  it("shows the state, both results, and an option that gets the verdict", async () => {
    miscompile(blind);
    const { output, errors } = await run(blind);
    expect(output).toBe("");
    expect(errors.split("\n").slice(0, 5)).toEqual([
      "check: internal error: in M, the engine and the interpreter disagree about the property `Low`",
      "  state        x = 3",
      "  interpreter  False",
      "  engine       True",
      "To get a verdict, use `--engine interpreter`, which is slower.",
    ]);
    expect((await run(blind, "--engine", "interpreter")).code).toBe(12);
  });

  it("is an error in JSON and JUnit, and names the member of a family", async () => {
    miscompile(blind);
    const family = `param N = 1 ${blind} check sizes for N in 1..2 { } expect holds`;
    const { output, files } = await run(family, "--json", "--junit", "out.xml");
    const { exit, checks, diagnostics } = JSON.parse(output);
    expect([exit, diagnostics[0].rule]).toEqual([70, "engine-disagreement"]);
    expect(checks[0]).toMatchObject({ name: "all properties for N=1", verdict: "error" });
    expect(files.get("out.xml")).toMatch(/<error.*x = 3/s);
  });

  it("stops a search on disk, also when the finished search is resumed", { tags: "slow" }, async () => {
    miscompile(blind);
    const disk = mkdtempSync(join(tmpdir(), "lockstep-audit-"));
    onTestFinished(() => rmSync(disk, { recursive: true, force: true }));
    expect((await run(blind, "--disk", disk)).errors).toContain("the property `Low`");
    expect((await run(blind, "--disk", disk, "--resume")).errors).toContain("the property `Low`");
    expect((await run(blind, "--disk", disk, "--resume", "--audit", "off")).output).toContain("resumed at 4 states");
  });

  it("rejects the library's promise", async () => {
    vi.spyOn(VisitedTable.prototype, "has").mockReturnValue(false);
    const model = { file: "m.spec", text: `model M ${count} ${ends}` };
    await expect(check(model)).rejects.toThrow(/x = 0.*`audit: "off"`/s);
    expect(await check(model, { audit: "off" })).toMatchObject({ verdict: "holds", audit: { states: 0, off: true } });
  });

  it("reaches the client of a queue", async () => {
    miscompile(blind);
    const host = hostFor(blind);
    const library = createLibrary(host);
    const selection = { all: false, continue: false, only: [], set: [], fault: [], settings: [] };
    const job = selectJobs("m.spec", library, selection).value!.jobs[0]!;
    const session = {
      submit: ({ shared, jobs }) => ({
        take: async (_key, _name, _watch, decode) =>
          decode(JSON.parse(JSON.stringify(await new ModelJobRunner(shared).run(jobs[0][1], host)))),
      }),
    };
    const planned = [{ check: job, position: 0, compares: false }];
    const queued = (request) =>
      new QueuedChecks(session, planned, library, { selection, request }).check(job, request, new Supervisor(host));
    await expect(queued(defaultRequest)).rejects.toThrow(DisagreementError);
    expect((await queued({ ...defaultRequest, audit: "off" })).verdict.audit).toEqual({ states: 0, off: true });
  });
});

describe("a pass", () => {
  const live = `${count} fair weak rise property Ends: ◇ x = 3 ${ends}`;
  const audits = async (text: string, ...args: string[]) =>
    JSON.parse((await run(text, "--json", ...args)).output).results.map(({ audit }) => audit);

  it("has the count only with --verbose and in JSON", async () => {
    expect((await run(live)).output).not.toContain("audit");
    expect((await run(live, "--verbose")).output).toContain("4 states audited");
    expect(await audits(live)).toEqual([{ states: 4, graphStates: 4 }]);
    expect(await audits(live, "--engine", "interpreter")).toEqual([undefined]);
  });

  it.each([live, `param N = 1 ${live} check sizes for N in 1..2 { } expect holds`])(
    "names --audit off",
    async (text) => {
      expect((await run(text, "--audit", "off")).output).toContain("the engine's work: with `--audit off`");
    },
  );

  it("says so if the interpreter could compare no state", async () => {
    const text = `state x: 0..1 = 0 action look when ∀ i ∈ 0..1200: ∀ j ∈ 0..1200: i + j + x ≥ 0 { x := 1 }`;
    expect(await run(text)).toMatchObject({
      code: 0,
      output: expect.stringContaining("the engine's work: no state"),
    });
  });

  it("names a claim whose witness is too large for the interpreter", async () => {
    const text = `${count} reachable Huge: x = 3 ∧ ∃ m ∈ Map<1..9, 0..3>: m[9] = x ${ends}`;
    expect((await run(text)).output).toContain("the engine's work on Huge");
    expect(await audits(text)).toEqual([{ states: 4, skippedClaims: ["Huge"] }]);
  });

  it("leaves out the states in which the interpreter would build a huge set", async () => {
    const text = `${count} invariant Huge: x > 1 → ∀ q ∈ subsets(1..18): len(q) + x < 30 ${ends}`;
    expect(await audits(text)).toEqual([{ states: 2 }]);
  });

  it("ends although an invariant would take hours in a mixture of states", async () => {
    const text = `state a: 0..999 = 0 state b: 0..999 = 0 action rise when a < 999 { a += 1; b += 1 }
      invariant Window: ∀ i, j, k, l, m ∈ b..a: i + j + k + l + m ≥ b ${ends}`;
    expect((await run(text)).code).toBe(0);
  });

  it("shares one budget among the members of a family", { tags: "slow" }, async () => {
    const text = "param N = 1 state x: 0..999 = 0 action rise { x := (x + 1) mod 1000 }";
    const [alone] = await audits(text);
    const counts = (await audits(`${text} check sizes for N in 1..20 { } expect holds`)).map(({ states }) => states);
    expect(counts).toHaveLength(20);
    expect(Math.min(...counts)).toBeGreaterThan(0);
    expect(counts.reduce((sum, one) => sum + one)).toBeLessThanOrEqual(alone.states + counts.length);
  });
});

describe("an audit that is stopped leaves the check inconclusive", () => {
  const job = jobIn(`model M ${count} invariant Costly: ∀ i ∈ 0..30000: i + x ≥ 0 ${ends}`, "M");
  const undecided = { findings: [], properties: [{ verdict: "unknown" }], statistics: { states: 4 } };

  it.each(["time", "interrupted"] as const)("within a state: %s", async (limit) => {
    const started = vi.spyOn(SearchAudit.prototype, "run");
    const cancellable = (work) => (started.mock.calls.length > 0 ? { ended: limit } : { value: work() });
    const { verdict } = await checkJob(
      job,
      defaultRequest,
      new Supervisor({ ...createFakeHost(new Map()), cancellable }),
    );
    expect(verdict).toMatchObject({ ...undecided, limit });
  });

  it("between two states", async () => {
    const { verdict } = await checkJob(
      job,
      defaultRequest,
      new Supervisor(createFakeHost(new Map(), { interruptAfter: 1 })),
    );
    expect(verdict).toMatchObject({ ...undecided, limit: "interrupted" });
  });
});
