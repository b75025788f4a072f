/** The advice for a search that has reached a limit in a run that repeats itself. */
import { relative } from "node:path";
import type { CallSite } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { Repetition } from "../trace/repetition.ts";
import type { RunStep } from "../trace/run.ts";
import { formatCount, type Inconclusive, loopAdvice, mergeAdvice } from "./findings.ts";

const placeOf = ({ file, line }: CallSite = {}): string => (file ? ` at ${relative(".", file)}:${line}` : "");

/** `until` stops only a loop in which time passes, and a higher depth limit helps only one that ends by itself. */
export function endlessAdvice(
  { cause, advice }: Inconclusive,
  { start, end, timer }: Repetition,
  steps: readonly RunStep[],
  settings: Settings,
): string {
  const { until, option } = settings;
  const round = steps.slice(start, end);
  const ifFinite = `; if it ends by itself, raise ${option("maxDepth")}`;
  if (timer || round.some(({ move }) => move.kind === "advance")) {
    const subject = timer
      ? `the ${formatCount(timer.delay)} ms timer${placeOf(timer.site)} keeps firing`
      : "time passes";
    const stop = `${Number.isFinite(until) ? "lower" : "stop the clock with"} \`until\`, because ${subject}`;
    if (cause !== "maxDepth")
      return `${stop}; or ${advice.replace(`; ${loopAdvice(settings)}`, mergeAdvice(settings))}`;
    return timer?.repeats && !Number.isFinite(until) ? stop : stop + ifFinite;
  }
  if (cause !== "maxDepth") return advice;
  const site = round.find(({ call }) => call?.site.file)?.call?.site;
  return `limit the loop${placeOf(site)}, or let it wait for a timer and set \`until\`${ifFinite}${mergeAdvice(settings)}`;
}
