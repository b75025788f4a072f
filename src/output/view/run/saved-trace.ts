/** Converts a saved trace that has been replayed to a result of its own. */
import type { ReplayedJob } from "../../../checker/driver/index.ts";
import { boundsPhrase, checksOfReplay, judgeWarnings, replayText, verdictTone } from "../../report/index.ts";
import { emptyResult } from "./blank.ts";
import { labelledLines, liveFinding, withoutSteps } from "./counterexamples.ts";
import type { LiveResult, LiveRun, Tone } from "./data.ts";
import { lineRange } from "./line-ranges.ts";
import { withRuns } from "./result.ts";
import { omissionNotes } from "./summary.ts";
import { liveTrace } from "./trace-run.ts";
import { withWarnings } from "./warnings.ts";

export function liveSavedTrace(file: string, replayed: ReplayedJob): LiveResult {
  const { name, path, model } = replayed.job;
  const { other } = replayed;
  const { checks, warnings, failing } = judgeWarnings(checksOfReplay(file, replayed), replayed.warnings, {});
  const tone = verdictTone(checks);
  const run = runOf(replayed, tone);
  // The run of a confirmed trace has the colour of its finding, which may not be that of the verdict.
  const isOverruled = run.data.tone !== tone;
  const notes = [...(isOverruled ? [{ text: replayText(file, replayed), tone }] : []), ...omissionNotes(checks)];
  // Its states belong to another machine than the result's, so it cannot be continued by hand.
  const runs = [run, ...(other ? [{ ...liveFinding(other.finding, other.machine, false), trace: undefined }] : [])];
  const verdict = `${file}, replayed on ${name}${boundsPhrase(model, { cut: 0 })}`;
  const live = withRuns({ ...emptyResult, name, path, tone, verdict, figures: ["no search"], notes }, runs);
  return withWarnings(live, warnings, failing);
}

function runOf({ machine, result, answer, notes }: ReplayedJob, tone: Tone): LiveRun {
  if (result.kind === "confirmed") {
    const run = liveFinding(result.finding, machine, false);
    const remarks = [...labelledLines({ replay: notes.length > 0 ? [answer, ...notes] : [] }), ...run.data.remarks];
    return { ...run, data: { ...run.data, remarks } };
  }
  const run = result.trace ? liveTrace(result.trace, machine, answer) : withoutSteps(answer);
  const place = result.kind === "impossible" && result.span ? lineRange(result.span) : undefined;
  return { ...run, data: { ...run.data, tone, place, remarks: labelledLines({ replay: notes }) } };
}
