/**
 * Mutates a model that has passed its check. It tests the properties, tries each edit in the selected configurations, and
 * retries the survivors in other ones. Each round has its trials in advance, so the order in which they end has no effect.
 */
import { type Diagnostic, encloses } from "../../base/source/index.ts";
import { Cancelled, type StopReason } from "../../base/support/index.ts";
import {
  configurations,
  defaultConfiguration,
  expectsFailure,
  markAccepted,
  sizeParametersOf,
  unusedIgnoreWarnings,
} from "../../language/ir/index.ts";
import {
  type CheckerSupervisor,
  configurationsOfAll,
  type JobResult,
  neighboursOf,
  sizeSetting,
  sizesOf,
} from "../driver/index.ts";
import { type Edit, editKinds } from "./edits.ts";
import type { StepComparison } from "./new-steps.ts";
import type { Objection, Setup, Trial, TrialOutcome, TrialRunner } from "./trials.ts";
import { WeakProperties, type WeakProperty } from "./weak-properties.ts";

export interface Mutant {
  readonly edit: Edit;
  /** `survived`: all selected configurations pass. `invalid`: it does not compile. */
  readonly verdict: "noticed" | "survived" | "undecided" | "invalid";
  /** A survivor has this if a retry has noticed it. */
  readonly noticed?: { readonly setup: Setup; readonly objection: Objection };
  /** How the steps differ from the original's, and in which configuration. */
  readonly comparison?: StepComparison & { readonly config: string };
  /** The limit that left one of its searches undecided. */
  readonly limit?: string;
  readonly acceptance?: Diagnostic["acceptance"];
}

export interface Mutation {
  /** The first selected configuration that holds. */
  readonly job: JobResult["job"];
  readonly configs: readonly string[];
  readonly weak: readonly WeakProperty[];
  readonly undecidedProperties: readonly string[];
  /** By the kind of edit, then in source order. */
  readonly mutants: readonly Mutant[];
  /** The other configurations or larger sizes, with the outcome of the original model. Those that pass are used. */
  readonly retries: readonly { readonly setup: Setup; readonly outcome: TrialOutcome }[];
  /** Advice on each edit that survives, unless it only removes steps. */
  readonly survivors: readonly Diagnostic[];
  readonly staleComments: readonly Diagnostic[];
  readonly limit?: StopReason;
  readonly seconds: number;
  /** The part of `seconds` that the retries took. */
  readonly retrySeconds: number;
}

/** Runs all trials in any order, and passes on each outcome. Throws `Cancelled` at a limit. */
export type TrialScheduler = (
  trials: readonly Trial[],
  runHere: (trial: Trial) => Promise<TrialOutcome>,
  onOutcome: (at: number, outcome: TrialOutcome) => void,
) => Promise<void>;

const inOrder: TrialScheduler = async (trials, runHere, onOutcome) => {
  for (const [at, trial] of trials.entries()) onOutcome(at, await runHere(trial));
};

/** The limit for a search that is derived from one of `states` states. */
const stateLimit = (states: number): number => 4 * states + 100_000;

/** `warnings` are those that the run reports, including the accepted ones. */
type Passed = Pick<JobResult, "job" | "warnings">;

/** `passed` are the results of the selected configurations that hold. There is at least one. */
export const mutate = (
  passed: readonly Passed[],
  runner: TrialRunner,
  watch: CheckerSupervisor,
  schedule = inOrder,
): Promise<Mutation> => new Mutator(passed, runner, watch, schedule).run();

type Progress = { -readonly [Key in keyof Mutant]: Mutant[Key] } & { passes: number };

/** Of the effects in several configurations, the first in this list counts. */
const effects: readonly (StepComparison["effect"] | undefined)[] = [
  "new-step",
  "unknown",
  "same-counts",
  "fewer-steps",
  "unchanged",
  undefined,
];

class Mutator {
  readonly #passed: readonly Passed[];
  readonly #runner: TrialRunner;
  readonly #watch: CheckerSupervisor;
  readonly #schedule: TrialScheduler;
  readonly #mutants: readonly Progress[];
  /** Set once the original has been checked in the other setups. */
  #retries: Mutation["retries"] | undefined;
  #arePartsRetried = false;

  constructor(passed: readonly Passed[], runner: TrialRunner, watch: CheckerSupervisor, schedule: TrialScheduler) {
    this.#passed = passed;
    this.#runner = runner;
    this.#watch = watch;
    this.#schedule = schedule;
    this.#mutants = runner.edits.map((edit) => ({ edit, verdict: "undecided", passes: 0 }));
  }

