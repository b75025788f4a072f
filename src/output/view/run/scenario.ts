/** Runs one scenario and returns it as a result of its own, without a search. */

import { judgeScenario, type SelectedScenario } from "../../../checker/driver/index.ts";
import { createMachine, type Machine } from "../../../checker/interpreter/index.ts";
import { boundsPhrase, omissionsOfScenario } from "../../report/index.ts";
import { emptyResult } from "./blank.ts";
import { liveScenario } from "./counterexamples.ts";
import type { LiveResult } from "./data.ts";
import { withRuns } from "./result.ts";
import { omissionNotes } from "./summary.ts";

export function executeScenario(selected: SelectedScenario): { live: LiveResult; machine: Machine } {
  const { name, path, model } = selected.job;
  const machine = createMachine(model);
  const result = judgeScenario(selected, machine);
  const runs = liveScenario(result, machine);
  const notes = omissionNotes(omissionsOfScenario(selected.job, result));
  const verdict = `One run of ${name}${boundsPhrase(model, { cut: 0 })}`;
  const figures = ["no search"];
  const live = withRuns({ ...emptyResult, name, path, tone: runs[0].data.tone, verdict, figures, notes }, runs);
  return { live, machine };
}
