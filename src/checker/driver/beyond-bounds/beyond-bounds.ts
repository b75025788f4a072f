/**
 * After a pass, takes guided walks with the sizes that cut the search raised by one. A bound only limits the search, so
 * a violation beyond it replaces the pass. A capacity with `overflow drop` or `block` may be part of the design, and so
 * may a parameter that a guard reads too. A violation that needs those is a warning.
 */
import type { Diagnostic, Span } from "../../../base/source/index.ts";
import { defaultSampleAbove, type Model, markAccepted } from "../../../language/ir/index.ts";
import { exceedsOnlyObjects, explainFinding, isTraced, runLines, verdictKind } from "../../counterexample/index.ts";
import { hasWebAssembly } from "../../engine/index.ts";
import { createMachine } from "../../interpreter/index.ts";
import type { GrowthTrial } from "../job/growth.ts";
import { failsBesideSearch, type JobResult } from "../job/job-result.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { defaultRequest, type JobRequest } from "../request/request.ts";
import { LimitReached, limitOf } from "../request/stopped.ts";
import { checkExpectation } from "../selection/expectation.ts";
import { type Size, sizeSetting, sizesOf } from "../selection/neighbours.ts";
import type { Family } from "../selection/selection.ts";
import { guidedDefaults, type SimulatedModel, simulateModel } from "../walks/simulate.ts";
import { capacityOf, enlargedNetworks, RaisedJobs, withOwnCapacity } from "./cut-sizes.ts";
import { sizeExpectedToViolate } from "./expected-elsewhere.ts";
import { changedRuleOf, retraced, runWithinBounds, type SizedFinding, withNeededSizes } from "./needed-sizes.ts";
import { goalOf, goalsOf, withGoals } from "./walk-goals.ts";

/**
 * The work of the walks is a multiple of the search's transitions, so they are the same on every machine. The least work
 * of a round takes about as long as compiling a model. If capacities have a round of their own, it gets the second share.
 */
const budget = { perTransition: 1.4, minWork: 100_000, shares: [0.8, 0.2] };
/** A long search takes less time for each transition, so those after the first `transitions` earn less. */
const longSearch = { transitions: 2_000_000, perTransition: 0.4 };
/** A larger bound makes runs longer, and a walk is no shortest path. Beyond `max` steps, a trace is slow to replay. */
const depths = { perLevelOfSearch: 3, max: 10_000 };
/** Less work does not repay the start of threads. */
const workWorthThreads = 5_000_000;

/**
 * A bug may show as a model error, such as a missing index, before it violates a property. So the walks try this many
 * seeds before they skip a size, unless the error says that a type or a network is too small.
 */
const seedsAfterErrors = 4;
const rulesOfSize: readonly string[] = ["range", "capacity", "overflow"];

function workEarnedBy({ verdict }: JobResult): number {
  const { transitions } = verdict.statistics;
  const first = Math.min(transitions, longSearch.transitions);
  return budget.perTransition * first + longSearch.perTransition * (transitions - first);
}

/** Whether the search took long enough to pay for compiling its model again. */
export const walksAreWorthCompiling = (result: JobResult): boolean => workEarnedBy(result) >= budget.minWork;

/**
 * Returns the result of a violation beyond the bounds, which has `growth`, or else `result` with what the walks add.
 * `family` is that of the result's job.
 */
export async function walkBeyondBounds(
  result: JobResult,
  request: JobRequest,
  watch: CheckerSupervisor,
  family?: Family,
): Promise<JobResult> {
  const { verdict, expectation, unfinished } = result;
  const hasPassed =
    verdictKind(verdict) === "holds" &&
    (expectation?.met ?? true) === true &&
    unfinished.length === 0 &&
    !failsBesideSearch(result);
  // Guided walks are always compiled, so that both engines give the same verdict.
  if (!hasPassed || verdict.fallback || !hasWebAssembly()) return result;
  const walks = new WalksBeyondBounds(result, request, watch);
  try {
    return await walks.run(family ? coveredByMembers(result, family) : []);
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    return { ...walks.pass, unfinished: [{ task: "walks beyond the bounds", limit }] };
  } finally {
    watch.clear();
  }
}

/** The parameters whose next value gives another member of the family, which has a search of its own. */
function coveredByMembers({ job: { member, model } }: JobResult, { members }: Family): readonly string[] {
  const all = new Set(members.map(String));
  return sizesOf(model).flatMap(({ name, value }) => {
    const at = member.indexOf(sizeSetting({ name, value }));
    return at >= 0 && all.has(String(member.with(at, sizeSetting({ name, value: value + 1 })))) ? name : [];
  });
}

interface Round {
  readonly sizes: readonly Size[];
  /** See `goalsOf`. */
  readonly goals: readonly string[];
  /** Its part of the work. */
  readonly share: number;
  readonly seed: number;
}

class WalksBeyondBounds {
  /** The result of the search, with the warnings so far. */
  pass: JobResult;
  readonly #request: JobRequest;
  readonly #watch: CheckerSupervisor;
  readonly #jobs: RaisedJobs;
  readonly #startedAt: number;
  /** See `roundsBeyond`. */
  #planned: readonly (readonly Size[])[] = [];

