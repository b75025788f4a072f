/** Runs one scenario and returns it as a result of its own, without a search. */

import { judgeScenario, type SelectedScenario } from "../../../checker/driver/index.ts";
import { createMachine, type Machine } from "../../../checker/interpreter/index.ts";
import { boundsPhrase } from "../../report/index.ts";
import { emptyResult } from "./blank.ts";
import { liveScenario } from "./counterexamples.ts";
import type { LiveResult } from "./data.ts";
import { withRuns } from "./result.ts";

export function executeScenario(selected: SelectedScenario): { live: LiveResult; machine: Machine } {
  const { name, path, model } = selected.job;
  const machine = createMachine(model);
  const run = liveScenario(judgeScenario(selected, machine), machine);
  const verdict = `One run of ${name}${boundsPhrase(model, { cut: 0 })}`;
  const figures = ["no search"];
  const live = withRuns({ ...emptyResult, name, path, tone: run.data.tone, verdict, figures }, [run]);
  return { live, machine };
}
