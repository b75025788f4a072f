/**
 * Runs the selected checks in turn, and makes every decision about them: how each is searched, which warnings it has,
 * and what a limit or a failed audit means for the verdict.
 */
import { asNote, type Diagnostic, diagnosticKey, severityOf } from "../../base/source/index.ts";
import { groupBy } from "../../base/support/index.ts";
import {
  type CheckerSupervisor,
  checkJob,
  checkMembers,
  DisagreementError,
  type Family,
  growJob,
  identityOf,
  identityOfFamily,
  isJob,
  isResumable,
  type Job,
  type JobResult,
  limitOf,
  RunWarnings,
  runScenariosOf,
  skippedWarning,
  stoppedDiagnostic,
  walkBeyondBounds,
  walksAreWorthCompiling,
} from "../../checker/driver/index.ts";
import { createMachine } from "../../checker/interpreter/index.ts";
import { isEarlierText } from "../../language/ir/index.ts";
import {
  allHold,
  type Checked,
  checkOfScenario,
  checksAfterSearch,
  checksOfResult,
  conclusionOf,
  type ExitCode,
  exitCodes,
  FamilySummary,
  judgeWarnings,
  undecidedByStop,
  type Warning,
  worstExitCode,
} from "../../output/report/index.ts";
import { checksOfMutation, warningsOfMutation } from "../../output/report/mutation/index.ts";
import type { CheckObserver, CheckRunner, CheckSummary, UnmutatedCheck } from "./hooks.ts";
import { type CheckSelection, checksOfSelection } from "./selection.ts";
import { type CheckSettings, jobRequest, memberRequest } from "./settings.ts";

type Check = Job | Family;

/** The time limit applies to each configuration, to each family as a whole, and to the mutation of each model. */
export const runCheck = (
  selection: CheckSelection,
  settings: CheckSettings,
  runner: CheckRunner,
  observer: CheckObserver,
  watch: CheckerSupervisor,
): Promise<CheckSummary> => new CheckPlan(selection, settings, runner, observer, watch).run();

/** Selects the warnings of a run that belong to one configuration or family. */
export const warningsOfCheck = (warnings: readonly Warning[], { name, path }: Check): readonly Warning[] =>
  warnings.filter(({ suite, file, listedIn }) => listedIn && suite === name && file === path);

class CheckPlan {
  readonly #selection: CheckSelection;
  readonly #settings: CheckSettings;
  readonly #runner: CheckRunner;
  readonly #observer: CheckObserver;
  readonly #watch: CheckerSupervisor;
  readonly #checks: Checked[] = [];
  readonly #errors: Diagnostic[] = [];
  readonly #stops: Diagnostic[] = [];
  readonly #limits = new Set<string>();
  /** The items of each configuration or family that was started. */
  readonly #checked = new Map<Check, readonly Checked[]>();
  /** With `mutate`: for each selected configuration without a violation, the job of its result. */
  readonly #holding = new Map<Check, Job>();
  #isInterrupted = false;

  constructor(
    selection: CheckSelection,
    settings: CheckSettings,
    runner: CheckRunner,
    observer: CheckObserver,
    watch: CheckerSupervisor,
  ) {
    this.#selection = selection;
    this.#settings = settings;
    this.#runner = runner;
    this.#observer = observer;
    this.#watch = watch;
  }

