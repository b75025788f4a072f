/**
 * Checks safety properties by searching for a state or step that violates one. The search uses the compiled engine or
 * the interpreter, and visits either all states or one per orbit.
 */

import { Cancelled } from "../../../base/support/index.ts";
import { coverageMarksOf, type DeadData, deadDataOf, type Sort, type StepClasses } from "../../../language/ir/index.ts";
import { type Finding, isTraced, minimizeQuickly, recordMarks, type Verdict } from "../../counterexample/index.ts";
import type { Failure, Label, Machine, State, Step } from "../../interpreter/index.ts";
import {
  type Attempt,
  type Outcome,
  type Resources,
  type SearchStatistics,
  savedAttempt,
  search,
} from "../../search/index.ts";
import type { AuditedSearch } from "../audit/audited-search.ts";
import { ReductionAbandoned } from "../dead-data/reduced-machine.ts";
import { DeadDataSample } from "../dead-data/sample.ts";
import { partialOrderDefaults } from "../plan/reduction-plan.ts";
import {
  fewStates,
  skippedForOrderDependence,
  skippedForPartialOrder,
  skippedForSmallModel,
} from "../plan/symmetry.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { memoryFor } from "../request/request.ts";
import { LimitReached, limitOf } from "../request/stopped.ts";
import type { AuditedRequest } from "./auditor.ts";
import { compileAndSearch } from "./compiled.ts";
import { cutsByBound, markedFullNetworks, withCutCounters } from "./cut-bounds.ts";
import { findingOf, reordered } from "./findings.ts";
import type { ImagedGraph } from "./graph.ts";
import { PartialOrderAttempt } from "./partial-order.ts";

interface SafetyResult {
  readonly verdict: Verdict;
  /** The state graph, if it was requested and could be recorded during the search. */
  readonly graph?: ImagedGraph;
}

/** Runs the safety search within the limits of `request`. Pass `classes` to record the state graph too. */
export async function checkSafety(
  machine: Machine,
  request: AuditedRequest,
  parent: CheckerSupervisor,
  classes?: StepClasses,
): Promise<SafetyResult> {
  const watch = parent.child();
  try {
    watch.enter("searching");
    const found = await runWithPartialOrder(machine, request, watch, classes);
    const { resources, marks, symmetry, graph } = found;
    const outcome = await auditedOutcome(found, request, watch);
    const { statistics } = outcome;
    const findings: Finding[] = [];
    for (const violation of outcome.kind === "violated" ? outcome.violations : []) {
      const finding = findingOf(violation, machine);
      // A reduced search takes independent steps first, so its trace has many that the violation does not need.
      const needsShrinking = found.partialOrder && isTraced(finding);
      const shrunk = needsShrinking ? await watch.bestOf(minimizeQuickly(finding, machine)) : finding;
      findings.push(await reordered(shrunk, machine, watch));
    }
    const interrupt = watch.limit === "interrupted" ? watch.limit : undefined;
    const limit = outcome.kind === "holds" ? undefined : (outcome.limit ?? interrupt);
    const verdict: Verdict = {
      findings,
      limit,
      ...(limit === "memory" && resources?.isAllocationRefused && { isAllocationRefused: true }),
      found: outcome.kind === "inconclusive" ? outcome.found : undefined,
      properties: outcome.properties,
      symmetry,
      ...(found.reduced && { reduced: found.reduced }),
      ...(found.partialOrder && { partialOrder: found.partialOrder }),
      ...(found.partialOrderUnused && { partialOrderUnused: found.partialOrderUnused }),
      ...(found.mayHaveShorterTrace && { mayHaveShorterTrace: true }),
      outOfMemoryAt: found.outOfMemoryAt,
      ...(outcome.kind === "holds" || request.keepsMarksAtLimit ? { marks } : {}),
      statistics: {
        states: statistics.states,
        transitions: statistics.transitions,
        depth: statistics.depth,
        ...(outcome.kind === "inconclusive" && statistics.queue > 0 && { queue: statistics.queue }),
        seconds: watch.seconds,
        cut: statistics.cut + statistics.constrained,
        cutBy: cutsByBound(machine.model, statistics),
        fullNetworks: findings.length === 0 ? markedFullNetworks(machine.model, marks) : undefined,
        collision: resources?.collision,
        bytesPerState: watch.environment.computer && resources?.bytesPerState,
        cpuSeconds: watch.environment.computer?.cpuSeconds(),
        peakMemory: watch.environment.computer?.peakMemory(),
      },
    };
    return graph ? { verdict, graph } : { verdict };
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    return { verdict: emptyVerdict(machine, limit, watch.seconds) };
  } finally {
    watch.end();
  }
}

