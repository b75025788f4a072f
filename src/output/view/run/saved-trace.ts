/** Converts a saved trace that has been replayed to a result of its own. */
import { asNote } from "../../../base/source/index.ts";
import type { ReplayedJob } from "../../../checker/driver/index.ts";
import { boundsPhrase } from "../../report/index.ts";
import { emptyResult } from "./blank.ts";
import { labelledLines, liveFinding, withoutSteps } from "./counterexamples.ts";
import type { LiveResult, LiveRun } from "./data.ts";
import { lineRange } from "./line-ranges.ts";
import { withRuns } from "./result.ts";
import { liveTrace } from "./trace-run.ts";
import { withWarnings } from "./warnings.ts";

export function liveSavedTrace(file: string, replayed: ReplayedJob): LiveResult {
  const { name, path, model, warnings } = replayed.job;
  const { other } = replayed;
  const run = runOf(replayed);
  // Its states belong to another machine than the result's, so it cannot be continued by hand.
  const runs = [run, ...(other ? [{ ...liveFinding(other.finding, other.machine, false), trace: undefined }] : [])];
  const verdict = `${file}, replayed on ${name}${boundsPhrase(model, { cut: 0 })}`;
  const live = withRuns({ ...emptyResult, name, path, tone: run.data.tone, verdict, figures: ["no search"] }, runs);
  return withWarnings(live, warnings.map(asNote));
}

function runOf({ machine, result, other, answer, notes }: ReplayedJob): LiveRun {
  if (result.kind === "confirmed") {
    const run = liveFinding(result.finding, machine, false);
    const remarks = [...labelledLines({ replay: notes.length > 0 ? [answer, ...notes] : [] }), ...run.data.remarks];
    return { ...run, data: { ...run.data, remarks } };
  }
  const run = result.trace ? liveTrace(result.trace, machine, answer) : withoutSteps(answer);
  const place = result.kind === "impossible" && result.span ? lineRange(result.span) : undefined;
  const tone = other ? "bad" : run.data.tone;
  return { ...run, data: { ...run.data, tone, place, remarks: labelledLines({ replay: notes }) } };
}