  async run(): Promise<CheckSummary> {
    const { skipped, scenarioJobs, theories } = this.#selection;
    const { warnings } = this.#runner;
    warnings.add(skipped.map(skippedWarning));
    const scenarios = this.#part().cancellable(() => scenarioJobs.flatMap((job) => this.#runScenarios(job)));
    const hasStarted = await this.#search();
    if (this.#settings.mutate && !this.#isInterrupted) await this.#mutate();
    // A model repeats the warnings of its theories.
    const known = new Set(warnings.all.map(diagnosticKey));
    for (const { name, path, warnings: own } of theories)
      warnings.add(
        own.filter((one) => !known.has(diagnosticKey(one))),
        { suite: name, file: path },
      );
    const checks = [...scenarios, ...this.#checks, ...checksOfSelection(this.#selection, this.#settings)];
    const exits = [...this.#checked].map(([check, own]) => conclusionOf(this.#judge(own, check).checks).exit);
    return {
      checks,
      judged: judgeWarnings(checks, warnings.all, this.#settings),
      errors: this.#errors,
      stops: this.#stops,
      exits: hasStarted ? exits : undefined,
      scenarios,
      limits: this.#limits,
    };
  }

  /** Supervises a part of the work that has the whole time limit. */
  #part(title?: string): CheckerSupervisor {
    return this.#watch.child(this.#settings, title === undefined ? undefined : this.#runner.environmentFor?.(title));
  }

  #fail(errors: readonly Diagnostic[]): void {
    this.#errors.push(...errors);
    this.#observer.errors?.(errors);
  }

  #collect({ name, path }: Check, warnings: readonly Diagnostic[]): readonly Warning[] {
    return this.#runner.warnings.add(warnings, { suite: name, file: path, listedIn: "configuration" });
  }

  #judge(checks: readonly Checked[], check: Check) {
    return judgeWarnings(checks, warningsOfCheck(this.#runner.warnings.all, check), this.#settings);
  }

  #runScenarios(job: Job): readonly Checked[] {
    return runScenariosOf(job, createMachine(job.model)).map((result) => {
      this.#observer.scenario?.(job, result);
      return checkOfScenario(job, result);
    });
  }

  /** Checks everything in a queue, on disk or in memory. Returns false if the folder cannot be used. */
  async #search(): Promise<boolean> {
    const { checks } = this.#selection;
    const { inQueue, openFolder } = this.#runner;
    if (checks.length === 0) return true;
    if (inQueue) {
      const failure = await inQueue((check) => this.#checkEach(this.#settings, check));
      if (!failure) return true;
      this.#fail([failure]);
      this.#checks.push(...checks.slice(this.#checked.size).map((check) => unchecked(check, "queue")));
    } else if (openFolder) {
      const [opening, asked] = [this.#part("checkpoint"), jobRequest(this.#settings)];
      const searches = opening.cancellable(() =>
        checks.map((check) => (isJob(check) ? identityOf(check, asked) : identityOfFamily(check, asked))),
      );
      const { value: folder, diagnostics } = await openFolder(searches, opening).finally(opening.end);
      if (!folder) {
        this.#fail(diagnostics);
        return false;
      }
      let isFinished = false;
      try {
        await this.#checkEach({ ...this.#settings, storageFolder: folder });
        isFinished = this.#limits.size === 0;
      } finally {
        folder.close(isFinished);
      }
    } else await this.#checkEach(this.#settings);
    return true;
  }

  async #checkEach(settings: CheckSettings, search: typeof checkJob = settings.grow?.length ? growJob : checkJob) {
    for (const checks of groupBy(this.#selection.checks, ({ path }) => path).values()) {
      const run = new RunWarnings(checks);
      for (const check of checks) {
        if (this.#isInterrupted || (this.#checked.size > 0 && (await this.#watch.pause()))) {
          this.#checks.push(unchecked(check, "interrupted"));
          continue;
        }
        const watch = this.#part(check.name);
        const own = await (isJob(check)
          ? this.#checkJob(check, settings, search, run, watch)
          : this.#checkFamily(check, settings, search, run, watch));
        for (const item of own) this.#checks.push(item);
        this.#checked.set(check, own);
        this.#isInterrupted = conclusionOf(own).exit === exitCodes.interrupted;
      }
      const stale = this.#collect(checks[0]!, run.finish());
      this.#observer.fileWarnings?.(judgeWarnings([], stale, settings));
    }
  }

  async #checkJob(
    job: Job,
    settings: CheckSettings,
    search: typeof checkJob,
    run: RunWarnings,
    watch: CheckerSupervisor,
  ): Promise<readonly Checked[]> {
    try {
      const searched = await search(job, jobRequest(settings), watch);
      run.observe(searched);
      const result = await this.#lookBeyond(await this.#settle(searched, run, watch), watch);
      const own = checksOfResult(result, settings);
      if (settings.mutate && result.verdict.findings.length === 0) this.#holding.set(job, result.job);
      this.#observer.result(result, judgeWarnings(own, this.#collect(job, result.warnings), settings), true);
      return own;
    } catch (error) {
      if (error instanceof DisagreementError) return [this.#disagreement(error, job)];
      const limit = limitOf(error);
      if (limit === undefined) throw error;
      this.#stops.push(stoppedDiagnostic(limit));
      this.#limits.add(limit);
      this.#observer.errors?.([stoppedDiagnostic(limit)]);
      return [unchecked(job, limit)];
    }
  }

  /** Compares each member with the expected verdict. The summary has their warnings and omissions. */
  async #checkFamily(
    family: Family,
    settings: CheckSettings,
    search: typeof checkJob,
    run: RunWarnings,
    watch: CheckerSupervisor,
  ): Promise<readonly Checked[]> {
    const summary = new FamilySummary(family);
    const showsEach = settings.profile || settings.coverage !== undefined || settings.asRun === true;
    // A member that is listed on its own line must report the same result as when it is checked alone.
    const mayRetrace = !showsEach && !summary.listsEach;
    const own: Checked[] = [];
    let checked = 0;
    let worst: ExitCode = exitCodes.holds;
    try {
      for await (const member of checkMembers(family, memberRequest(settings), watch, mayRetrace, search)) {
        const { value: searched, diagnostics } = member;
        if (!searched) {
          watch.clear();
          this.#fail(diagnostics);
          break;
        }
        checked += 1;
        run.observe(searched);
        // Compiling each of many small members again would double the time of their family.
        const walks = summary.listsEach || checked === family.members.length || walksAreWorthCompiling(searched);
        const result = walks
          ? await this.#lookBeyond(searched, watch.part(searched.job.member.join(", ")), family)
          : searched;
        summary.add(result);
        this.#noteLimits(result);
        const checks = checksOfResult(result, settings);
        const worse = worstExitCode([worst, conclusionOf(checks).exit]);
        const isNotable = showsEach || worse !== worst;
        if (isNotable || result.verdict.findings.length > 0) watch.clear();
        this.#observer.result(result, judgeWarnings(checks, [], settings), isNotable);
        own.push(...checks.filter(({ verdict }) => verdict !== "not checked"));
        worst = worse;
        if (checked < family.members.length) continue;
        const whole = { ...result, warnings: summary.warnings, runs: [], unsought: [], unfinished: [] };
        const settled = await this.#settle(whole, run, watch);
        summary.warnings = settled.warnings;
        own.push(...checksAfterSearch(settled));
      }
      summary.end(watch.seconds, watch.limit);
    } catch (error) {
      watch.clear();
      if (error instanceof DisagreementError) own.push(this.#disagreement(error, family, family.members[checked]));
      else if (limitOf(error) === undefined) throw error;
      summary.end(watch.seconds, limitOf(error));
    } finally {
      watch.end();
    }
    if (summary.limit) this.#limits.add(summary.limit);
    own.push(...summary.checks());
    const warnings = this.#collect(family, summary.warnings);
    this.#observer.family?.(family, summary, judgeWarnings(own, warnings, settings));
    return own;
  }

  /** Walks beyond the bounds of a pass, unless the user has said which sizes to grow. */
  async #lookBeyond(result: JobResult, watch: CheckerSupervisor, family?: Family): Promise<JobResult> {
    if (this.#settings.grow) return result;
    const walked = await walkBeyondBounds(result, jobRequest(this.#settings), watch, family);
    this.#noteLimits(walked);
    return walked;
  }

  /** Decides which warnings of a result stand. */
  async #settle(result: JobResult, run: RunWarnings, watch: CheckerSupervisor): Promise<JobResult> {
    const warnings = this.#settings.resume ? result.warnings.map(asNoteIfReleased) : result.warnings;
    const settled = await run.settle({ ...result, warnings }, this.#settings, watch);
    this.#noteLimits(settled);
    return settled;
  }

  #noteLimits({ verdict, unfinished }: JobResult): void {
    for (const { limit } of [verdict, ...unfinished]) if (isResumable(limit)) this.#limits.add(limit);
  }

  /** Records that the audit of a configuration, or of a member of a family, has failed. */
  #disagreement(error: DisagreementError, check: Check, member: readonly string[] = []): Checked {
    const { name: suite, path: file, configuration } = check;
    const forMember = member.length === 0 ? "" : ` for ${member.join(", ")}`;
    this.#observer.disagreement(error, suite + forMember);
    const [reason = "", ...lines] = error.message.split("\n");
    const [rule, place, details] = ["engine-disagreement" as const, configuration.span, lines.join("\n")];
    this.#stops.push({ rule, span: place, message: reason, hint: details });
    const subject = { suite, file, name: `all properties${forMember}`, place, details: () => details };
    return { ...subject, verdict: "error", rule, reason, exit: exitCodes.internal };
  }

  /** Mutates each model whose selected configurations have passed. */
  async #mutate(): Promise<void> {
    const { warnings, mutate } = this.#runner;
    const modelOf = (check: Check): string => `${check.path} ${isJob(check) ? check.model.name : check.modelName}`;
    const omitted: UnmutatedCheck[] = [];
    const omit = (checks: readonly Check[], reason: string) =>
      omitted.push(...checks.map((check) => ({ check, reason })));
    let hasMutated = false;
    for (const checks of groupBy([...this.#checked.keys()], modelOf).values()) {
      const failed = checks.find((check) => !allHold(this.#checked.get(check)!));
      if (failed) {
        omit([failed], "the check must pass first");
        continue;
      }
      omit(
        checks.filter((check) => !isJob(check)),
        "it is a family; select a member with `--config` and `--set`",
      );
      const holding = checks
        .flatMap((check) => this.#holding.get(check) ?? [])
        // A weak property is left out if a warning already says so, but a note must not hide it.
        .map((job) => ({
          job,
          warnings: warningsOfCheck(warnings.all, job).filter((one) => severityOf(one) !== "note"),
        }));
      if (holding.length === 0) {
        omit(checks.filter(isJob), "it expects a violation; select a configuration that holds");
        continue;
      }
      const mutation = await mutate!(holding, this.#part(holding[0]!.job.model.name));
      const own = checksOfMutation(mutation);
      const added = this.#collect(mutation.job, warningsOfMutation(mutation));
      this.#checks.push(...own);
      const first = checks.find((check) => this.#holding.has(check))!;
      this.#checked.set(first, [...this.#checked.get(first)!, ...own]);
      hasMutated = true;
      await this.#observer.mutation?.(mutation, judgeWarnings(own, added, this.#settings));
      if (mutation.limit === "interrupted") break;
    }
    // A run that has mutated nothing must not pass.
    const verdict = !hasMutated && allHold(this.#checks) ? "undecided" : "not checked";
    for (const { check, reason } of omitted)
      this.#checks.push({ suite: check.name, file: check.path, name: "mutation", verdict, reason });
    if (omitted.length > 0) this.#observer.unmutated?.(omitted, verdict === "undecided");
  }
}

/** A stored search may need the text of a bundled model from an earlier release, which the user cannot edit. */
const asNoteIfReleased = (one: Diagnostic): Diagnostic =>
  one.span && isEarlierText(one.span.source) ? asNote(one) : one;

const unchecked = (
  { name, path, configuration }: Check,
  limit: "time" | "memory" | "interrupted" | "queue",
): Checked => ({
  suite: name,
  name: "all properties",
  file: path,
  place: configuration.span,
  ...(limit === "queue"
    ? { verdict: "undecided", reason: "the queue did not deliver its result" }
    : undecidedByStop({ limit })),
});
