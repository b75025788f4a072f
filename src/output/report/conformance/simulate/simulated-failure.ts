/** Formats a failed simulated run: the events that led to the violation, after its cause. */
import type {
  CampaignResult,
  ClusterSize,
  RunExplanation,
  SimulatedFailure,
} from "../../../../conformance/simulation/index.ts";
import { formatLocation } from "../../text/diagnostics.ts";
import { count } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import { labelled } from "../../text/table.ts";
import { wrap } from "../../text/width.ts";
import { reasonLines } from "../../traces/logs/reasons.ts";
import { codeStepLines, formatDivergence } from "../code/divergence.ts";
import { runName } from "./simulated-sizes.ts";

export function failureLines(
  failure: NonNullable<CampaignResult["failure"]>,
  paint: Paint,
  width: number,
): readonly string[] {
  const { seed, size, explanation } = failure;
  if (explanation.kind === "walk")
    return formatDivergence(explanation.walk, { origin: runName(seed, size) }, paint, width);
  const { run } = explanation;
  const { rows, earlier } = run;
  const { title, extent, remarks } = failedRunContent(run, seed, size);
  const steps = rows.map((row) => ({ ...row, number: count(Math.round(row.at)), actions: [] }));
  const [mark, style] = run.violation.isUncheckable ? ["?", paint.warning] : ["✗", paint.bad];
  return [
    ...wrap(`${mark} ${title}    ${extent}`, width, "  ").map((line) => style(line)),
    ...Object.entries(remarks).flatMap(([label, text]) => (text ? labelled(label, text, width, paint.strong) : [])),
    ...modelReasons(failure, width - 9).map(
      (line, at) => `  ${at === 0 ? paint.strong("why    ") : " ".repeat(7)}${line}`,
    ),
    ...(earlier > 0 ? [`  ${paint.faint(`the last ${rows.length} events before the violation`)}`] : []),
    ...codeStepLines(steps, { numberHeading: "ms" }, paint, width),
  ];
}

/** Explains why the model rejects the last event of a validated run. */
export function modelReasons({ conformance }: SimulatedFailure, width = Number.POSITIVE_INFINITY): readonly string[] {
  if (!conformance) return [];
  const { path, rejection, attempt } = conformance;
  const span = path.failed?.failure.span ?? (rejection ? undefined : path.broken?.property.span);
  if (span) return wrap(`the model allows every step up to here, and fails at ${formatLocation(span)}`, width);
  const blocked = rejection?.prefixes[0]?.blocked[0];
  if (!blocked) return wrap(rejection?.unfinished ?? "no sequence of the model's steps matches the run", width);
  // `reasonLines` indents by four columns.
  return reasonLines(blocked, attempt.machine, width + 4).map((line) => line.slice(4));
}

export function failedRunContent(run: RunExplanation, seed: number, size?: ClusterSize) {
  const { title, rule } = titleOf(run);
  const remarks = { rule, why: run.reasons.join("; ") || undefined, needs: run.needed.join(", ") || undefined };
  return { title, extent: `${runName(seed, size)}, after ${count(Math.round(run.violation.at))} ms`, remarks };
}

/** Describes the violation in one sentence. Also returns the name of the violated rule, if the sentence lacks it. */
function titleOf({ violation: { kind, rule, why } }: RunExplanation): {
  readonly title: string;
  readonly rule?: string;
} {
  switch (kind) {
    case "contract":
      return { title: `the code violates its contract: ${why}`, rule };
    case "timing":
      return { title: `the code violates a timing rule: ${why}`, rule };
    case "property":
      return { title: `${rule} does not hold: ${why}` };
    case "goal":
      return { title: `the code does not reach its goal after faults have stopped: ${why}` };
    case "output":
      return { title: `the final output is wrong: ${why}`, rule };
    case "history":
      return {
        title: `the client history is not linearizable as a ${rule === "kv" ? "key–value store" : rule}: ${why}`,
      };
    default:
      return { title: why === "" ? rule : `${rule}: ${why}` };
  }
}

/** A one-sentence description of the failure, for CI reports. */
export const failureTitle = ({ explanation }: SimulatedFailure): string =>
  explanation.kind === "walk" ? explanation.walk.title : titleOf(explanation.run).title;
