/** The advice for a search that has reached a limit, possibly in a run without an end. */
import { relative } from "node:path";
import type { CallSite } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { System } from "../system/system.ts";
import { runningTimers } from "../system/timer-keys.ts";
import type { Repetition } from "../trace/repetition.ts";
import type { RunStep } from "../trace/run.ts";
import { formatCount, type Inconclusive } from "./findings.ts";

/** A timer that keeps firing is running in one of this many steps. */
const maxRound = 100;

const placeOf = ({ file, line }: CallSite = {}): string => (file ? ` at ${relative(".", file)}:${line}` : "");

const mergeAdvice = ({ mergeIdle, nodes }: Settings): string =>
  mergeIdle || nodes.size < 2 ? "" : "; if a node serves calls in a loop, set `mergeIdle`";

/** Undefined unless an operation has been waiting for half of the run. A timer from before the operations is not to blame. */
export function unreturnedAdvice(system: System, steps: readonly RunStep[], settings: Settings): string | undefined {
  const rows = steps.slice(steps.length >> 1).map(({ before }) => before);
  const operation = system.nodes.find(
    (node) =>
      settings.staging?.operations.includes(node.name) &&
      rows.every((row) => !["new", "returned"].includes(node.valueIn(row).state.status)),
  );
  if (!operation || system.timeOf(rows[0]!) === system.timeOf(rows.at(-1)!)) return undefined;
  const startup = runningTimers(system.nodes, system.stages!.prepared);
  const own = rows
    .slice(-maxRound)
    .flatMap((row) => runningTimers(system.nodes, row))
    .find(({ key, site }) => !site.isInPackage && !startup.some((one) => one.key === key));
  const [call] = operation.valueIn(rows.at(-1)!).state.calls;
  const wait = own
    ? `the ${formatCount(own.delay)} ms timer${placeOf(own.site)} keeps firing`
    : `it waits for ${call ? `the answer of ${call.target}${placeOf(call.site)}` : "a promise"}`;
  return `the operation ${operation.name} has not returned, and ${wait}; check that what it waits for can happen, or raise ${settings.option("maxDepth")} if it only needs more steps`;
}

/**
 * Code that polls or sends heartbeats is the usual reason for a search without an end. `until` stops only a loop in which
 * time passes, and a higher depth limit helps only one that ends by itself.
 */
export function endlessAdvice(
  { cause, advice, mayBeEndless }: Inconclusive,
  repetition: Repetition | undefined,
  steps: readonly RunStep[],
  settings: Settings,
): string {
  const { until, option } = settings;
  const setUntil = `${Number.isFinite(until) ? "lower" : "stop the clock with"} \`until\``;
  const merge = mayBeEndless ? mergeAdvice(settings) : "";
  const general = mayBeEndless ? `${advice}; if the code polls or retries without end, ${setUntil}${merge}` : advice;
  if (!repetition) return general;
  const { start, end, timer } = repetition;
  const round = steps.slice(start, end);
  const ifFinite = `; if it ends by itself, raise ${option("maxDepth")}`;
  if (timer || round.some(({ move }) => move.kind === "advance")) {
    const subject = timer
      ? `the ${formatCount(timer.delay)} ms timer${placeOf(timer.site)} keeps firing`
      : "time passes";
    const stop = `${setUntil}, because ${subject}`;
    if (cause !== "maxDepth") return `${stop}; or ${advice}${merge}`;
    return timer?.repeats && !Number.isFinite(until) ? stop : stop + ifFinite;
  }
  if (cause !== "maxDepth") return general;
  const site = round.find(({ call }) => call?.site.file)?.call?.site;
  return `limit the loop${placeOf(site)}, or let it wait for a timer and set \`until\`${ifFinite}${merge}`;
}
