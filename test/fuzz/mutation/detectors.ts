/**
 * The independent bug detectors of mutation testing: properties in simulated runs, postconditions in simulated runs,
 * linearizability of client histories, trace validation, and lock-step. Each takes a protocol and returns its finding,
 * or undefined.
 */
import type { Protocol } from "lockstep";
import type { ConformanceOutcome } from "../../../src/traces/logs/index.ts";
import { modelPathOf, simulatorOf } from "../../unit/conformance/simulation/simulators.ts";
import { runAsOneSearch, testSearchesOf } from "../../unit/protocols/searches.ts";
import type { Subject } from "../../unit/protocols/subject.ts";
import { subjects } from "../../unit/protocols/subjects.ts";
import { type CheckOptions, checkLog, verdictOf } from "../../unit/traces/logs/logs.ts";

export interface Effort {
  /** The number of simulated runs per detector and cluster. */
  readonly seeds: number;
  /** The number of seeds whose traces are validated against the model. */
  readonly traces: number;
  /** The maximum number of search nodes for validating one trace. */
  readonly places: number;
  /** The maximum number of product states per lock-step search. */
  readonly pairs: number;
}

export const defaultEffort: Effort = { seeds: 20, traces: 3, places: 300_000, pairs: 5000 };

/** The effort of the quick first pass, which finds most mutants. Only the survivors get the full effort. */
export const quickPassOf = ({ seeds, traces, places, pairs }: Effort): Effort => ({
  seeds: Math.ceil(seeds / 10),
  traces: Math.ceil(traces / 10),
  places: Math.ceil(places / 10),
  pairs: Math.ceil(pairs / 5),
});

export interface Detector {
  readonly name: string;
  /** Returns a short description of the bug found, or undefined. */
  examine(protocol: Protocol, name: string, effort: Effort): Promise<string | undefined>;
}

/**
 * Disables every monitor of simulated runs. A run ends at its first violation, so each detector enables only its own.
 */
const noMonitors = { contract: {}, goal: undefined, output: undefined, timing: undefined, properties: undefined };

const simulationDetector = (name: string, ...watched: readonly (keyof typeof noMonitors)[]): Detector => ({
  name,
  async examine(protocol, name, { seeds }) {
    const only = Object.fromEntries(watched.map((part) => [part, protocol[part]]));
    for (const set of [{}, ...(subjects[name]?.runs ?? [])]) {
      const simulator = simulatorOf({ ...protocol, ...noMonitors, ...only, runs: { ...protocol.runs, ...set } });
      for (let seed = 1; seed <= seeds; seed++) {
        const { violation } = simulator.run(seed);
        if (violation) return `${violation.rule}: ${violation.why.split("\n")[0]} at seed ${seed}`;
      }
    }
    return undefined;
  },
});

/**
 * Checks that client histories are linearizable, if the protocol has an `object`. Every run checks this; here it is the
 * only check.
 */
const histories: Detector = {
  ...simulationDetector("histories"),
  examine: async (protocol, ...given) =>
    protocol.object ? simulationDetector("").examine(protocol, ...given) : undefined,
};

/** Simulates each seed and validates its trace against the model, as `check conform` does. */
export function* validateTraces(
  protocol: Protocol,
  seeds: readonly number[],
  limits: CheckOptions["limits"],
  bounds: Subject["bounds"] = {},
): Generator<ConformanceOutcome> {
  const simulator = simulatorOf(protocol);
  for (const seed of seeds) {
    const lines: string[] = [];
    simulator.run(seed, (line) => lines.push(`${line}\n`));
    yield checkLog(modelPathOf(protocol), lines.join(""), { limits, startSizes: bounds[seed] });
  }
}

const traces: Detector = {
  name: "traces",
  async examine(protocol, _name, effort) {
    const seeds = Array.from({ length: effort.traces }, (_, at) => at + 1);
    for (const outcome of validateTraces({ ...protocol, ...noMonitors }, seeds, { places: effort.places })) {
      const verdict = verdictOf(outcome);
      if (verdict !== "accepted" && verdict !== "unknown") return verdict;
    }
    return undefined;
  },
};

/**
 * Returns small configurations that together exercise every rule. Several complete searches find more than one
 * truncated large search.
 */
export function searchesOf(protocol: Protocol, name: string, includesNamed = true): readonly Protocol[] {
  const subject = subjects[name]!;
  const all = testSearchesOf(subject);
  const applied = (some: typeof all) => some.map(({ applyTo }) => applyTo(protocol));
  return [
    ...applied(all.slice(0, subject.searches.length)),
    ...(subject.further ?? []).map((set) => ({ ...protocol, set: { ...protocol.set, ...set } })),
    ...(includesNamed ? applied(all.slice(subject.searches.length)) : []),
  ].map((search) => ({ ...search, unchecked: "all", searches: undefined }));
}

/** Compares code and model in lock-step, including the contract and the goal. */
const lockStep: Detector = {
  name: "lock-step",
  async examine(protocol, name, { pairs }) {
    for (const search of searchesOf(protocol, name))
      try {
        await runAsOneSearch(search, { maxStates: pairs, partial: true });
      } catch (problem) {
        return (problem as Error).message.split("\n")[0];
      }
    return undefined;
  },
};

export const detectors: readonly Detector[] = [
  simulationDetector("simulation", "properties", "goal", "output"),
  simulationDetector("contract", "contract", "timing"),
  histories,
  traces,
  lockStep,
];

/**
 * Whether any detector finds a bug with the default effort. A mutant that fails to load or throws counts as detected.
 */
export async function isDetected(load: () => Promise<Protocol>, name: string): Promise<boolean> {
  try {
    const protocol = await load();
    // It does not matter which detector finds the bug, so all monitors share the same runs, and the most expensive
    // detector runs last.
    const runs = simulationDetector("", "properties", "goal", "output", "contract", "timing");
    if ((await runs.examine(protocol, name, quickPassOf(defaultEffort))) !== undefined) return true;
    // The smallest search is cheaper than the remaining seeds. It throws if it finds a bug.
    await lockstep(searchesOf(protocol, name)[0]!, {}, { maxStates: defaultEffort.pairs, partial: true });
    for (const { examine } of [runs, lockStep, traces])
      if ((await examine(protocol, name, defaultEffort)) !== undefined) return true;
    return false;
  } catch {
    return true;
  }
}
