/** Converts a saved trace that has been replayed to a result of its own. */
import { asNote } from "../../../base/source/index.ts";
import type { ReplayedJob } from "../../../checker/driver/index.ts";
import { boundsPhrase, plural } from "../../report/index.ts";
import { emptyResult } from "./blank.ts";
import { labelledLines, liveFinding } from "./counterexamples.ts";
import type { LiveResult, LiveRun } from "./data.ts";
import { withRuns } from "./result.ts";
import { liveTrace } from "./trace-run.ts";
import { withWarnings } from "./warnings.ts";

/** At least its initial state must fit the model. */
export function liveSavedTrace(file: string, replayed: ReplayedJob): LiveResult {
  const { name, path, model, warnings } = replayed.job;
  const run = runOf(replayed);
  const verdict = `${file}, replayed on ${name}${boundsPhrase(model, { cut: 0 })}`;
  const live = withRuns({ ...emptyResult, name, path, tone: run.data.tone, verdict, figures: ["no search"] }, [run]);
  return withWarnings(live, warnings.map(asNote));
}

function runOf({ machine, result, savedSteps: saved }: ReplayedJob): LiveRun {
  if (result.kind === "confirmed") return liveFinding(result.finding, machine, false);
  const trace = { ...result.trace!, loop: undefined };
  const taken = trace.steps.length;
  const title =
    taken < saved
      ? `the model does not allow step ${taken + 1} of the trace`
      : "the trace is possible, but no longer shows its result";
  const run = liveTrace(trace, machine, title);
  const extent = taken < saved ? `${taken} of ${plural(saved, "step")} replayed` : run.data.extent;
  return { ...run, data: { ...run.data, extent, remarks: labelledLines({ why: result.reason }) } };
}
