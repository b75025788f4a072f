/** Formats what the verdict of a model shows besides its summary. */
import { explainFinding, type Finding } from "../../../checker/counterexample/index.ts";
import type { JobResult } from "../../../checker/driver/index.ts";
import type { Evidence } from "../summary/text.ts";
import { diagnosticText } from "../text/diagnostics.ts";
import { formatCounterexample } from "./counterexample.ts";
import { type CounterexampleOptions, shortestOption } from "./counterexample-options.ts";

/** The traces of `findings`, and the failures of scenarios. */
export function resultEvidence(
  result: JobResult,
  findings: readonly Finding[],
  options: Omit<CounterexampleOptions, "shortest" | "path">,
): Evidence {
  const { job, machine, runs } = result;
  const layout = { ...options, shortest: shortestOption(result), path: job.path };
  return {
    traces: findings.map((finding) => formatCounterexample(explainFinding(finding, machine), layout)),
    details: runs.flatMap(({ failure }) => (failure ? diagnosticText(failure, options.paint, options.width) : [])),
  };
}
