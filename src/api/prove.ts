/** The `prove` function: proofs by induction from programs and tests. */

import { valueText } from "../base/options/index.ts";
import { reportableDiagnostics, type Diagnostic as SourceDiagnostic } from "../base/source/index.ts";
import { Supervisor } from "../base/support/index.ts";
import { parseSettings, settingTexts } from "../checker/driver/index.ts";
import { createLibrary } from "../host/files.ts";
import { disk } from "../host/host.ts";
import { configOf } from "../host/model-path.ts";
import { refusedOutputs, saveOutput } from "../host/outputs.ts";
import { allHold, checkFields, printableLines, WarningCollector, type WithCheckLists } from "../output/report/index.ts";
import { checksOfProof, type ProofSummary, proofText, savingLines, summaryOf } from "../output/report/prover/index.ts";
import type { ProofJob } from "../prover/index.ts";
import type { ModelOptions } from "../runs/jobs.ts";
import { type Caller, callerOf } from "./caller.ts";
import type { Diagnostic } from "./diagnostic.ts";
import { libraryEnvironment } from "./environment.ts";
import {
  diagnosticsError,
  files,
  locateModel,
  type ModelText,
  paint,
  warnOfIgnoredProperties,
  width,
} from "./model-file.ts";
import { readOptions } from "./options.ts";
import { type ModelTrace, traceData } from "./state-data.ts";
import { acceptedProperty, rejectWarnings, type WithAcceptedWarnings, warningData } from "./warnings.ts";

