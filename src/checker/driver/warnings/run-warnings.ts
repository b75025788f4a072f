/**
 * Decides the warnings that depend on more than one configuration: those about unused parts, and about stale
 * `lockstep-ignore` comments.
 *
 * With one writer, the action that resolves a conflict is never enabled. That is not reported if a configuration with two
 * writers takes the action, whether or not the run has selected it. It must really take it: one whose parameters disable
 * the action has no warning either, but shows nothing. Neither does `deep`, which hardly any run checks. One that
 * expects a violation can use an action, a message or a fault, but not the premise of a property.
 */
import {
  asNote,
  commandLinePath,
  type Diagnostic,
  diagnosticKey,
  encloses,
  isAboutUnusedPart,
  modelWarningRules,
  type RuleId,
  type Span,
  severityOf,
  spanKey,
  spanText,
} from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import {
  type Configuration,
  configurations,
  defaultConfiguration,
  expectsFailure,
  isDeep,
  settingName,
  unusedIgnoreWarnings,
} from "../../../language/ir/index.ts";
import type { JobResult } from "../job/job-result.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { configurationsOfAll, type Family, isJob, type Job } from "../selection/selection.ts";
import { partsUnusedByBase } from "./inherited-parts.ts";
import {
  fixedBudget,
  jobsToSearch,
  keysOfUsedParts,
  type SearchEnding,
  type SearchLimits,
  searchForUses,
} from "./unused-parts.ts";

type Check = Job | Family;
/** A job of a check or of a proof. */
type Configured = Pick<Job, "model" | "settings">;
type Program = ReturnType<Job["program"]>;
type Warned = Pick<JobResult, "job" | "verdict" | "warnings" | "unfinished">;

const overBudgetHint = "a short search of the other configurations has found no use either, and `--all` decides";

const modelNameOf = (check: Check): string => (isJob(check) ? check.model.name : check.modelName);

/** Whether another configuration may use the part. None uses a setting of this one, or of the command line. */
function mayBeUsedElsewhere(warning: Diagnostic, { model, settings }: Configured): boolean {
  const { rule, span } = warning;
  if (!span || span.source.path === commandLinePath || !isAboutUnusedPart(warning)) return false;
  const isSetHere = (kind: string) => settings.some((one) => settingName(one).startsWith(`${kind}.`));
  // A fault that has nothing to affect is not among those of the model.
  const declared = rule === "no-effect" && /^fault\s+(\w+)/.exec(spanText(span))?.[1];
  const given = settings.filter((one) => one.span.source.path === commandLinePath);
  if (declared && given.some((one) => settingName(one).startsWith(`${declared}.`))) return false;
  return rule !== "no-effect" || !model.faults.some((fault) => encloses(fault.span, span) && isSetHere(fault.kind));
}

/** For a run that covers only what the user has chosen, and so cannot be expected to use everything. */
export const withUnusedPartsAsNotes = (warnings: readonly Diagnostic[], job: Configured): readonly Diagnostic[] =>
  warnings.map((one) => (mayBeUsedElsewhere(one, job) && !one.acceptance ? asNote(one) : one));

