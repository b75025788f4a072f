/**
 * The test suite shared by all protocols: complete lock-step searches, simulated runs and their traces, real processes,
 * planted bugs and a sample of mutants. Each protocol calls it from its own test file, so that they run in parallel.
 */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import { Range } from "immutable";
import { lockstep, type Protocol, type Report, simulate } from "lockstep";
import { describe, expect, it, onTestFinished } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import type { ConformanceOutcome } from "../../../src/conformance/logs/index.ts";
import { disk } from "../../../src/node/host.ts";
import { withoutTime } from "../../fuzz/lockstep/outcome.ts";
import { isDetected, validateTraces } from "../../fuzz/mutation/detectors.ts";
import { load, loadEdited } from "../../fuzz/mutation/load.ts";
import { mutantsOf, sampleOf } from "../../fuzz/mutation/mutants.ts";
import { includesSlow, isFull } from "../../sample.ts";
import { createFakeHost } from "../apps/cli/fake-host.ts";
import { bundleProgram } from "../conformance/cluster/program.ts";
import { checkLog, verdictOf } from "../conformance/logs/logs.ts";
import { modelPathOf, simulatorOf } from "../conformance/simulation/simulators.ts";
import { type TestSearch, testSearchesOf } from "./searches.ts";
import type { PlantedBug, Settings } from "./subject.ts";
import { explained, subjects } from "./subjects.ts";

const root = path.resolve(import.meta.dirname, "../../..");
/** The nodes use no certificates, and Node would load them at every start. */
const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
const plain = { engine: "interpreter" } as const;
/** `npm run test:searches` repeats every search up to this size with the plain search. */
const maxPlainStates = 20_000;
const sample = <Item>(items: readonly Item[]): readonly Item[] => (isFull ? items : items.slice(0, 1));

/** Returns the error message of the first attempt that fails, as one line, or "" if none fails. */
async function firstReport<Item>(items: readonly Item[], attempt: (item: Item) => Promise<unknown>): Promise<string> {
  try {
    for (const item of items) await attempt(item);
    return "";
  } catch (problem) {
    return (problem as Error).message.replace(/\s+/g, " ");
  }
}

function firstViolation(protocol: Protocol, clusters: readonly Settings[], seeds: Iterable<number>) {
  for (const runs of clusters) {
    const tried = { ...protocol, runs };
    const simulator = simulatorOf(tried);
    for (const seed of seeds) {
      const { violation } = simulator.run(seed);
      if (violation) return { tried, seed, text: `${violation.rule} ${violation.why}` };
    }
  }
  return undefined;
}

/**
 * Lists the model's invariants that were not evaluated in every state of a validated trace. An invariant that only
 * restates the model's fault limits is exempt once the trace exceeds them.
 */
function undecidedInvariants(outcome: ConformanceOutcome): readonly string[] {
  if (!("conformance" in outcome) || !outcome.conformance.path.isComplete) return ["all: the replay is incomplete"];
  const { states: total, invariants } = outcome.conformance.path;
  return invariants
    .filter(({ states, ending }) => states < total && ending?.kind !== "assumption ended")
    .map(({ property, states }) => `${property.name}: evaluated in ${states} of ${total} states`);
}

