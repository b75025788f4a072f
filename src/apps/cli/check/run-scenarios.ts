/** Runs the scenarios of a model without its search. */

import { runScenario } from "../../../checker/counterexample/index.ts";
import type { Job } from "../../../checker/driver/index.ts";
import { createMachine } from "../../../checker/interpreter/index.ts";
import { markAccepted } from "../../../language/ir/index.ts";
import { type Checked, checkOfScenario, diagnosticText, verdictMark } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { CheckRequest } from "./requests.ts";

/** Runs the scenarios that the request names, or else all of them, and prints each result. */
export function runScenarios(
  job: Job,
  { scenario, json, quiet }: CheckRequest,
  { print, paint, width, listener, warn }: CommandContext,
): readonly Checked[] {
  const runs = job.model.runs.filter(({ name }) => scenario?.includes(name) ?? true);
  return runs.map((run) => {
    const result = runScenario(createMachine(job.model), run);
    warn(markAccepted(result.warnings ?? [], job.program().ignoreComments));
    const check = checkOfScenario(job, result);
    if (!json && result.failure) print(diagnosticText(result.failure, paint, width));
    if (!json && (result.failure || !quiet))
      print(`${verdictMark([check], paint)} ${job.name}: run ${run.name} ${result.failure ? "failed" : "passed"}`);
    listener?.({ kind: "scenario", job, name: run.name });
    return check;
  });
}