export class RunWarnings {
  readonly #checks: readonly Check[];
  /** For each model, the keys of the spans of its used parts. */
  readonly #used = new Map<string, Set<string>>();
  /** For each model, the keys of the parts that were sought in vain, with what may have prevented an answer. */
  readonly #sought = new Map<string, Map<string, SearchEnding>>();
  /** For each check's name, the number of its members that have given all their warnings. */
  readonly #completed = new Map<string, number>();
  readonly #accepted = new Map<string, Diagnostic>();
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
    if (!isFailing) for (const key of keysOfUsedParts(usedParts!, warnings)) this.#usedIn(job).add(key);
  }

  /**
   * Returns an observed result without its warnings about parts that another configuration uses, which may take further
   * searches. If a limit stops those, the result gets an unfinished task. In a narrowed run, only a vacuous property needs
   * such a use, and the other parts are left out. So are those that the base of a variant does not use either.
   */
  async settle<Result extends Warned>(result: Result, limits: SearchLimits, watch: CheckerSupervisor): Promise<Result> {
    const { job, verdict } = result;
    const used = this.#usedIn(job);
    const isNarrowed = this.#isNarrowed(job);
    const excused = new Set<string>();
    const remaining = (): readonly Diagnostic[] =>
      result.warnings.flatMap((one) => {
        if (!mayBeUsedElsewhere(one, job)) return one;
        if (used.has(spanKey(one.span!))) return [];
        const isLeftOut = excused.has(spanKey(one.span!)) || (isNarrowed && one.rule !== "empty-implication");
        return isLeftOut && !one.acceptance ? asNote(one) : one;
      });
    const isFailing = (one: Diagnostic): boolean =>
      mayBeUsedElsewhere(one, job) && !one.acceptance && severityOf(one) === "warning";
    const failing = (): readonly Span[] => remaining().flatMap((one) => (isFailing(one) ? one.span! : []));
    const sought = cached(this.#sought, job.model.name, () => new Map());
    const couldPass = !verdict.limit && (verdict.findings.length === 0 || expectsFailure(job.configuration));
    if (couldPass && failing().length > 0)
      try {
        watch.enter("unused parts");
        const parts = failing().filter((part) => !sought.has(spanKey(part)));
        const ending = parts.length > 0 ? await this.#searchOthers(job, parts, limits, watch) : {};
        for (const part of parts) sought.set(spanKey(part), ending);
        for (const key of await partsUnusedByBase(result, failing(), limits, watch)) excused.add(key);
      } finally {
        watch.clear();
      }
    const endingOf = (one: Diagnostic): SearchEnding => (isFailing(one) && sought.get(spanKey(one.span!))) || {};
    const warnings = remaining().map((one) =>
      endingOf(one).isOverBudget ? { ...one, hint: [one.hint ?? [], overBudgetHint].flat().join("; ") } : one,
    );
    const limit = warnings.map((one) => endingOf(one).limit).find(Boolean);
    const unfinished = limit ? [{ task: "unused parts in other configurations", limit } as const] : [];
    return { ...result, warnings, unfinished: [...result.unfinished, ...unfinished] };
  }

  /** The configurations that this run checks anyway are searched as far as it takes. The others share one budget. */
  async #searchOthers(job: Job, parts: readonly Span[], limits: SearchLimits, watch: CheckerSupervisor) {
    const { name: model } = job.model;
    const others = configurationsOfAll(job.program().models.get(model)!).filter(
      (one) =>
        (one.name !== job.configuration.name || !job.isAsWritten) &&
        (expectsFailure(one) || !this.#isCompleted(model, one.name)),
    );
    const search = (isSelected: boolean): Promise<SearchEnding> => {
      const chosen = others.filter(({ name }) => isSelected === (job.isAsWritten && !!this.#checkOf(model, name)));
      const budget = isSelected ? Infinity : fixedBudget;
      return searchForUses(
        jobsToSearch(job, chosen, parts, watch),
        parts,
        this.#usedIn(job),
        { ...limits, budget },
        watch,
      );
    };
    const first = await search(true);
    if (parts.every((part) => this.#usedIn(job).has(spanKey(part)))) return first;
    const second = await search(false);
    return { ...second, limit: first.limit ?? second.limit };
  }

  /** Returns the warnings about stale comments, which need the results of the whole file. */
  finish(): readonly Diagnostic[] {
    return this.#program ? this.#staleComments(this.#program) : [];
  }

  #usedIn({ model }: Job): Set<string> {
    return cached(this.#used, model.name, () => new Set<string>());
  }

  /** Whether the user has chosen settings, properties, or configurations other than those of a plain or a full check. */
  #isNarrowed({ isAsWritten, isNarrowedByUser, otherConfigurations, model, program }: Job): boolean {
    if (!isAsWritten || isNarrowedByUser) return true;
    if (otherConfigurations.every((one) => one.isDeep)) return false;
    const { name } = defaultConfiguration(configurations(program().models.get(model.name)!));
    return !this.#checks.some((one) => modelNameOf(one) === model.name && one.configuration.name === name);
  }

  /** A comment in a theory or in another file may serve other models, so it is not judged. */
  #staleComments({ units, ignoreComments }: Program): readonly Diagnostic[] {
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
      return needs === "search" ? missing.every(expectsFailure) : needs === "settings" && missing.length === 0;
    };
    const stale = unusedIgnoreWarnings(own, [...this.#accepted.values()], isComplete);
    if (!unchecked(configurations).some(isDeep)) return stale;
    // Hardly any run has `deep` and all the others, so the comment is reported although `deep` may need it.
    return stale.map((one) => ({
      ...one,
      message: `${one.message}, unless \`deep\` has one`,
    }));
  }

  #checkOf(model: string, configuration: string): Check | undefined {
    return this.#checks.find((one) => modelNameOf(one) === model && one.configuration.name === configuration);
  }

  #isCompleted(model: string, configuration: string): boolean {
    const check = this.#checkOf(model, configuration);
    return check !== undefined && this.#completed.get(check.name) === (isJob(check) ? 1 : check.members.length);
  }
}

/** `RunWarnings.settle` for a run that checks this configuration alone. */
export function withUnusedPartsSettled(
  result: JobResult,
  limits: SearchLimits,
  watch: CheckerSupervisor,
): Promise<JobResult> {
  const run = new RunWarnings([result.job]);
  run.observe(result);
  return run.settle(result, limits, watch);
}