export async function trial(name: string): Promise<void> {
  const { named, seeds, runs = [], traced = [1, 2, 3], bounds, cluster, bugs } = subjects[name]!;
  const { default: protocol }: { default: Protocol } = await import(`../../../src/protocols/${name}/index.ts`);
  const clusters = [{}, ...runs].map((set) => ({ ...protocol.runs, ...set }));
  const allSearches = testSearchesOf(subjects[name]!);
  const isRun = ({ isSlow }: TestSearch) => includesSlow || !isSlow;
  const searches = allSearches.filter(isRun);
  const reports = new Map<TestSearch, Report>();
  const reportOf = async (search: TestSearch) =>
    reports.get(search) ?? reports.set(search, await lockstep(search.applyTo(protocol))).get(search)!;

  /** The searches in which to look for a planted bug. */
  function searchesFor({ search = 0 }: PlantedBug): readonly TestSearch[] {
    if (typeof search === "number") return allSearches.slice(search).filter(isRun);
    expect(Object.keys(named)).toContain(search);
    return searches.filter(({ title }) => title === search);
  }

  describe(name, () => {
    // This test runs first. Lock-step passes the code objects with a different field order, after which V8 runs it more
    // slowly.
    it("passes simulated runs", async () => {
      expect(seeds).toBeGreaterThanOrEqual(100);
      for (const [at, runs] of sample(clusters).entries()) {
        const count = Math.ceil(seeds / (!isFull ? 50 : at > 0 ? 10 : 1));
        const { operations } = await simulate({ ...protocol, runs }, { seeds: count, sizes: [], validate: "none" });
        if (protocol.object) expect(operations).toBeGreaterThan(count);
      }
    });

    it.runIf(isFull)("passes a run at each of its other sizes", async () => {
      const { sizes } = await simulate(protocol, { seeds: 1, validate: "none" });
      expect(sizes.slice(1).map(({ set, runs }) => [set, runs])).toEqual(protocol.sizes.map((set) => [set, 1]));
    });

    it("has a count for each named search, of which `small` is the first", () => {
      expect(Object.keys(named)).toEqual(Object.keys(protocol.searches ?? {}));
      expect(Object.keys(named)[0]).toBe("small");
    });

    for (const search of sample(searches))
      it(`conforms to its model in lock-step: ${search.title}`, async () => {
        expect((await reportOf(search)).pairs).toBe(search.pairs);
      });

    it.runIf(isFull)("gives the same results in lock-step with the plain search", async () => {
      for (const search of searches.filter(({ pairs }, at) => at === 0 || (includesSlow && pairs <= maxPlainStates)))
        expect(await lockstep(search.applyTo(protocol), {}, plain), search.title).toEqual(await reportOf(search));
    });

    it.runIf(isFull)("takes every action in lock-step", async () => {
      const lists = [];
      for (const search of searches) lists.push((await reportOf(search)).never);
      expect(lists.reduce((all, some) => all.filter((one) => some.includes(one)))).toEqual([]);
    });

    it.runIf(isFull)("leaves traces that the model accepts, with its invariants decided in every state", () => {
      const results = Array.from(validateTraces(protocol, traced, {}, bounds), (outcome) => ({
        verdict: verdictOf(outcome),
        undecided: undecidedInvariants(outcome),
      }));
      expect(results).toEqual(traced.map(() => ({ verdict: "accepted", undecided: [] })));
    });

    it.runIf(isFull)("runs as processes", async () => {
      const folder = mkdtempSync(path.join(tmpdir(), "lockstep-trial-"));
      onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
      const { file } = await bundleProgram();
      const { options = [], script, answers, exit = 0 } = cluster;
      const args = [file, "cluster", name, ...options, "--trace-dir", "run", "--do", script];
      const { stdout, code = 0 } = await promisify(execFile)(process.execPath, args, { cwd: folder, env }).catch(
        (ended) => ended,
      );
      expect([code, stdout]).toEqual([exit, expect.stringMatching(answers)]);
      const trace = readFileSync(path.join(folder, "run/trace.jsonl"), "utf8");
      expect(verdictOf(checkLog(modelPathOf(protocol), trace, { mapping: { bounds: cluster.bounds } }))).toBe(
        "accepted",
      );
      const history = ["history", path.join(folder, "run/clients.jsonl"), "--object", String(protocol.object)];
      if (protocol.object)
        expect(await main(history, Object.assign(createFakeHost(new Map()), disk, { packageFolder: root }))).toBe(0);
    });

    it.for(sample(Object.entries(bugs)))("has its planted bug detected: %s", async ([_what, bug], { skip }) => {
      const candidates = searchesFor(bug);
      skip(candidates.length === 0, "its search is too slow for CI");
      const { edits, processes, shows, by, lacks } = bug;
      const edited = edits ? await loadEdited(root, name, edits) : protocol;
      const wrong = { ...edited, processes: { ...edited.processes, ...processes } };
      const inLockStep = (tried: Protocol, options = {}) =>
        firstReport(candidates, (one) => lockstep(one.applyTo(tried), {}, options));
      if (by !== "simulation") {
        const report = await inLockStep(wrong);
        expect(report).toContain(bug.isUndecided ? "undecided: reaches its goal" : "✗");
        expect(report).toContain(shows);
        if (isFull) expect(withoutTime(await inLockStep(wrong, plain))).toBe(withoutTime(report));
      }
      if (by === "simulation" || (by === "both" && isFull)) {
        const among = (tried: Iterable<number>) => firstViolation(wrong, clusters, tried);
        const found = (bug.seed && among([bug.seed])) || among(Range(1, Math.max(seeds, 200) + 1));
        expect(found, "a run that violates a rule").toBeDefined();
        // Producing the full report minimizes the run, which takes hundreds of additional runs.
        if (by === "simulation" && !found!.text.includes(shows))
          expect(await firstReport([found!], ({ tried, seed }) => simulate(tried, { seed, seeds: 1 }))).toContain(
            shows,
          );
      }
      if (lacks !== undefined) expect(await inLockStep({ ...wrong, contract: {} })).toContain(lacks);
    });

    it.runIf(isFull)("has five sampled mutants detected", async () => {
      const hundred = sampleOf(mutantsOf(root, name), 100, 1);
      // Sampled this way, the five mutants stay the same when an unrelated mutant gets an explanation.
      const five = Range(5, 101)
        .map((count) => sampleOf(hundred, count, 1).filter((mutant) => !(mutant.name in explained)))
        .find(({ length }) => length === 5);
      for (const mutant of five!)
        expect(await isDetected(() => load(root, name, mutant), name), mutant.name).toBe(true);
    });
  });
}
