/**
 * After a pass, takes guided walks with the sizes that cut the search raised by one. A bound only limits the search, so
 * a violation beyond it replaces the pass. A capacity with `overflow drop` or `block` may be part of the design, and so
 * may a parameter that a guard reads too. A violation that needs those is a warning, and the walks go on without them.
 */
import type { Diagnostic, Span } from "../../base/source/index.ts";
import { allCodeIn, defaultSampleAbove, type Model, markAccepted } from "../../language/ir/index.ts";
import { explainFinding, isTraced, runLines, verdictKind } from "../counterexample/index.ts";
import { hasWebAssembly } from "../engine/index.ts";
import { createMachine } from "../interpreter/index.ts";
import { capacityOf, parametersThatCut, RaisedJobs } from "./cut-sizes.ts";
import type { CheckerSupervisor } from "./environment.ts";
import { checkExpectation } from "./expectation.ts";
import { isExpectedElsewhere } from "./expected-elsewhere.ts";
import type { GrowthTrial } from "./growth.ts";
import type { JobResult } from "./job-result.ts";
import {
  changedRuleOf,
  type SizedFinding,
  staysWithinBounds,
  withNeededSizes,
  withOwnCapacity,
} from "./needed-sizes.ts";
import { type Size, sizeSetting, sizesOf } from "./neighbours.ts";
import { isClaim } from "./raised-job.ts";
import { defaultRequest, type JobRequest } from "./request.ts";
import type { Family } from "./selection.ts";
import { type SimulatedModel, simulateModel } from "./simulate.ts";
import { LimitReached, limitOf } from "./stopped.ts";

/**
 * The work of the walks is a multiple of the search's transitions, so they are the same on every machine. The least work
 * takes about as long as compiling a model.
 */
const budget = { perTransition: 1.8, minWork: 100_000 };
/** Less work does not repay the start of threads. */
const workWorthThreads = 5_000_000;

/**
 * A bug may show as a model error, such as a missing index, before it violates a property. So the walks try this many
 * seeds before they skip a size, unless the error says that a type or a network is too small.
 */
const seedsAfterErrors = 4;
const rulesOfSize: readonly string[] = ["range", "capacity", "overflow"];

const workEarnedBy = ({ verdict }: JobResult): number => budget.perTransition * verdict.statistics.transitions;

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
  const { verdict, expectation, mismatch, runs, unfinished } = result;
  const hasPassed =
    verdictKind(verdict) === "holds" &&
    (expectation?.met ?? true) === true &&
    !mismatch &&
    unfinished.length === 0 &&
    !runs.some(({ failure }) => failure);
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

class WalksBeyondBounds {
  /** The result of the search, with the warnings so far. */
  pass: JobResult;
  readonly #request: JobRequest;
  readonly #watch: CheckerSupervisor;
  readonly #jobs: RaisedJobs;
  readonly #startedAt: number;
  /** The properties whose violation the file expects at a larger size. */
  readonly #expected = new Set<string>();
  #seed = 1;

  constructor(pass: JobResult, request: JobRequest, watch: CheckerSupervisor) {
    this.pass = pass;
    this.#request = request;
    this.#watch = watch;
    this.#jobs = new RaisedJobs(pass.job, watch);
    this.#startedAt = watch.seconds;
  }

