/** Runs a lock-step search, and returns everything that it reports in a form that two engines must agree on. */
import { lockstep, type Options, type Protocol } from "lockstep";

/** Removes the elapsed time from a report. */
export const withoutTime = (report: string): string => report.replace(/ · [\d.]+ s\b/g, "");

export async function outcomeOf(protocol: Protocol, options: Options) {
  try {
    const { seconds: _seconds, summary: _summary, ...report } = await lockstep(protocol, {}, options);
    return { report };
  } catch (problem) {
    return { error: withoutTime((problem as Error).message) };
  }
}