/** Returns the outcome once its audit has passed. If a limit stops the audit, nothing counts as holding. */
async function auditedOutcome(
  { outcome, audited }: SearchResult,
  { auditor }: AuditedRequest,
  watch: CheckerSupervisor,
): Promise<SearchResult["outcome"]> {
  if (!audited || !auditor) return outcome;
  try {
    await auditor.auditSearch(audited, watch);
    return outcome;
  } catch (error) {
    if (!(error instanceof Cancelled)) throw error;
    const properties = outcome.properties.map((one) =>
      one.verdict === "holds" ? { ...one, verdict: "unknown" as const } : one,
    );
    const stopped = { properties, limit: error.limit };
    return outcome.kind === "holds" ? { ...outcome, ...stopped, kind: "inconclusive" } : { ...outcome, ...stopped };
  }
}

/** The verdict of a search that was stopped before it found any state. */
function emptyVerdict({ model }: Machine, limit: Verdict["limit"], seconds: number): Verdict {
  return {
    findings: [],
    limit,
    ...(limit === "memory" && { isAllocationRefused: true }),
    properties: model.properties.map(({ name }) => ({ name, verdict: "unknown" })),
    statistics: { states: 0, transitions: 0, depth: 0, seconds, cut: 0 },
  };
}

interface SearchResult
  extends Pick<Verdict, "symmetry" | "reduced" | "partialOrder" | "partialOrderUnused" | "mayHaveShorterTrace"> {
  readonly outcome: Outcome<State, Step, Label, Failure>;
  readonly resources?: Resources;
  readonly marks: Uint8Array;
  readonly audited?: AuditedSearch;
  readonly outOfMemoryAt?: number;
  readonly graph?: ImagedGraph;
}

/** The maximum number of states to visit when searching for a shorter trace. */
export const maxShorteningStates = 2_000_000;
/** A search that does not restart for symmetry anyway considers dead data only after this many states. */
const statesWorthRestart = 100_000;
const sampleBytes = 2 ** 26;

/** A request for the full search, during which partial-order reduction may be tried. */
type FullRequest = AuditedRequest & { readonly attempt?: PartialOrderAttempt };

async function runWithPartialOrder(
  machine: Machine,
  request: AuditedRequest,
  watch: CheckerSupervisor,
  classes: StepClasses | undefined,
): Promise<SearchResult> {
  const { partialOrder: plan } = request;
  const attempt = typeof plan === "object" ? new PartialOrderAttempt(machine, plan, request, watch) : undefined;
  const search = (own: CheckerSupervisor) => runFull(machine, { ...request, attempt }, own, classes);
  const full = await watch.attempt(search, { stopsIf: () => attempt?.isFinal === true });
  const reduced = "value" in full ? await attempt?.resultAfter(full.value.outcome) : attempt?.result;
  if (!reduced) {
    if ("stop" in full) throw new LimitReached(full.stop.limit);
    const { kind, statistics } = full.value.outcome;
    const unused = typeof plan === "string" ? { tried: false, reason: plan } : attempt?.unused;
    const isLarge = unused?.tried || statistics.states >= partialOrderDefaults.early.startsAt;
    return kind === "inconclusive" && isLarge ? { ...full.value, partialOrderUnused: unused } : full.value;
  }
  const { outcome, marks, searches } = reduced;
  const mayHaveShorterTrace = outcome.kind === "violated" && outcome.violations[0].kind !== "unreached";
  const symmetry = request.renaming && skippedForPartialOrder;
  return { outcome, marks, symmetry, partialOrder: { searches }, mayHaveShorterTrace };
}

