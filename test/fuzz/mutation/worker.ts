/**
 * A worker thread that examines one mutant at a time, so that a mutant that kills the thread does not end the whole
 * run.
 */
import { parentPort, workerData } from "node:worker_threads";
import type { Protocol } from "lockstep";
import { detectors, type Effort, quickPassOf } from "./detectors.ts";
import { load } from "./load.ts";
import type { Mutant } from "./mutants.ts";

export interface Examination {
  readonly name: string;
  /** The finding of each detector, or null if it found nothing. */
  readonly found: Readonly<Record<string, string | null>>;
  readonly seconds: Readonly<Record<string, number>>;
  /** Whether the examination timed out, so that further findings are unknown. */
  readonly isGivenUp?: boolean;
}

export interface Task {
  readonly mutant: Mutant;
  /** Whether the mutant is an explained survivor, which only gets the quick pass. */
  readonly isKnown: boolean;
}

export interface Assignment {
  readonly root: string;
  readonly effort: Effort;
  /** The names of the detectors to run (default: all). */
  readonly by?: readonly string[];
  /** Whether to stop examining a mutant once one detector has found it. */
  readonly first: boolean;
}

const { root, effort, by, first } = workerData as Assignment;
const asked = detectors.filter(({ name }) => by?.includes(name) ?? true);

const quickPass = quickPassOf(effort);

parentPort?.on("message", async ({ mutant, isKnown }: Task) => {
  const found: Record<string, string | null> = {};
  const seconds: Record<string, number> = {};
  let protocol: Protocol;
  try {
    protocol = await load(root, mutant.protocol, mutant);
  } catch (problem) {
    const what = `does not load: ${problem instanceof Error ? problem.message.split("\n")[0] : problem}`;
    parentPort?.postMessage({ name: mutant.name, found: { loading: what }, seconds } satisfies Examination);
    return;
  }
  for (const how of isKnown ? [quickPass] : [quickPass, effort]) {
    for (const { name, examine } of asked) {
      // If the thread dies or times out, the pool needs to know which detector was running.
      parentPort?.postMessage({ working: name, found });
      const started = process.cpuUsage();
      try {
        found[name] = (await examine(protocol, mutant.protocol, how)) ?? null;
      } catch (problem) {
        found[name] = `throws ${problem instanceof Error ? problem.message.split("\n")[0] : problem}`;
      }
      const { user, system } = process.cpuUsage(started);
      seconds[name] = (seconds[name] ?? 0) + (user + system) / 1e6;
      if (first && found[name] !== null) break;
    }
    if (Object.values(found).some((what) => what !== null)) break;
  }
  parentPort?.postMessage({ name: mutant.name, found, seconds } satisfies Examination);
});
