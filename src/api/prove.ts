/** The `prove` function: proofs by induction from programs and tests. */

import { valueText } from "../base/options/index.ts";
import { Supervisor } from "../base/support/index.ts";
import { limitOf, settingTexts, stoppedDiagnostic } from "../checker/driver/index.ts";
import { disk } from "../host/host.ts";
import { configOf } from "../host/model-path.ts";
import { refusedOutputs } from "../host/outputs.ts";
import {
  judgedRecord,
  judgeWarnings,
  printableLines,
  type WithCheckLists,
  type WithSummary,
} from "../output/report/index.ts";
import { counterexampleOf, type ProofSummary, proofEvidence, savingSteps } from "../output/report/prover/index.ts";
import type { ModelOptions } from "../runs/jobs.ts";
import type { ProveEnvironment } from "../runs/prove.ts";
import { callerOf } from "./caller.ts";
import { concludeCall, reportOf } from "./conclude.ts";
import type { Diagnostic } from "./diagnostic.ts";
import { libraryEnvironment } from "./environment.ts";
import { diagnosticsError, locateModel, type ModelText, refuseIgnoredProperties, style } from "./model-file.ts";
import { readOptions } from "./options.ts";
import { type ModelTrace, traceData } from "./state-data.ts";
import type { WithAcceptedWarnings } from "./warnings.ts";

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
  /** Whether advice fails the proof too (default `false`). */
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

/** The result of one proof. `prove --json` prints the same fields. */
export interface ProveResult extends ProofSummary, WithAcceptedWarnings, WithCheckLists, WithSummary {
  /** The warnings, advice and notes about the model and its settings. Absent if there are none. */
  readonly warnings?: readonly Diagnostic[];
  /** With `save`: the path of the complete proof. */
  readonly saved?: string;
  /** With `save`: the path of the partial proof. Add lemmas to it, and prove it with `search: false` and `save`. */
  readonly savedPartial?: string;
  /** For `violated` and `error`: a run from an initial state. */
  readonly trace?: ModelTrace;
  /** The failure report as the command line prints it. It is empty if and only if the proof passes. */
  readonly report: string;
}

/**
 * Proves a model's invariants, step invariants and refinements, and the absence of model errors, for all sizes. It also
 * proves temporal properties and the absence of deadlocks, if `proves` or the option `only` names them. It includes
 * the default check, up to a fixed number of states.
 *
 * `model` is a path, a file URL or the model's text, as for `check`. The promise rejects exactly when the command would
 * fail. The error then has the report as its message, and the result in `result`. If the model or the options are
 * invalid, or if there is no solver, it has `diagnostics` instead.
 *
 * @example
 * const { scope } = await prove("lock-proof.spec");
 */
export async function prove(model: string | URL | ModelText, options: ProveOptions = {}): Promise<ProveResult> {
  const caller = callerOf(prove);
  refuseIgnoredProperties(model, caller);
  const { signal, set = {}, ...given } = readOptions("prove", options, caller);
  signal?.throwIfAborted();
  const [refusal] = refusedOutputs("prove", given, [], "options", disk).values();
  if (refusal) throw diagnosticsError(caller, [refusal]);
  const { path, files } = locateModel(model, caller);
  const config = configOf({ ...given, model });
  const request = { only: [], action: [], ...given, ...settingTexts(set), config, paths: [path], isSingle: true };
  const [{ runProve }, { nextRoundOptions }] = await Promise.all([
    import("../runs/prove.ts"),
    import("../runs/save-proof.ts"),
  ]);
  const watch = new Supervisor(libraryEnvironment(signal));
  const nextRound = (file: string) =>
    `prove(${valueText(file)}, ${valueText({ ...nextRoundOptions(request), save: true })})`;
  const savingOptions = { option: "`save: true`", noSearch: "`search: false`", nextRound };
  const environment: ProveEnvironment = {
    ...{ files: { ...disk, ...files }, host: disk, variables: process.env, watch },
    wordingOf: ({ result, summary, saving }) => ({ saving: savingSteps(result, summary, saving, savingOptions) }),
  };
  const run = await runProve(request, environment)
    .catch((error: unknown) => {
      const limit = limitOf(error);
      throw limit ? diagnosticsError(caller, [stoppedDiagnostic(limit)]) : error;
    })
    .finally(watch.end)
    .finally(() => signal?.throwIfAborted());
  const [proof] = run.proofs;
  if (!proof) throw diagnosticsError(caller, run.errors);
  const { result, check, summary, saving } = proof;
  if (run.errors[0])
    throw diagnosticsError(caller, [{ ...run.errors[0], hint: `the verdict was "${summary.verdict}"` }]);

  const judged = judgeWarnings(run.checks, run.warnings, request);
  const record = judgedRecord(proof.record, judged, "not proved");
  const report = reportOf(record, judged, () => ({
    ...proofEvidence(result, summary, { ...proof.wording, ...style }),
    messages: (saving?.diagnostics ?? []).map(({ message }) => printableLines(message)),
  }));
  const { finding, machine } = result.violation ?? (check && counterexampleOf(check)) ?? {};
  const trace = finding && "trace" in finding && finding.trace && { trace: traceData(machine!, finding.trace) };
  return concludeCall(caller, { ...record, ...trace, report } as ProveResult, report);
}