  constructor(pass: JobResult, request: JobRequest, watch: CheckerSupervisor) {
    this.pass = pass;
    this.#request = request;
    this.#watch = watch;
    this.#jobs = new RaisedJobs(pass.job, watch);
    this.#startedAt = watch.seconds;
  }

  /** A round with a finding that does not fail the check is replaced by rounds that avoid it. */
  async run(kept: readonly string[]): Promise<JobResult> {
    const goals = goalsOf(this.pass.job.model);
    this.#planned = goals.length > 0 ? this.#jobs.roundsBeyond(this.pass.verdict.statistics, kept) : [];
    const shares = this.#planned.length > 1 ? budget.shares : [1];
    const open = this.#planned.map((sizes, at): Round => ({ sizes, goals, share: shares[at]!, seed: 1 }));
    const passed: Round[] = [];
    let walks = 0;
    for (let round = open.shift(); round; round = open.shift()) {
      if (round.goals.length === 0 || this.#jobs.raisedOf(round.sizes).length === 0) continue;
      const walked = await this.#walk(round, this.#jobs.at(round.sizes)!.model);
      if (walked.verdict.findings.length === 0) {
        passed.push(round);
        walks += walked.simulation.walks;
        continue;
      }
      const next = await this.#judge(round, walked);
      if ("job" in next) return next;
      open.unshift(...next);
    }
    if (passed.length === 0) return this.pass;
    const raised = this.#jobs.raisedOf(passed.flatMap(({ sizes }) => sizes));
    const hasPassed = (goal: string, size: Size): boolean =>
      passed.some((one) => one.goals.includes(goal) && one.sizes.map(sizeSetting).includes(sizeSetting(size)));
    const except = goals.filter((goal) => !raised.every((size) => hasPassed(goal, size)));
    return { ...this.pass, beyondBounds: { raised, walks, except } };
  }

  /** Throws if a limit stops the walks, since a pass would then depend on the machine. */
  async #walk({ goals, share, seed }: Round, model: Model): Promise<SimulatedModel> {
    const maxWork = Math.max(budget.minWork, share * workEarnedBy(this.pass));
    const depth = depths.perLevelOfSearch * this.pass.verdict.statistics.depth;
    const { maxMemory, workers } = this.#request;
    const machine = this.#watch.cancellable(() => createMachine(withGoals(model, goals)));
    const request = {
      ...defaultRequest,
      guided: true,
      maxWork,
      seed,
      depth: Math.min(depths.max, Math.max(guidedDefaults.depth, depth)),
      sampleAbove: defaultSampleAbove,
      // A model whose bounds end every run has never had to say with `terminal` where it may stop.
      deadlock: false,
      countsStates: false,
      maxMemory,
      workers: maxWork < workWorthThreads ? 1 : workers,
    };
    const walked = await simulateModel(machine, request, this.#watch);
    const { findings, limit } = walked.verdict;
    if (findings.length === 0 && (limit === "time" || limit === "memory" || limit === "interrupted"))
      throw new LimitReached(limit);
    return walked;
  }

  /** Returns the result of a violation that fails the check, or else the rounds with which to go on. */
  async #judge(round: Round, walked: SimulatedModel): Promise<JobResult | readonly Round[]> {
    const [{ job }, jobs] = [this.pass, this.#jobs];
    const work = <Result>(task: () => Result): Result => this.#watch.cancellable(task);
    const found = { sizes: round.sizes, finding: walked.verdict.findings[0]!, machine: walked.machine };
    const error = found.finding.kind === "error" && found.finding.failure.kind === "error" && found.finding.failure;
    if (error && !rulesOfSize.includes(error.rule) && round.seed < seedsAfterErrors)
      return [{ ...round, seed: round.seed + 1 }];
    const needed = work(() => withNeededSizes(found, job.model, jobs));
    const { finding, network } = needed;
    const [goal, raised] = [goalOf(found.finding, found.machine), jobs.raisedOf(needed.sizes)];
    const alone: Round = { ...round, goals: goal === undefined ? round.goals : [goal], share: round.share / 2 };
    const others: Round = { ...round, goals: round.goals.filter((one) => one !== goal) };
    /** The other goals keep all sizes, and this one keeps the other sizes. */
    const without = ({ name }: Size = raised.at(-1) ?? jobs.raisedOf(round.sizes).at(-1)!): readonly Round[] => {
      const sizes = jobs.acceptedOf(round.sizes.filter((one) => one.name !== name));
      return goal === undefined ? [{ ...round, sizes }] : [others, { ...alone, sizes }];
    };
    if (error || work(() => exceedsOnlyObjects(found.finding, found.machine))) return without();
    const ownRun = network ? undefined : work(() => runWithinBounds(finding, job.model));
    if (ownRun === "same states") return without();
    const expected = work(() => sizeExpectedToViolate(goal!, raised, jobs.raisedOf(this.#planned.flat()), job, jobs));
    if (expected) return without(expected);
    if (network) {
      this.#warn(needed, network.span, "the capacity is part of the design");
      // A violation is now known to be near, so it is worth looking again for one at the model's own capacity.
      const hasOthers = enlargedNetworks(job.model, found.machine.model).length > 1;
      const sizes = hasOthers ? jobs.acceptedOf(withOwnCapacity(round.sizes, network)) : this.#planned.at(-2);
      return sizes ? [others, { ...alone, sizes, share: 1, seed: round.seed + 1 }] : [others];
    }
    // With `capacity Max`, the model says that the capacity grows with the bound, and the trace may need it not to.
    const held = job.model.networks.find((one) => needed.sizes.map(sizeSetting).includes(sizeSetting(capacityOf(one))));
    const asWritten = held ? work(() => retraced(finding, raised, jobs)) : needed;
    if (!asWritten) {
      this.#warn(needed, held!.span, "the capacity must grow with the bound");
      return without();
    }
    const rule = work(() => changedRuleOf(needed, job, jobs));
    if (!rule && !ownRun) return this.#violation(asWritten, walked);
    // Another trace may violate the same goal under the old rules.
    const again = rule?.withOwnRules && (await this.#walk(alone, rule.withOwnRules));
    const [other] = again?.verdict.findings ?? [];
    if (
      other?.kind === finding.kind &&
      goalOf(other, again!.machine) === goal &&
      !work(() => runWithinBounds(other, job.model))
    )
      return this.#violation(work(() => retraced(other, needed.sizes, jobs)) ?? asWritten, walked);
    const size = rule?.size ?? raised.at(-1)!;
    const span = job.model.parameters.find(({ name }) => name === size.name)?.span ?? job.configuration.span;
    this.#warn(needed, span, `\`${size.name}\`, which a guard or a statement reads, is part of the design`);
    return without(size);
  }

  #warn({ sizes, finding, machine }: SizedFinding, span: Span, excuse: string): void {
    const { job, warnings } = this.pass;
    const settings = sizes.map(sizeSetting);
    const failure = finding.kind === "violated" ? `${finding.property.name} is violated` : "an assertion fails";
    const gist = `${failure} with ${settings.join(", ")}`;
    const steps = isTraced(finding) ? runLines(finding.trace, machine, Number.POSITIVE_INFINITY) : [];
    const warning: Diagnostic = {
      rule: "size-dependent",
      span,
      message: gist,
      gist,
      found: ["this counterexample:", ...steps, explainFinding(finding, machine).title].join("\n"),
      isFoundList: true,
      hint: `unless ${excuse}, this is a bug; to see it in full, check with \`${settings.map((one) => `--set ${one}`).join(" ")}\``,
    };
    // A later round may meet it again.
    if (warnings.some(({ message }) => message === gist)) return;
    const [marked] = markAccepted([warning], job.program().ignoreComments);
    const shown = marked!.acceptance
      ? undefined
      : { sizes, finding, job: { ...this.#jobs.at(sizes)!, member: job.member } };
    this.pass = { ...this.pass, warnings: [...warnings, marked!], warnedOf: this.pass.warnedOf ?? shown };
  }

  #violation({ sizes, finding, machine }: SizedFinding, walked: SimulatedModel): JobResult {
    const { job: own, verdict: passed, expectation, cannotFail: _, warnedOf: __, vacuous: ___, ...rest } = this.pass;
    const { member, skippedRuns, otherConfigurations } = own;
    const job = { ...this.#jobs.at(sizes)!, member, skippedRuns, otherConfigurations };
    // The counts are those of the search. Its bounds have other values now.
    const { cutBy, fullNetworks, ...counts } = passed.statistics;
    const { symmetry, reduced, partialOrder } = passed;
    const verdict = {
      ...walked.verdict,
      ...{ symmetry, reduced, partialOrder, statistics: { ...counts, cut: 0 } },
      findings: [finding],
      mayHaveShorterTrace: true,
      isBeyondBounds: true,
    };
    const trials: readonly GrowthTrial[] = [
      { method: "search", raised: [], outcome: "passed", job: own, states: passed.statistics.states, walks: 0 },
      { method: "walks", raised: sizes, outcome: "violated", job, states: 0, walks: walked.simulation.walks },
    ];
    const ownSizes = [...sizesOf(own.model), ...own.model.networks.map(capacityOf)];
    const growth = {
      sizes: ownSizes.filter(({ name }) => sizes.some((one) => one.name === name)),
      trials,
      seconds: this.#watch.seconds - this.#startedAt,
    };
    const holds = { kind: "holds", span: own.configuration.span } as const;
    // A warning that the violation needs a larger capacity would now mislead.
    const warnings = rest.warnings.filter(({ rule }) => rule !== "size-dependent");
    return {
      ...rest,
      job,
      machine,
      verdict,
      warnings,
      growth,
      mismatch: undefined,
      ruledOut: undefined,
      expectation: expectation && checkExpectation([holds], verdict),
    };
  }
}
