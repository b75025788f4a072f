/**
 * The format of a failure that `replay` runs again. Its steps are the labels of `run.ts`. A label names a call by
 * caller, method and number, without arguments. A fix often changes the arguments, and the saved schedule should then
 * pass instead of becoming stale. With `operations`, the field `case` names the pair of operations.
 *
 * Version 2 makes immediates steps of their own.
 *
 * Version 3 adds the condition `atUntil`, and steps for HTTP requests, overlapping statements (`pause`), outages and
 * expiries (`connect`, `refuse`, `outage`, `disconnect`, `expire`), requests that take time (`elapse`), paused nodes
 * (`freeze`, `resume`) and idle polls (`skip`). Before it, an HTTP response arrives whole, a crash gives `ECONNRESET`,
 * and a server notices no abort.
 *
 * Version 4 adds slow waits, the ends of leases (`outlast`, `defer`), and further ways in which `fail` breaks a
 * connection.
 *
 * Version 5 gives the scans of Redis pages, except in the stores that `wholeScans` lists.
 */

import type { SavedFailure } from "../outcome/outcome.ts";
import type { TimerShift } from "../system/moves.ts";

/** Increase it when the labels or the answers of a server change, and keep reading the older ones. */
const version = 5;
const format = `lockstep/explore/${version}`;

/** In format 1, an immediate is labelled as a timer, a timeout of 0 takes no time, and the clock starts in 2030. */
export const isFirstFormat = (saved: SavedFailure | undefined): boolean => saved?.format === "lockstep/explore/1";

/** Before format 4, connecting is a call only with `outage`, and `fail` always resets a connection. */
export const precedesFourthFormat = (saved: SavedFailure | undefined): boolean => /\/[123]$/.test(saved?.format ?? "");

/** Before format 5, a scan of Redis returns everything in its first page, and fewer uses of PostgreSQL's settings are refused. */
export const precedesFifthFormat = (saved: SavedFailure | undefined): boolean => /\/[1-4]$/.test(saved?.format ?? "");

/** Whether a label runs a request to a server only until its next pause. */
export const isPause = (label: string): boolean => label.startsWith("pause ");

/** The label that runs the same request without a pause. Any other label is returned as it is. */
export const arrivalOf = (label: string): string => label.replace(/^pause /, "arrive ");

/** Ends the label of a step in which the short wait with this number is slow. Without it, all waits end within the step. */
export const slowWaitSuffix = (wait: number | undefined): string => (wait ? ` with slow wait ${wait}` : "");
const slowWaitPattern = / with slow wait \d+$/;

export const withoutSlowWait = (label: string): string => label.replace(slowWaitPattern, "");

/** The millisecond that a request takes. A replay lets requests take time only if its steps have this label. */
export const elapseLabel = "elapse 1 ms";

/** For example, `skip timer 0 of "worker" from 8000 by 56000`. The shifts of several timers are joined with commas. */
export const skipLabel = (shifts: readonly TimerShift[], names: readonly string[]): string =>
  `skip ${shifts.map(({ node, timer, due, by }) => `timer ${timer} of ${JSON.stringify(names[node])} from ${due} by ${by}`).join(", ")}`;

/** The inverse of `skipLabel`. Undefined for any other label. */
export function shiftsIn(label: string, names: readonly string[]): readonly TimerShift[] | undefined {
  const quoted = names.map((name) => JSON.stringify(name));
  const shifts = Array.from(
    label.matchAll(/timer (\d+) of ("(?:[^"\\]|\\.)*") from ([\d.]+) by ([\d.]+)/g),
    ([, timer, name, due, by]) => ({
      node: quoted.indexOf(name!),
      timer: Number(timer),
      due: Number(due),
      by: Number(by),
    }),
  );
  return shifts.length > 0 && skipLabel(shifts, names) === label ? shifts : undefined;
}

const isHttp = (label: string): boolean => / > (?:http\.|.*\.http:)fetch #/.test(label);

/** Whether the steps have HTTP requests that are calls like any other, as they are before format 3. */
export const hasPlainHttpCalls = (saved: SavedFailure | undefined): boolean =>
  saved !== undefined && /\/[12]$/.test(saved.format) && saved.steps.some(isHttp);

/**
 * The format in which to save `steps`. A failure that a replay of `saved` finds keeps the rules of that file. With
 * `operations`, the serial runs are searched anew, but have the scans of `replayed`.
 */
export function formatFor(
  steps: readonly string[],
  saved: SavedFailure | undefined,
  replayed: SavedFailure | undefined,
): string {
  if (!saved) return precedesFifthFormat(replayed) ? "lockstep/explore/4" : format;
  // The steps after the saved ones may send the first HTTP request, which format 2 would read as a plain call.
  return hasPlainHttpCalls({ ...saved, steps }) ? "lockstep/explore/3" : saved.format;
}

type Extras = Pick<SavedFailure, "format" | "now" | "dataTime" | "wholeScans" | "case">;

export const savedFailureOf = (steps: readonly string[], seed: number, extras: Extras): SavedFailure => ({
  format: extras.format,
  ...Object.fromEntries(Object.entries(extras).filter(([, value]) => value !== undefined)),
  ...(seed === 0 ? {} : { seed }),
  steps,
});

/** `name` says where the data comes from. */
export function readSavedFailure(data: unknown, name: string): SavedFailure | { readonly problem: string } {
  const { format: given, steps, seed = 0, now, dataTime, wholeScans, case: where } = Object(data);
  const givenVersion = /^lockstep\/explore\/([1-9]\d*)$/.exec(String(given))?.[1];
  if (givenVersion === undefined)
    return { problem: `${name} is not a saved failure of \`explore\`: its \`format\` is not "${format}"` };
  if (Number(givenVersion) > version)
    return {
      problem: `${name} was saved in the format \`${given}\` by a newer version of Lockstep, and this version reads \`${format}\`; upgrade Lockstep, or save the failure again`,
    };
  if (!Array.isArray(steps) || steps.some((step) => typeof step !== "string") || !Number.isSafeInteger(seed))
    return { problem: `${name} is damaged: \`steps\` must be a list of strings, and \`seed\` an integer` };
  if ([now, dataTime].some((time) => time !== undefined && !Number.isFinite(time)))
    return { problem: `${name} is damaged: \`now\` and \`dataTime\` must be numbers` };
  if (wholeScans !== undefined && !(Array.isArray(wholeScans) && wholeScans.every((one) => typeof one === "string")))
    return { problem: `${name} is damaged: \`wholeScans\` must list the names of stores` };
  return savedFailureOf(steps, seed, { format: given, now, dataTime, wholeScans, case: where });
}