  async run(): Promise<Mutation> {
    const watch = this.#watch;
    let properties: WeakProperties | undefined;
    let limit: StopReason | undefined;
    let retriesFrom: number | undefined;
    watch.enter("mutating");
    try {
      const weak = watch.cancellable(() => new WeakProperties(this.#runner, this.#passed.map(configOf)));
      properties = weak;
      const selected = this.#passed.map((one) => ({ config: configOf(one) }));
      const setups = this.#usable(await this.#checkOriginal(selected));
      for (const setup of setups) await this.#round(`parts of properties in ${setup.config}`, weak.trialsIn(setup));
      // The parts come before the edits, because only they can fail the run.
      const states = Math.max(0, ...setups.map(({ counts }) => counts!.states));
      const { maxStates = stateLimit(states) } = this.#runner.options;
      await this.#retryParts(weak, maxStates);
      for (const setup of setups) await this.#tryEdits(setup);
      retriesFrom = watch.seconds;
      await this.#retry(this.#usable(await this.#checkOthers(maxStates)));
    } catch (error) {
      if (!(error instanceof Cancelled)) throw error;
      limit = error.limit;
    } finally {
      watch.clear();
    }
    const { seconds } = watch;
    return { ...this.#findings(properties, limit), limit, seconds, retrySeconds: seconds - (retriesFrom ?? seconds) };
  }

  async #round(title: string, work: readonly (readonly [Trial, (outcome: TrialOutcome) => void])[]): Promise<void> {
    let done = 0;
    const position = (): string => `${done} of ${work.length} ${title}`;
    const runHere = async (trial: Trial): Promise<TrialOutcome> => {
      this.#watch.show(position());
      await this.#watch.pauseOrThrow();
      return this.#runner.run(trial, this.#watch.part(position()));
    };
    await this.#schedule(
      work.map(([trial]) => trial),
      runHere,
      (at, outcome) => {
        done++;
        work[at]![1](outcome);
      },
    );
  }

  async #checkOriginal(setups: readonly Setup[]): Promise<Mutation["retries"]> {
    const checked: Mutation["retries"][number][] = [];
    await this.#round(
      "configurations",
      setups.map((setup, at) => [{ setup }, (outcome) => (checked[at] = { setup, outcome })]),
    );
    return checked;
  }

  /** The setups in which the original passes, with limits for its mutants. The smallest come first. */
  #usable(checked: Mutation["retries"]): readonly Setup[] {
    const setups = checked.flatMap(({ outcome }) => (outcome.kind === "passes" ? outcome.setup : []));
    // Partial-order reduction leaves `reduce` open. It starts only after a long full search, which its counts do not show.
    const limitOf = ({ counts, reduce }: Setup) =>
      this.#runner.options.maxStates ?? (reduce && stateLimit(counts!.states));
    return setups
      .map((setup) => ({ ...setup, maxStates: limitOf(setup) }))
      .sort((a, b) => a.counts!.states - b.counts!.states);
  }

  #tryEdits(setup: Setup): Promise<void> {
    const record = (mutant: Progress, outcome: TrialOutcome): void => {
      if (outcome.kind === "invalid") mutant.verdict = "invalid";
      else if (outcome.kind === "undecided") mutant.limit = outcome.limit;
      else if (outcome.kind === "fails") {
        mutant.verdict = "noticed";
        mutant.noticed = { setup, objection: outcome.objection };
      } else {
        const { comparison } = outcome;
        if (comparison && effects.indexOf(comparison.effect) < effects.indexOf(mutant.comparison?.effect))
          mutant.comparison = { ...comparison, config: setup.config };
        if (++mutant.passes === this.#passed.length) mutant.verdict = "survived";
      }
    };
    const needsSteps = ({ edit, comparison }: Mutant): boolean =>
      edit.kind !== "fairness" && comparison?.effect !== "new-step";
    return this.#round(
      `edits in ${setup.config}`,
      this.#mutants
        .filter(({ verdict }) => verdict === "undecided")
        .map((mutant) => [
          { setup, edit: this.#mutants.indexOf(mutant), compares: needsSteps(mutant) },
          (outcome) => record(mutant, outcome),
        ]),
    );
  }

  async #checkOthers(maxStates: number): Promise<Mutation["retries"]> {
    this.#retries ??= await this.#checkOriginal(this.#otherSetups().map((setup) => ({ ...setup, maxStates })));
    return this.#retries;
  }

  /** A part may be meant for another configuration, or for a feature that is switched off. A larger size is no excuse. */
  async #retryParts(weak: WeakProperties, maxStates: number): Promise<void> {
    const hasWork = (setup: Setup): boolean => weak.retriesIn(setup).length > 0;
    const retryIn = async (checked: Mutation["retries"]): Promise<void> => {
      const large = checked.flatMap(({ setup, outcome }) => (outcome.kind === "undecided" ? setup : []));
      for (const setup of [...this.#usable(checked), ...large])
        await this.#round(`parts of properties with ${setup.set ?? setup.config}`, weak.retriesIn(setup));
    };
    if (this.#otherSetups().some((setup) => !setup.set && hasWork(setup)))
      await retryIn(await this.#checkOthers(maxStates));
    for (const setup of switchedSetups(this.#passed[0]!))
      if (hasWork(setup)) await retryIn(await this.#checkOriginal([{ ...setup, maxStates }]));
    this.#arePartsRetried = true;
  }

  async #retry(setups: readonly Setup[]): Promise<void> {
    for (const setup of setups) {
      const record = (mutant: Progress, outcome: TrialOutcome): void => {
        if (outcome.kind === "undecided") mutant.limit = outcome.limit;
        // After a parameter is raised automatically, a model error usually means that a fixed capacity is too small.
        if (outcome.kind === "fails" && !(setup.set && outcome.objection.kind === "error"))
          mutant.noticed = { setup, objection: outcome.objection };
      };
      await this.#round(
        `survivors with ${setup.set ?? setup.config}`,
        this.#mutants
          .filter(({ verdict, noticed }) => verdict === "survived" && !noticed)
          .map((mutant) => [{ setup, edit: this.#mutants.indexOf(mutant) }, (outcome) => record(mutant, outcome)]),
      );
    }
  }

  /** The other configurations that should hold. A model with only one gets each of its sizes raised by one instead. */
  #otherSetups(): readonly Setup[] {
    const selected = this.#passed.map(configOf);
    const others = configurationsOfAll(this.#runner.unit).filter(
      (one) => !one.family && !expectsFailure(one) && !selected.includes(one.name),
    );
    if (others.length > 0 || this.#passed.length > 1) return others.map(({ name }) => ({ config: name }));
    const { model, configuration } = this.#passed[0]!.job;
    const names = sizeParametersOf(model);
    const sizes = sizesOf(model).filter(({ name }) => names.has(name));
    return neighboursOf(sizes).map((size) => ({ config: configuration.name, set: sizeSetting(size) }));
  }

  #findings(
    properties: WeakProperties | undefined,
    limit: StopReason | undefined,
  ): Omit<Mutation, "seconds" | "retrySeconds"> {
    const { unit, subject } = this.#runner;
    const { ignoreComments, units } = subject.program;
    const { job } = this.#passed[0]!;
    const found = properties?.found(
      new Map(this.#passed.map((one) => [configOf(one), one.warnings])),
      this.#arePartsRetried,
    );
    const weak = markAccepted(found?.weak ?? [], ignoreComments);
    // An accepted part fails nothing, whether it is weak or not.
    const undecided = markAccepted(found?.undecided ?? [], ignoreComments);
    const undecidedProperties = found
      ? [...new Set(undecided.flatMap(({ property, acceptance }) => (acceptance ? [] : property)))]
      : [...job.model.properties, ...job.model.behaviours.properties].map(({ name }) => name);
    const asWarning = ({ edit }: Mutant): Diagnostic => ({
      rule: "surviving-edit",
      span: edit.span,
      message: edit.text,
    });
    const mutants = this.#mutants.map(({ edit, verdict, noticed, ...rest }): Mutant => {
      if (verdict === "undecided") return { edit, verdict, limit: rest.limit ?? limit ?? "memory" };
      if (verdict !== "survived") return { edit, verdict, noticed };
      const { acceptance } = markAccepted([asWarning({ edit, verdict })], ignoreComments)[0]!;
      return {
        edit,
        verdict,
        noticed,
        comparison: rest.comparison,
        limit: noticed ? undefined : rest.limit,
        acceptance,
      };
    });
    // Any other selection may notice more than the plain check, for which a comment is still needed. A variant may need it too.
    const isPlain =
      this.#passed.length === 1 &&
      job.isAsWritten &&
      !job.isNarrowedByUser &&
      job.configuration.name === defaultConfiguration(configurations(unit)).name &&
      units.filter(({ kind }) => kind === "model").length === 1;
    const staleComments = unusedIgnoreWarnings(
      ignoreComments.filter(({ scope }) => isPlain && encloses(unit.span, { ...scope[0]!, end: scope[0]!.start })),
      [
        ...weak,
        ...undecided,
        ...mutants.filter(({ verdict }) => verdict === "survived" || verdict === "undecided").map(asWarning),
      ],
      (rule) => rule === "surviving-edit" || (rule === "weak-property" && undecidedProperties.length === 0),
    );
    mutants.sort((a, b) => editKinds.indexOf(a.edit.kind) - editKinds.indexOf(b.edit.kind));
    return {
      job,
      configs: this.#passed.map(configOf),
      weak,
      undecidedProperties,
      mutants,
      retries: this.#retries?.filter(({ outcome }) => outcome.kind !== "invalid") ?? [],
      survivors: mutants
        .filter(({ verdict, comparison }) => verdict === "survived" && comparison?.effect !== "fewer-steps")
        .map((one) => ({ ...asWarning(one), acceptance: one.acceptance })),
      staleComments,
    };
  }
}

const configOf = ({ job }: Passed): string => job.configuration.name;

const switchedValues: ReadonlyMap<string, string> = new Map([
  ["False", "True"],
  ["True", "False"],
  ["0", "1"],
]);

/** The configuration with one Boolean parameter negated, or one parameter raised from zero. */
const switchedSetups = ({ job }: Passed): readonly Setup[] =>
  job.model.parameters
    .filter(({ shown }) => switchedValues.has(shown))
    .map(({ name, shown }) => ({ config: job.configuration.name, set: `${name}=${switchedValues.get(shown)}` }));