/**
 * Runs the full search, with symmetry and dead-data removal as planned. A resumed search removes dead data, or samples
 * it, if its checkpoint did.
 */
async function runFull(
  machine: Machine,
  request: FullRequest,
  watch: CheckerSupervisor,
  classes: StepClasses | undefined,
): Promise<SearchResult> {
  const { storage, renaming, deadlock, removesDeadData, maxStates = Number.POSITIVE_INFINITY } = request;
  const resumed = storage && savedAttempt(storage);
  const decidesAt = renaming?.sorts.length && renaming.fewStates > 0 ? fewStates : statesWorthRestart;
  let firstMarks: Uint8Array | undefined;
  const runSampled = async (sampled: FullRequest, firstDecisionAt?: number) => {
    const sample = new DeadDataSample(deadlock, firstDecisionAt);
    const result = await runWithSymmetry(machine, sampled, watch, { sample });
    firstMarks = result.marks;
    const isStopped = result.outcome.kind !== "holds" && result.outcome.limit === "states";
    return { result, worthwhile: isStopped ? sample.worthwhile : undefined };
  };
  const inMemory = { ...request, storage: undefined, maxStates: decidesAt, workers: 1, maxMemory: sampleBytes };
  let deadData: DeadData | undefined;
  if (resumed ? resumed.stage === "dead-data" : removesDeadData === "always")
    deadData = watch.cancellable(() => deadDataOf(machine.model, deadlock));
  else if (resumed ? !resumed.isSampled : !removesDeadData || (maxStates <= decidesAt && !storage))
    return runWithSymmetry(machine, request, watch, { classes });
  else if (!storage) {
    const { result, worthwhile } = await runSampled(request, decidesAt);
    if (!worthwhile) return result;
    deadData = worthwhile;
  } else {
    // A checkpoint does not hold the first states, so a search on disk samples them in memory before it starts.
    if (!resumed) deadData = (await runSampled(inMemory, decidesAt)).worthwhile;
    if (!deadData) {
      const { result, worthwhile } = await runSampled(request);
      if (!worthwhile) return result;
      deadData = worthwhile;
    }
  }
  const found = deadData && (await runWithoutDeadData(machine, request, watch, deadData));
  if (!found) return runWithSymmetry(machine, request, watch, {});
  if (found.outcome.kind === "violated") return found;
  // Dead messages take up room too, so the first states of a search that keeps them may show further full networks.
  const { fullNetworks } = coverageMarksOf(machine.model);
  const unseen = [...deadData!.messages.keys()]
    .flatMap(({ network }) => fullNetworks.get(network) ?? [])
    .filter((mark) => found.marks[mark] === 0);
  if (unseen.length > 0 && !firstMarks && !watch.poll())
    await runSampled({
      ...inMemory,
      maxStates: Math.min(maxStates, decidesAt),
      attempt: undefined,
      meanwhile: undefined,
      auditor: undefined,
    });
  for (const mark of unseen) found.marks[mark] = firstMarks?.[mark] ?? 0;
  return found;
}

/** Returns undefined if only a search with the dead data can give the verdict. */
async function runWithoutDeadData(
  machine: Machine,
  request: FullRequest,
  watch: CheckerSupervisor,
  deadData: DeadData,
): Promise<SearchResult | undefined> {
  const { renaming, maxStates = maxShorteningStates } = request;
  const sorts = renaming?.sorts.length ? renaming.sorts : undefined;
  let found: SearchResult;
  try {
    found = await run(machine, request, watch, {
      sorts,
      deadData,
      stage: "dead-data",
    });
  } catch (error) {
    if (error instanceof ReductionAbandoned) return undefined;
    throw error;
  }
  if (found.mayHaveShorterTrace && !watch.poll()) {
    const limited = {
      ...request,
      storage: undefined,
      maxStates: Math.min(maxStates, maxShorteningStates),
    };
    try {
      const whole = await runWithSymmetry(machine, limited, watch, {});
      if (whole.outcome.kind === "violated" && whole.outcome.limit === undefined) return whole;
    } catch (error) {
      if (limitOf(error) === undefined) throw error;
    }
  }
  const reduced = {
    variables: deadData.processes.flatMap(({ kind, bits }) =>
      [...bits.keys()].map(({ name }) => `${kind.name}.${name}`),
    ),
    messages: [...deadData.messages.keys()].map(({ name }) => name),
  };
  return { ...found, reduced, symmetry: renaming && { ...renaming.use, exact: !found.resources?.approximate } };
}