  /** Each finding that does not fail the check rules out a size or a property, and the walks start again. */
  async run(kept: readonly string[]): Promise<JobResult> {
    let sizes = this.#hasGoal ? this.#jobs.sizesBeyond(this.pass.verdict.statistics, kept) : [];
    while (this.#hasGoal && this.#raisedOf(sizes).length > 0) {
      const walked = await this.#walk(this.#jobs.at(sizes)!.model);
      const { machine, verdict, simulation } = walked;
      const [finding] = verdict.findings;
      if (!finding) return { ...this.pass, beyondBounds: { raised: this.#raisedOf(sizes), walks: simulation.walks } };
      const error = finding.kind === "error" && finding.failure.kind === "error" ? finding.failure : undefined;
      if (error && !rulesOfSize.includes(error.rule) && this.#seed < seedsAfterErrors) {
        this.#seed += 1;
        continue;
      }
      const next = this.#watch.cancellable(() => this.#judge({ sizes, finding, machine }, walked));
      if ("job" in next) return next;
      sizes = next;
    }
    return this.pass;
  }

  get #hasGoal(): boolean {
    const { model } = this.pass.job;
    return this.#propertiesOf(model).length > 0 || allCodeIn(model.actions).some(({ kind }) => kind === "assert");
  }

  /** What a finite trace can violate. */
  #propertiesOf({ properties }: Model): Model["properties"] {
    return properties.filter((one) => !isClaim(one) && !this.#expected.has(one.name));
  }

  /** Leaves out the settings that keep a network at its own capacity, and the parameters that those make idle. */
  #raisedOf(sizes: readonly Size[]): readonly Size[] {
    const { model } = this.pass.job;
    const held = model.networks.filter((one) => sizes.map(sizeSetting).includes(sizeSetting(capacityOf(one))));
    const { fullNetworks = [], ...statistics } = this.pass.verdict.statistics;
    const others = fullNetworks.filter(({ network }) => !held.some(({ id }) => id + 1 === network));
    const idle = new Set([
      ...held.map((one) => capacityOf(one).name),
      ...fullNetworks.flatMap((one) => one.parameters),
    ]);
    for (const name of parametersThatCut(model, { ...statistics, fullNetworks: others })) idle.delete(name);
    return sizes.filter(({ name }) => !idle.has(name));
  }

  /** Throws if a limit stops the walks, since a pass would then depend on the machine. */
  async #walk(model: Model): Promise<SimulatedModel> {
    const maxWork = Math.max(budget.minWork, workEarnedBy(this.pass));
    const { maxMemory, workers } = this.#request;
    const behaviours = { ...model.behaviours, properties: [] };
    const machine = this.#watch.cancellable(() =>
      createMachine({ ...model, properties: this.#propertiesOf(model), behaviours }),
    );
    const request = {
      ...defaultRequest,
      guided: true,
      maxWork,
      seed: this.#seed,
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

  /** Returns the result of a violation that fails the check, or else the sizes with which to go on. */
  #judge(found: SizedFinding, walked: SimulatedModel): JobResult | readonly Size[] {
    const { job } = this.pass;
    const needed = withNeededSizes(found, job.model, this.#jobs);
    const { finding, network } = needed;
    const raised = this.#raisedOf(needed.sizes);
    const without = (size: Size | undefined = this.#raisedOf(found.sizes).at(-1)): readonly Size[] =>
      this.#jobs.acceptedOf(found.sizes.filter((one) => one !== size));
    if (finding.kind === "error" && finding.failure.kind !== "assertion") return without(raised.at(-1));
    if (!network && staysWithinBounds(finding, job.model)) return without(raised.at(-1));
    if (finding.kind === "violated" && isExpectedElsewhere(job, finding.property.name, raised)) {
      this.#expected.add(finding.property.name);
      return found.sizes;
    }
    if (network) {
      this.#warn(needed, network.span, "the capacity");
      return this.#jobs.acceptedOf(withOwnCapacity(found.sizes, network));
    }
    const rule = changedRuleOf(needed, job, this.#jobs);
    if (!rule) return this.#violation(needed, walked);
    const parameter = job.model.parameters.find(({ name }) => name === rule.name);
    this.#warn(
      needed,
      parameter?.span ?? job.configuration.span,
      `\`${rule.name}\`, which a guard or a statement reads,`,
    );
    return without(rule);
  }

  #warn({ sizes, finding, machine }: SizedFinding, span: Span, size: string): void {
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
      hint: `unless ${size} is part of the design, this is a bug; to see it in full, check with \`${settings.map((one) => `--set ${one}`).join(" ")}\``,
    };
    this.pass = { ...this.pass, warnings: [...warnings, ...markAccepted([warning], job.program().ignoreComments)] };
  }

  #violation({ sizes, finding, machine }: SizedFinding, walked: SimulatedModel): JobResult {
    const { job: own, verdict: passed, expectation, cannotFail: _, ...rest } = this.pass;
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
      expectation: expectation && checkExpectation([holds], verdict),
    };
  }
}
