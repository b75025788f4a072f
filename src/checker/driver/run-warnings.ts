/**
 * Decides the warnings that depend on all configurations of a run: those about unused parts, and about stale
 * `lockstep-ignore` comments.
 *
 * With one writer, the action that resolves a conflict is never enabled. That is not reported if a configuration with two
 * writers takes the action. It must really take it: one whose parameters disable the action has no warning either, but
 * shows nothing.
 */
import {
  type Diagnostic,
  diagnosticKey,
  encloses,
  isAboutUnusedPart,
  modelWarningRules,
  type RuleId,
  spanKey,
} from "../../base/source/index.ts";
import { cached } from "../../base/support/index.ts";
import {
  type Configuration,
  configurations,
  expectsFailure,
  settingName,
  unusedIgnoreWarnings,
} from "../../language/ir/index.ts";
import type { JobResult } from "./job-result.ts";
import { configurationsOfAll, type Family, isDeep, isJob, type Job } from "./selection.ts";

type Check = Job | Family;
type Program = ReturnType<Job["program"]>;

export interface LateWarning {
  readonly check: Check;
  readonly warning: Diagnostic;
}

const modelNameOf = (check: Check): string => (isJob(check) ? check.model.name : check.modelName);

/** Whether a fault can have no effect in a configuration that sets it. No other configuration uses that setting. */
const isAboutOwnFault = ({ rule, span }: Diagnostic, check: Check): boolean =>
  rule === "no-effect" &&
  isJob(check) &&
  check.model.faults
    .filter((fault) => span && encloses(fault.span, span))
    .some(({ kind }) => check.configuration.settings.some((one) => settingName(one).startsWith(`${kind}.`)));

export class RunWarnings {
  readonly #checks: readonly Check[];
  /** For each model, the keys of the spans of its used parts. */
  readonly #used = new Map<string, Set<string>>();
  /** For each check's name, the number of its members that have given all their warnings. */
  readonly #completed = new Map<string, number>();
  readonly #accepted = new Map<string, Diagnostic>();
  readonly #deferred: LateWarning[] = [];
  #program: Program | undefined;

  /** `checks` are those that the run has selected in one file. */
  constructor(checks: readonly Check[]) {
    this.#checks = checks;
  }

  /** Records the result of a configuration, or of a member of a family. */
  observe({ job, verdict, warnings, usedParts }: JobResult): void {
    this.#program ??= job.program();
    // A search can withdraw a warning about the text, which other commands still have.
    for (const one of [...job.warnings, ...warnings]) if (one.acceptance) this.#accepted.set(diagnosticKey(one), one);
    const isFailing = expectsFailure(job.configuration);
    if (verdict.limit || !(usedParts || isFailing)) return;
    if (job.isAsWritten && !job.isNarrowedByUser)
      this.#completed.set(job.name, (this.#completed.get(job.name) ?? 0) + 1);
    if (isFailing) return;
    const used = cached(this.#used, job.model.name, () => new Set<string>());
    const unused = new Set(warnings.filter(isAboutUnusedPart).map(({ span }) => span && spanKey(span)));
    for (const key of usedParts!.map(spanKey)) if (!unused.has(key)) used.add(key);
  }

  /** Returns the warnings of `check` that stand whatever the other configurations show, and keeps the rest for `finish`. */
  withoutDeferred(check: Check, warnings: readonly Diagnostic[]): readonly Diagnostic[] {
    const hasOthers = this.#checks.some(
      (one) => one.name !== check.name && modelNameOf(one) === modelNameOf(check) && !expectsFailure(one.configuration),
    );
    if (!hasOthers) return warnings;
    const deferred = warnings.filter((one) => isAboutUnusedPart(one) && !isAboutOwnFault(one, check));
    this.#deferred.push(...deferred.map((warning) => ({ check, warning })));
    return warnings.filter((one) => !deferred.includes(one));
  }

  /** Returns the deferred warnings whose parts are still unused, and those about stale comments. */
  finish(): readonly LateWarning[] {
    const isUsed = ({ check, warning: { span } }: LateWarning): boolean =>
      span !== undefined && this.#used.get(modelNameOf(check))?.has(spanKey(span)) === true;
    const stale = this.#program ? this.#staleComments(this.#program) : [];
    return [
      ...this.#deferred.filter((one) => !isUsed(one)),
      ...stale.map((warning) => ({ check: this.#checks[0]!, warning })),
    ];
  }

  /** A comment in a theory or in another file may serve other models, so it is not judged. */
  #staleComments({ units, ignoreComments }: Program): readonly LateWarning["warning"][] {
    const own = ignoreComments.filter(
      ({ span }) =>
        span.source.path === units[0]!.name.span.source.path &&
        !units.some((unit) => unit.kind === "theory" && encloses(unit.span, span)),
    );
    if (own.length === 0) return [];
    const unchecked = (select: typeof configurations): readonly Configuration[] =>
      units
        .filter(({ kind }) => kind === "model")
        .flatMap((unit) => select(unit).filter(({ name }) => !this.#isCompleted(unit.name.text, name)));
    const missing = unchecked(configurationsOfAll);
    const isComplete = (rule: RuleId): boolean => {
      const { needs } = modelWarningRules[rule]!;
      // Linking has judged the rules that need only the text.
      return needs === "search" ? missing.every(expectsFailure) : needs === "settings" && missing.length === 0;
    };
    const stale = unusedIgnoreWarnings(own, [...this.#accepted.values()], isComplete);
    if (!unchecked(configurations).some(isDeep)) return stale;
    // Hardly any run has `deep` and all the others, so the comment is reported, but fails no strict check.
    return stale.map((one) => ({
      ...one,
      message: `${one.message}, unless \`deep\` has one`,
    }));
  }

  #isCompleted(model: string, configuration: string): boolean {
    const check = this.#checks.find((one) => modelNameOf(one) === model && one.configuration.name === configuration);
    return check !== undefined && this.#completed.get(check.name) === (isJob(check) ? 1 : check.members.length);
  }
}

/** Returns all warnings of a run that has checked this configuration alone. */
export function warningsOfSingleRun(result: JobResult): readonly Diagnostic[] {
  const run = new RunWarnings([result.job]);
  run.observe(result);
  return [...result.warnings, ...run.finish().map(({ warning }) => warning)];
}
