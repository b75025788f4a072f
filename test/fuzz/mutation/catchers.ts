/**
 * Who looks for mistakes, each in its own way: the properties that simulated runs watch, the promises about each step in them,
 * the histories of their clients, their traces held against the model, and lock-step. Each takes a protocol and says what it
 * found, or nothing.
 */
import { lockstep, type Protocol } from "lockstep";
import type { ConformanceOutcome } from "../../../src/conformance/logs/index.ts";
import { type Asked, hold, verdictOf } from "../../unit/conformance/logs/logs.ts";
import { modelPathOf, simulatorIn } from "../../unit/conformance/simulation/simulators.ts";
import type { Settings, Subject } from "../../unit/protocols/subject.ts";
import { subjects } from "../../unit/protocols/subjects.ts";

export interface Effort {
  /** Seeds of simulated runs, for each who watches them. */
  readonly seeds: number;
  /** So many whose traces are held against the model. */
  readonly traces: number;
  /** Places of a trace that are looked at. */
  readonly places: number;
  /** Pairs of each search of lock-step, at most. */
  readonly pairs: number;
}

export const usualEffort: Effort = { seeds: 20, traces: 3, places: 300_000, pairs: 5000 };

/** Most mistakes are found at a glance; only for what is not, everybody looks for long. */
export const glanceOf = ({ seeds, traces, places, pairs }: Effort): Effort => ({
  seeds: Math.ceil(seeds / 10),
  traces: Math.ceil(traces / 10),
  places: Math.ceil(places / 10),
  pairs: Math.ceil(pairs / 5),
});

export interface Catcher {
  readonly name: string;
  /** What is wrong with it, in a few words. */
  examine(protocol: Protocol, name: string, effort: Effort): Promise<string | undefined>;
}

/** What may watch runs. Whoever finds something first ends the run, so that each has runs of its own. */
const nobody = { contract: {}, goal: undefined, timing: undefined, properties: undefined };

const inRuns = (name: string, ...watched: readonly (keyof typeof nobody)[]): Catcher => ({
  name,
  async examine(protocol, name, { seeds }) {
    const only = Object.fromEntries(watched.map((part) => [part, protocol[part]]));
    for (const set of [{}, ...(subjects[name]?.runs ?? [])]) {
      const simulator = simulatorIn({ ...protocol, ...nobody, ...only, runs: { ...protocol.runs, ...set } });
      for (let seed = 1; seed <= seeds; seed++) {
        const { violation } = simulator.run(seed);
        if (violation) return `${violation.rule}: ${violation.why.split("\n")[0]} at seed ${seed}`;
      }
    }
    return undefined;
  },
});

/** Whether what clients saw is what an object does, where the protocol is one. It is looked at in all runs, and here alone. */
const histories: Catcher = {
  ...inRuns("histories"),
  examine: async (protocol, ...given) => (protocol.object ? inRuns("").examine(protocol, ...given) : undefined),
};

/** What `check conform` says of the traces of these seeds. */
export function* validateTraces(
  protocol: Protocol,
  seeds: readonly number[],
  limits: Asked["limits"],
  bounds: Subject["bounds"] = {},
): Generator<ConformanceOutcome> {
  const simulator = simulatorIn(protocol);
  for (const seed of seeds) {
    const lines: string[] = [];
    simulator.run(seed, (line) => lines.push(`${line}\n`));
    yield hold(modelPathOf(protocol), lines.join(""), { limits, mapping: { bounds: bounds[seed] } });
  }
}

const traces: Catcher = {
  name: "traces",
  async examine(protocol, _name, effort) {
    const seeds = Array.from({ length: effort.traces }, (_, at) => at + 1);
    for (const outcome of validateTraces({ ...protocol, ...nobody }, seeds, { places: effort.places })) {
      const verdict = verdictOf(outcome);
      if (verdict !== "accepted" && verdict !== "unknown") return verdict;
    }
    return undefined;
  },
};

/** Small configurations that together meet every rule: complete searches find more than a large one that is cut. */
export function searchesOf(protocol: Protocol, name: string): readonly Protocol[] {
  const { searches, further = [] } = subjects[name]!;
  const bounded = (set: Settings, within = protocol.within) => ({
    ...protocol,
    set: { ...protocol.set, ...set },
    within,
  });
  return [...searches.map(([set, , within]) => bounded(set, within)), ...further.map((set) => bounded(set))];
}

/** Code and model side by side, with the contract of each step and the goal. */
const lockStep: Catcher = {
  name: "lock-step",
  async examine(protocol, name, { pairs }) {
    for (const search of searchesOf(protocol, name))
      try {
        await lockstep(search, {}, { pairs, partial: true });
      } catch (problem) {
        return (problem as Error).message.split("\n")[0];
      }
    return undefined;
  },
};

export const catchers: readonly Catcher[] = [
  inRuns("simulation", "properties", "goal"),
  inRuns("contract", "contract", "timing"),
  histories,
  traces,
  lockStep,
];

/** Whether anybody finds something with the usual effort, or it can't even be loaded and run. */
export async function isCaught(load: () => Promise<Protocol>, name: string): Promise<boolean> {
  try {
    const protocol = await load();
    // Nobody asks who has found it: all watch the same runs, and the dearest looks last.
    const runs = inRuns("", "properties", "goal", "contract", "timing");
    if ((await runs.examine(protocol, name, glanceOf(usualEffort))) !== undefined) return true;
    // The smallest search costs less than the other seeds. It throws what it finds.
    await lockstep(searchesOf(protocol, name)[0]!, {}, { pairs: usualEffort.pairs, partial: true });
    for (const { examine } of [runs, lockStep, traces])
      if ((await examine(protocol, name, usualEffort)) !== undefined) return true;
    return false;
  } catch {
    return true;
  }
}