/** Options of {@link prove}. They mirror the command line. */
export interface ProveOptions extends Omit<ModelOptions, "set"> {
  /** The name of a `proof` or `check` declaration (default: the default `proof`, or else the default `check`). */
  readonly config?: string;
  /** Fixes parameters and overrides fault budgets, such as `{ Clients: 3, "crash.total": "any" }`. */
  readonly set?: ModelOptions["set"];
  /**
   * The names of the properties, lemmas and loop invariants to prove, `deadlock` or `noModelError` (default: the claims of
   * the configuration).
   */
  readonly only?: readonly string[];
  /** Whether the promise rejects if the result is a pass with any warning (default `false`). */
  readonly strict?: boolean;
  /** Tries only the steps of these actions, so that no claim is proved. */
  readonly action?: readonly string[];
  /** Multiplies the solver's resource limit for each query, and the budget for finding lemmas (default: 1). */
  readonly effort?: number;
  /** Whether to search for lemmas if the induction fails (default: true). The result has them in `lemmaSearch`. */
  readonly search?: boolean;
  /**
   * Whether to write the proof beside the model (default `false`): as `NAME-proof.spec`, or as `NAME-partial.spec` if
   * claims stay open or `signal` cancels it. The promise rejects if a complete proof cannot be saved.
   */
  readonly save?: boolean;
  /** Time limit in seconds (default: no limit). If it is reached, the verdict is `not proved`. */
  readonly maxTime?: number;
  /** The random seed for the solver and the searches (default: 0). */
  readonly seed?: number;
  /** A native Z3 program to run instead of the packaged solver. */
  readonly z3?: string;
  /** A folder to which each obligation is written as an SMT-LIB file. */
  readonly smt2?: string;
  /** Cancels the proof. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** The result of one proof. Field names match those of `prove --json`. */
export interface ProveResult extends ProofSummary, WithAcceptedWarnings, WithCheckLists {
  /** The warnings about the model and its settings, each of which fails a `strict` proof. Absent if there are none. */
  readonly warnings?: readonly Diagnostic[];
  /** With `save`: the path of the complete proof. */
  readonly saved?: string;
  /** With `save`: the path of the partial proof. Add lemmas to it, and prove it with `search: false` and `save`. */
  readonly savedPartial?: string;
  /** For `violated` and `error`: a run from an initial state. */
  readonly trace?: ModelTrace;
  /** The failure report as the command line prints it. It is empty if and only if the verdict is `proved`. */
  readonly report: string;
}

/**
 * Proves a model's invariants, step invariants and refinements, and the absence of model errors, for all sizes. It also
 * proves temporal properties and the absence of deadlocks, if `proves` or the option `only` names them.
 *
 * `model` is a path, a file URL or the model's text, as for `check`. A failed proof resolves normally, so inspect
 * `verdict`. The promise rejects if the model or the options are invalid, or if there is no solver.
 *
 * @example
 * const { verdict, report } = await prove("lock-proof.spec");
 * if (verdict !== "proved") console.error(report);
 */
export async function prove(model: string | URL | ModelText, options: ProveOptions = {}): Promise<ProveResult> {
  const caller = callerOf(prove);
  const warnings = new WarningCollector();
  warnings.add(warnOfIgnoredProperties(model));
  const { signal, ...request } = readOptions("prove", options, caller);
  signal?.throwIfAborted();
  const [refusal] = refusedOutputs("prove", request, [], "options", disk).values();
  if (refusal) throw diagnosticsError(caller, [refusal]);
  const job = await proofJobOf(model, request, caller);
  const [{ proveJob }, { findLemmas, queryWriter, solverFor }, { nextRoundOptions, savedFields, saveProof }] =
    await Promise.all([import("../prover/index.ts"), import("../runs/proofs.ts"), import("../runs/save-proof.ts")]);
  const { value: solver, diagnostics } = solverFor(request.z3, files.packageFolder, process.env);
  if (!solver) throw diagnosticsError(caller, diagnostics);
  let unwritten: SourceDiagnostic | undefined;
  const save = (path: string, text: string) => {
    unwritten ??= saveOutput("query", text, path, disk);
  };
  const onQuery = request.smt2 === undefined ? undefined : queryWriter(request.smt2, save)(job);
  const watch = new Supervisor(libraryEnvironment(signal), request);
  const result = await proveJob(job, request, { watch, solver, onQuery, findLemmas })
    .finally(watch.end)
    .finally(solver.close);
  const summary = summaryOf(result);
  const isProved = summary.verdict === "proved";
  const saving = request.save ? saveProof(result, isProved, disk) : undefined;
  signal?.throwIfAborted();
  if (isProved) unwritten ??= saving?.diagnostics[0];
  const checks = checksOfProof(result, summary);
  if (unwritten) throw diagnosticsError(caller, [{ ...unwritten, hint: `the verdict was "${summary.verdict}"` }]);
  const own = warningData(warnings.add(job.warnings));
  if (allHold(checks)) rejectWarnings(caller, checks, warnings.all, request.strict);
  const { finding, machine } = result.violation ?? {};
  const nextOptions = valueText({ ...nextRoundOptions(request), save: true });
  const nextRound = (path: string) => `prove(${valueText(path)}, ${nextOptions})`;
  const reportLines = () => [
    proofText(result, summary, checks, { width, paint }),
    ...savingLines(result, summary, saving, { option: "`save: true`", noSearch: "`search: false`", nextRound }),
    ...(saving?.diagnostics ?? []).map(({ message }) => message),
  ];
  return {
    ...summary,
    ...savedFields(saving?.value),
    ...(own.length > 0 && { warnings: own }),
    ...acceptedProperty(warnings),
    ...(finding && "trace" in finding && finding.trace && { trace: traceData(machine!, finding.trace) }),
    ...checkFields(checks),
    report: allHold(checks) ? "" : printableLines(reportLines().join("\n")),
  };
}

async function proofJobOf(of: string | URL | ModelText, options: ProveOptions, caller: Caller): Promise<ProofJob> {
  const { selectProofs } = await import("../prover/index.ts");
  const { model, set = {}, only = [], action = [] } = options;
  const config = configOf({ ...options, model: of });
  const { path, files: from } = locateModel(of, caller);
  const texts = settingTexts(set);
  const { value: settings, diagnostics } = parseSettings(texts.set, texts.fault);
  if (!settings) throw diagnosticsError(caller, diagnostics);
  const library = createLibrary(from);
  const selected = selectProofs(path, library, { model, config, only, action, settings });
  const { jobs: found = [], skipped = [] } = selected.value ?? {};
  // A call proves one model, which must have every requested name.
  const jobs = found.filter((job) => !skipped.some((one) => one.model === job.model.name));
  const lacking = jobs.length > 0 ? [] : skipped.map(({ diagnostic }) => diagnostic);
  const errors = reportableDiagnostics(library.diagnostics, [...selected.diagnostics, ...lacking]);
  if (errors.length > 0) throw diagnosticsError(caller, errors);
  if (jobs.length === 1) return jobs[0]!;
  const names = jobs.map((job) => job.model.name);
  const problem = jobs.length === 0 ? "no model" : `several models: ${names.join(", ")}`;
  const hint = names[0] && `choose one, for example \`model: "${names[0]}"\``;
  throw diagnosticsError(caller, [{ rule: "usage", message: `\`${path}\` has ${problem}`, hint }]);
}
