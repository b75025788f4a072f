/**
 * Replays a saved trace with the text of the bundled models that it needs. The current text comes first, because the
 * question is whether the trace still happens. An earlier one is used only if the trace may have been saved with it.
 */
import { type Diagnostic, type Phase, reportableDiagnostics, type Source } from "../../../base/source/index.ts";
import { hashBytes } from "../../../base/support/index.ts";
import { type Library, releasedPrograms, releaseOfPath, withEarlierTextWarning } from "../../../language/ir/index.ts";
import type { Setting } from "../../../language/syntax/index.ts";
import { type ItfDocument, recordedNames, type TraceOrigin } from "../../counterexample/index.ts";
import { type Job, selectFromProgram, selectJobs } from "../selection/selection.ts";

/** A saved trace, and what to replay it on. */
export interface ReplayRequest {
  readonly path: string;
  readonly document: ItfDocument;
  readonly origin: TraceOrigin;
  readonly model: string;
  readonly config: string;
  readonly settings: readonly Setting[];
  /** Whether the model or the settings are not the saved ones. A stale trace may then be what the user hopes for. */
  readonly isOverridden: boolean;
}

export type ReportingLibrary = Library & { readonly diagnostics: readonly Diagnostic[] };

/** Identifies the texts of a model's files, whatever their paths and line endings. */
export function digestOfSources(sources: readonly Source[]): string {
  const texts = sources.map(({ text }) => text.replaceAll("\r\n", "\n")).sort();
  return hashBytes([new TextEncoder().encode(JSON.stringify(texts))]);
}

/**
 * Returns the first outcome of `attempt` that has no `staleReason`, or else the one with the newest text that compiles.
 * If that text is an earlier one, the job's first warning says so, and why the current one does not serve.
 */
export function replayOnFittingText<Outcome extends { readonly staleReason?: string | undefined }>(
  request: ReplayRequest,
  library: ReportingLibrary,
  attempt: (job: Job) => Outcome,
): Phase<Outcome> {
  const { path, origin, model, config, settings, isOverridden } = request;
  const choice = { model, config, settings, all: false, only: [], every: true, judged: origin.property };
  const selected = selectJobs(path, library, choice);
  const errors = reportableDiagnostics(library.diagnostics, selected.diagnostics);
  if (library.diagnostics.length > 0) return { diagnostics: errors };
  const isCurrent = releaseOfPath(path) === undefined;
  const current = errors.length === 0 ? selected.value?.jobs[0] : undefined;
  let newest = current && isCurrent ? attempt(current) : undefined;
  const isFinal = (outcome: Outcome): boolean => isOverridden || outcome.staleReason === undefined;
  if (newest && isFinal(newest)) return { value: newest, diagnostics: [] };

  const problem = newest ? newest.staleReason : errors[0]?.message;
  const reason = isCurrent && problem !== undefined ? `; with the current text, ${problem}` : "";
  for (const released of releasedPrograms(path, library)) {
    const program = withEarlierTextWarning(
      released,
      reason,
      "to see whether the current text has this result too, check the model",
    );
    const job = selectFromProgram(path, program, choice).value?.jobs[0];
    if (!job || !mayHaveSaved(job, request)) continue;
    const outcome = attempt(job);
    if (isFinal(outcome)) return { value: outcome, diagnostics: [] };
    newest ??= outcome;
  }
  newest ??= current && attempt(current);
  if (newest) return { value: newest, diagnostics: [] };
  return { diagnostics: errors.length > 0 ? errors : [{ rule: "usage", message: `\`${path}\` has no model` }] };
}

/**
 * Whether the trace may have been saved with the job's files. Suppose that the user fixes a variant by replacing a
 * definition, which an earlier text of its base does not use. The trace replays with that text, but must be stale.
 * A trace without a digest shows only that its text had its variables and parameters.
 */
function mayHaveSaved(job: Job, { document, origin, isOverridden }: ReplayRequest): boolean {
  if (origin.digest !== undefined) return origin.digest === digestOfSources(job.sources);
  const declared = [...recordedNames(job.model), ...job.model.parameters.map(({ name }) => name)];
  const saved = [...Object.keys(document.states[0]!), ...Object.keys(origin.parameters)];
  // Other settings can add and remove variables.
  return isOverridden || saved.every((name) => name === "#meta" || declared.includes(name));
}
