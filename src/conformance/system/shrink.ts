/** Repeats a failed run on new systems, and removes the calls that the failure does not need. */
import { Cancelled } from "../../base/support/index.ts";
import { SetupError } from "./binding.ts";
import type { Call } from "./calls.ts";
import type { FailedRun } from "./driver.ts";
import { TooManyCandidates } from "./positions.ts";

export interface ShrunkRun {
  readonly run: FailedRun;
  /** How often its calls were made again, and how often they failed again. */
  readonly repeats: number;
  readonly failures: number;
  /** False if a limit or an error ended the work. */
  readonly isFinished: boolean;
}

/** A system may make random choices, so one pass does not show that some calls never fail. */
export const repetitions = 5;
/** A run of at most this many calls also loses calls that belong together, such as `lock` and a later `unlock`. */
const maxCallsForPairs = 16;

/** `replay` skips the calls that have become impossible, and throws `Cancelled` when the time for shrinking is up. */
export async function shrink(
  found: FailedRun,
  replay: (calls: readonly Call[]) => Promise<FailedRun | undefined>,
): Promise<ShrunkRun> {
  let [run, repeats, failures] = [found, 0, 0];
  const attempt = async (calls: FailedRun["calls"]): Promise<FailedRun | undefined> => {
    const again = await replay(calls.map(({ call }) => call));
    // A failure at the start is another one, such as data that an earlier run has left behind.
    const isSame = again?.cause.kind === found.cause.kind && again.calls.length > 0 === found.calls.length > 0;
    return isSame ? again : undefined;
  };
  const repeat = async (): Promise<void> => {
    if (await attempt(run.calls)) failures++;
    repeats++;
  };
  const keepIfFailing = async (calls: FailedRun["calls"]): Promise<boolean> => {
    const smaller = calls.length < run.calls.length && calls.length > 0 ? await attempt(calls) : undefined;
    if (smaller) [run, repeats, failures] = [smaller, 0, 0];
    return smaller !== undefined;
  };
  try {
    while (failures === 0 && repeats < repetitions) await repeat();
    for (let before = failures > 0 ? Infinity : 0; run.calls.length < before; ) {
      before = run.calls.length;
      await keepIfFailing(withoutCycles(run.calls));
      for (let size = run.calls.length >> 1; size > 0; size = size > 6 ? size >> 1 : size - 1)
        for (let at = 0; at + size <= run.calls.length; )
          if (!(await keepIfFailing(run.calls.toSpliced(at, size)))) at += size > 6 ? size : 1;
      if (run.calls.length < before || before > maxCallsForPairs) continue;
      for (let first = 0; first < run.calls.length; first++)
        for (let second = first + 2; second < run.calls.length - 1; second++)
          await keepIfFailing(run.calls.filter((_, at) => at !== first && at !== second));
    }
    // Each repetition of a call that hangs takes the whole time limit.
    const hangs = "result" in run.cause && "ended" in run.cause.result;
    while (!hangs && repeats < repetitions) await repeat();
    return { run, repeats, failures, isFinished: true };
  } catch (error) {
    if (![Cancelled, SetupError, TooManyCandidates].some((type) => error instanceof type)) throw error;
    return { run, repeats, failures, isFinished: false };
  }
}

/** Removes the calls between two visits of a position. */
function withoutCycles(calls: FailedRun["calls"]): FailedRun["calls"] {
  const lastVisits = new Map(calls.map(({ from }, at) => [from.key, at]));
  const kept: FailedRun["calls"][number][] = [];
  for (let at = 0; at < calls.length; at++) {
    at = lastVisits.get(calls[at]!.from.key)!;
    kept.push(calls[at]!);
  }
  return kept;
}