/**
 * Runs the search with the planned symmetry reduction. Unless the user explicitly asked for symmetry, it first tries a
 * limited search without it, which is enough for small models. A resumed search skips the stages before that of
 * its checkpoint.
 */
async function runWithSymmetry(
  machine: Machine,
  request: FullRequest,
  watch: CheckerSupervisor,
  { classes, sample }: RunOptions,
): Promise<SearchResult> {
  const { renaming, maxStates = Number.POSITIVE_INFINITY } = request;
  if (!renaming || renaming.sorts.length === 0) {
    return { ...(await run(machine, request, watch, { classes, sample })), symmetry: renaming?.use };
  }
  const { sorts, use, fewStates } = renaming;
  const resumed = (request.storage && savedAttempt(request.storage)?.stage) ?? "unreduced";
  if (fewStates > 0 && resumed === "unreduced") {
    const first = await run(machine, { ...request, maxStates: Math.min(fewStates, maxStates) }, watch, {
      classes,
      sample,
    });
    const { outcome } = first;
    if (outcome.kind === "holds" || outcome.limit !== "states" || maxStates <= fewStates || sample?.worthwhile)
      return { ...first, symmetry: skippedForSmallModel };
  }
  const found =
    resumed === "fallback" ? undefined : await run(machine, request, watch, { sorts, sample, stage: "reduced" });
  if (!found || found.resources?.orderShows)
    return {
      ...(await run(machine, request, watch, { classes, stage: "fallback" })),
      symmetry: skippedForOrderDependence,
    };
  return { ...found, symmetry: { ...use, exact: !found.resources?.approximate } };
}

interface RunOptions {
  readonly sorts?: readonly Sort[];
  readonly classes?: StepClasses;
  readonly deadData?: DeadData;
  readonly sample?: DeadDataSample;
  readonly stage?: Attempt["stage"];
}

async function run(
  machine: Machine,
  request: FullRequest,
  watch: CheckerSupervisor,
  { stage = "unreduced", ...more }: RunOptions,
): Promise<SearchResult> {
  const { computer } = watch.environment;
  const options = {
    continueAfterViolation: request.continue,
    maxStates: request.maxStates,
    maxDepth: request.maxDepth,
    deadlock: request.deadlock,
    watch,
    async onPause(statistics: SearchStatistics) {
      if (request.engine === "compiled") await request.meanwhile?.(statistics);
      await request.attempt?.makeIfDue(statistics);
      return { ...statistics, canWalk: true, areRepresentatives: Boolean(more.sorts ?? more.deadData) };
    },
  };
  if (request.engine === "interpreter") {
    const { searchable, seen, end } = recordMarks(machine);
    try {
      const counting = withCutCounters(searchable, machine);
      return { outcome: await search<State, Step, Label, Failure>(counting, options), marks: seen };
    } finally {
      end();
    }
  }
  const compiled = {
    ...options,
    observeLevel: request.attempt?.observeLevel,
    beforeLevel(statistics: SearchStatistics) {
      const work = request.beforeLevel?.(statistics);
      return work && (() => request.attempt?.unlessDecided(statistics, work) ?? work());
    },
    maxTransitions: request.maxTransitions,
    exact: request.exact,
    isAudited: request.auditor !== undefined,
    seed: request.seed ?? 0,
    memoryBytes: memoryFor(request, watch.environment),
    workers: request.workers,
    // Each thread reserves gigabytes of address space, and V8 aborts the process if that fails.
    cores: computer?.addressSpaceLimit?.() === undefined ? computer?.cores : Math.min(2, computer.cores),
    spreadFrom: request.spreadFrom,
    startWorker: computer?.startWorker,
    disk: request.storage && { storage: request.storage, stage },
    ...more,
  };
  return compileAndSearch(machine, compiled);
}
