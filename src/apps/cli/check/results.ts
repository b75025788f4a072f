/**
 * Collects the results of one `check` invocation. Each result is printed as it arrives; only the data needed for JSON
 * and output files is kept.
 */

import type { ModelResultEvent } from "../../../api/internal/listener.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import {
  type DisagreementError,
  type Family,
  isResumable,
  type Job,
  type JobResult,
} from "../../../checker/driver/index.ts";
import { saveText } from "../../../host/files.ts";
import {
  type Checked,
  checkedWarning,
  exitCodes,
  type FamilySummary,
  type JsonResult,
  lcovText,
} from "../../../output/report/index.ts";
import { addNewDiagnostics, type CommandContext } from "../invocation/context.ts";
import { printInternalError } from "../invocation/internal-error.ts";
import { jsonOfResult, printResult, reproduceCommand } from "./print-result.ts";
import type { CheckRequest } from "./requests.ts";
import { saveTrace, traceDocument } from "./trace-document.ts";

const isAboutFile = ({ rule }: Diagnostic): boolean =>
  ["deprecated", "released-text", "misleading-layout", "misleading-precedence", "comment-as-division"].includes(rule);

export class Results {
  readonly json: JsonResult[] = [];
  readonly families: object[] = [];
  readonly checks: Checked[] = [];
  /** Empty with `--strict`, which turns warnings into checks. */
  readonly warnings: Checked[] = [];
  /** Errors that appeared only in a later member of a family. */
  readonly errors: Diagnostic[] = [];
  /** Why configurations have no result: a limit was reached before the search began, or the audit failed. */
  readonly stops: Diagnostic[] = [];
  /** Errors for output files that could not be written. */
  readonly unwritten: Diagnostic[] = [];
  /** The limits that left a check unfinished, such as `time`. */
  readonly limits = new Set<string>();
  /** Whether a search on disk read a damaged file. */
  hasDamagedFile = false;
  /** The warnings about files that have been printed. */
  readonly #printed: Diagnostic[] = [];
  readonly #request: CheckRequest;
  readonly #context: CommandContext;
  #traceOut: string | undefined;
  #lcov = "";
  /** The member that represents the current family. */
  #member: ModelResultEvent | undefined;

  constructor(request: CheckRequest, context: CommandContext) {
    this.#request = request;
    this.#context = context;
    this.#traceOut = request.traceOut;
  }

  /** Adds a result. `checks` is its list from `checksOfResult`. */
  add(result: JobResult, checks: readonly Checked[], isShown = true): void {
    const request = this.#request;
    const warnings = this.unreported(result.warnings, isShown);
    if (request.json) this.json.push(jsonOfResult(result, request, this.#context.host.command));
    else if (isShown)
      printResult({ ...result, warnings }, checks, request, this.#context, this.#traceOut !== undefined);
    this.checks.push(...checks);
    this.hasDamagedFile ||= result.disk?.isDamaged === true;
    for (const { limit } of [result.verdict, ...result.unfinished]) if (isResumable(limit)) this.limits.add(limit);
    const about = { suite: result.job.name, file: result.job.path };
    if (!request.strict) this.warnings.push(...result.warnings.map((warning) => checkedWarning(warning, about)));
    if (result.coverage) this.#lcov += lcovText(result.job.name, result.coverage);
    this.#saveFirstTrace(result);
    const asked = { ...request, again: reproduceCommand(result, request, this.#context.host.command, false) };
    const event: ModelResultEvent = { kind: "model", result, checks, asked };
    if (result.job.member.length > 0 && (isShown || (!this.#member && result.verdict.findings.length > 0)))
      this.#member = event;
    this.#context.listener?.(event);
  }

  /** Adds a configuration, or a member of a family, whose audit has failed. */
  addDisagreement(error: DisagreementError, check: Job | Family, member: readonly string[] = []): void {
    const { name: suite, path: file, configuration } = check;
    const forMember = member.length === 0 ? "" : ` for ${member.join(", ")}`;
    printInternalError(error, this.#context.host, suite + forMember);
    const [reason = "", ...lines] = error.message.split("\n");
    const [rule, place, details] = ["engine-disagreement" as const, configuration.span, lines.join("\n")];
    this.stops.push({ rule, span: place, message: reason, hint: details });
    const subject = { suite, file, name: `all properties${forMember}`, place, details: () => details };
    this.checks.push({ ...subject, verdict: "error", rule, reason, exit: exitCodes.internal });
  }

  /** Removes the warnings about files that were already printed. With `isShown`, the caller prints the rest. */
  unreported(warnings: readonly Diagnostic[], isShown = false): readonly Diagnostic[] {
    const added = addNewDiagnostics(isShown ? this.#printed : [...this.#printed], warnings.filter(isAboutFile));
    return warnings.filter((warning) => !isAboutFile(warning) || added.includes(warning));
  }

  /** Adds the summary of a family. Call it after adding the members. */
  addFamily(summary: FamilySummary): void {
    const member = this.#member;
    this.#member = undefined;
    if (summary.limit) this.limits.add(summary.limit);
    this.families.push(summary.json());
    this.checks.push(...summary.checks(this.#request.strict));
    this.#context.listener?.({ kind: "family", summary, member });
  }

  saveCoverage(): void {
    const path = this.#request.coverage;
    if (path && this.#lcov !== "")
      this.#reportSaved(saveText(this.#lcov, path, this.#context.host), `coverage saved to ${path}`);
  }

  /** Says so if `--trace-out` was given but no result had a trace. */
  reportMissingTrace(): void {
    if (this.#traceOut !== undefined)
      this.#reportSaved(undefined, `nothing was written to ${this.#traceOut}, because there is no trace`);
  }

  #saveFirstTrace({ job, verdict }: JobResult): void {
    const path = this.#traceOut;
    if (path === undefined) return;
    const [trace] = verdict.findings.flatMap((finding) => traceDocument(finding, job, this.#request));
    if (!trace) return;
    this.#traceOut = undefined;
    this.#reportSaved(saveTrace(trace, path, this.#context.host), `trace saved to ${path}`);
  }

  /** Prints `note` if a file was written, or reports the failure. */
  #reportSaved(failure: Diagnostic | undefined, note: string): void {
    const { printDiagnostics, print, paint } = this.#context;
    if (failure) {
      printDiagnostics([failure]);
      this.unwritten.push(failure);
    } else if (!this.#request.json && !this.#request.quiet) print(`  ${paint.faint(note)}`);
  }
}
