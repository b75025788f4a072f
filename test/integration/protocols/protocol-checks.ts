/** The checks of a bundled protocol that the integration tier and the extended tier share. */
import path from "node:path";
import { Range } from "immutable";
import { type Options, type Protocol, type Report, simulate } from "lockstep";
import { expect } from "vitest";
import { withoutTime } from "../../fuzz/compare/outcome.ts";
import { loadEdited } from "../../fuzz/mutation/load.ts";
import { modelPathOf, simulatorOf } from "../../unit/conformance/simulation/simulators.ts";
import { runAsOneSearch, type TestSearch, testSearchesOf } from "../../unit/protocols/searches.ts";
import type { PlantedBug, Settings } from "../../unit/protocols/subject.ts";
import { subjects } from "../../unit/protocols/subjects.ts";

export const root = path.resolve(import.meta.dirname, "../../..");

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

export async function protocolChecks(name: string) {
  const subject = subjects[name]!;
  const { named, seeds, runs = [] } = subject;
  const { default: protocol }: { default: Protocol } = await import(`../../../src/protocols/${name}/index.ts`);
  const clusters = [{}, ...runs].map((set) => ({ ...protocol.runs, ...set }));
  const searches = testSearchesOf(subject);

  const reports = new Map<TestSearch, Report>();
  /** Runs a search of the correct code, unless an earlier test has. */
  const reportOf = async (search: TestSearch) =>
    reports.get(search) ?? reports.set(search, await runAsOneSearch(search.applyTo(protocol))).get(search)!;

  /** Simulates `count` runs from `seed` on, and a tenth as many in each further cluster. */
  async function expectRunsToPass(count: number, seed: number): Promise<void> {
    for (const [at, runs] of clusters.entries()) {
      const seeds = Math.ceil(at > 0 ? count / 10 : count);
      const { operations } = await simulate({ ...protocol, runs }, { seed, seeds, sizes: [], validate: "none" });
      if (protocol.object) expect(operations).toBeGreaterThan(seeds);
    }
  }

  /** The searches in which to look for a planted bug. */
  function searchesFor({ search = 0 }: PlantedBug): readonly TestSearch[] {
    if (typeof search === "number") return searches.slice(search).filter(({ isForBugs }) => isForBugs);
    if (!(search in named)) throw new Error(`${name} has no search \`${search}\``);
    return searches.filter(({ title }) => title === search);
  }

  async function plant({ edits, processes }: PlantedBug): Promise<Protocol> {
    const edited = edits ? await loadEdited(root, name, edits) : protocol;
    return { ...edited, processes: { ...edited.processes, ...processes } };
  }

  /** Returns the counterexample that lock-step finds for the bug. */
  async function findInLockstep(bug: PlantedBug, options: Options = {}): Promise<string> {
    const wrong = await plant(bug);
    const report = await firstReport(searchesFor(bug), (one) => runAsOneSearch(one.applyTo(wrong), options));
    expect(report).toContain(bug.isUndecided ? "undecided: reaches its goal" : "✗");
    expect(report).toContain(bug.shows);
    return withoutTime(report);
  }

  async function findInSimulation(bug: PlantedBug): Promise<void> {
    const wrong = await plant(bug);
    const among = (tried: Iterable<number>) => firstViolation(wrong, clusters, tried);
    const found = (bug.seed && among([bug.seed])) || among(Range(1, Math.max(seeds, 200) + 1));
    expect(found, "a run that violates a rule").toBeDefined();
    // Producing the full report minimizes the run, which takes hundreds of additional runs.
    if (bug.by === "simulation" && !found!.text.includes(bug.shows))
      expect(await firstReport([found!], ({ tried, seed }) => simulate(tried, { seed, seeds: 1 }))).toContain(
        bug.shows,
      );
  }

  async function findWithoutContract(bug: PlantedBug): Promise<void> {
    const wrong = { ...(await plant(bug)), contract: {} };
    expect(await firstReport(searchesFor(bug), (one) => runAsOneSearch(one.applyTo(wrong)))).toContain(bug.lacks);
  }

  return {
    /** Names the model too, so that `npm run test:extended -- MODEL` finds the tests. */
    title: `${name}, against ${path.basename(modelPathOf(protocol))}`,
    subject,
    protocol,
    searches,
    reportOf,
    expectRunsToPass,
    findInLockstep,
    findInSimulation,
    findWithoutContract,
  };
}
