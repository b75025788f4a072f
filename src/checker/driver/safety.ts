/**
 * Checks safety properties by searching for a state or step that violates one. The search uses the compiled engine or
 * the interpreter, and visits either all states or one per orbit.
 */

import type { Sort, StepClasses } from "../../language/ir/index.ts";
import { type Finding, recordMarks, type SymmetryUse, type Verdict } from "../counterexample/index.ts";
import type { Failure, Label, Machine, State, Step } from "../interpreter/index.ts";
import { type Attempt, type Outcome, type Resources, savedAttempt, search } from "../search/index.ts";
import { compileAndSearch } from "./compiled.ts";
import type { CheckerEnvironment } from "./environment.ts";
import { findingOf, reordered } from "./findings.ts";
import type { ImagedGraph } from "./graph.ts";
import { memoryFor, type SearchRequest } from "./request.ts";
import { limitOf } from "./stopped.ts";
import { Supervisor } from "./supervisor.ts";
import { skippedForOrderDependence, skippedForSmallModel } from "./symmetry.ts";

interface SafetyResult {
  readonly verdict: Verdict;
  /** The state graph, if it was requested and could be recorded during the search. */
  readonly graph?: ImagedGraph;
}

/** Runs the safety search within the limits of `request`. Pass `classes` to record the state graph too. */
export async function checkSafety(
  machine: Machine,
  request: SearchRequest,
  environment: CheckerEnvironment,
  classes?: StepClasses,
): Promise<SafetyResult> {
  const watch = new Supervisor(environment, request);
  try {
    watch.enter("searching");
    const found = await runReduced(machine, request, environment, watch, classes);
    const { outcome, resources, marks, symmetry, graph } = found;
    const { statistics } = outcome;
    const findings: Finding[] = [];
    for (const violation of outcome.kind === "violated" ? outcome.violations : [])
      findings.push(await reordered(findingOf(violation, machine), machine, watch));
    const interrupt = watch.limit === "interrupted" ? watch.limit : undefined;
    const limit = outcome.kind === "holds" ? undefined : (outcome.limit ?? interrupt);
    const verdict: Verdict = {
      findings,
      limit,
      ...(limit === "memory" && resources?.isAllocationRefused && { isAllocationRefused: true }),
      found: outcome.kind === "inconclusive" ? outcome.found : undefined,
      properties: outcome.properties,
      symmetry,
      outOfMemoryAt: found.outOfMemoryAt,
      ...(outcome.kind === "holds" ? { marks } : {}),
      statistics: {
        states: statistics.states,
        transitions: statistics.transitions,
        depth: statistics.depth,
        seconds: found.isRestarted ? watch.seconds : statistics.seconds,
        cut: statistics.cut + statistics.constrained,
        collision: resources?.collision,
        bytesPerState: environment.computer && resources?.bytesPerState,
        cpuSeconds: environment.computer?.cpuSeconds(),
        peakMemory: environment.computer?.peakMemory(),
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

interface SearchResult {
  readonly outcome: Outcome<State, Step, Label, Failure>;
  readonly resources?: Resources;
  readonly marks: Uint8Array;
  readonly isRestarted?: boolean;
  readonly outOfMemoryAt?: number;
  readonly graph?: ImagedGraph;
}

/**
 * Runs the search with the planned symmetry reduction. Unless the user explicitly asked for symmetry, it first tries a
 * limited search without it, which is enough for small models. A resumed search skips the stages before that of
 * its checkpoint.
 */
async function runReduced(
  machine: Machine,
  request: SearchRequest,
  environment: CheckerEnvironment,
  watch: Supervisor,
  classes: StepClasses | undefined,
): Promise<SearchResult & { readonly symmetry?: SymmetryUse }> {
  const { renaming, maxStates = Number.POSITIVE_INFINITY } = request;
  if (!renaming || renaming.sorts.length === 0) {
    return { ...(await run(machine, request, environment, watch, { classes })), symmetry: renaming?.use };
  }
  const { sorts, use, fewStates } = renaming;
  const resumed = (request.storage && savedAttempt(request.storage)?.stage) ?? "unreduced";
  if (fewStates > 0 && resumed === "unreduced") {
    const first = await run(machine, { ...request, maxStates: Math.min(fewStates, maxStates) }, environment, watch, {
      classes,
    });
    const { outcome } = first;
    if (outcome.kind === "holds" || outcome.limit !== "states" || maxStates <= fewStates)
      return { ...first, symmetry: skippedForSmallModel };
  }
  const rest = (): SearchRequest => ({
    ...request,
    maxTime: request.maxTime && Math.max(0, request.maxTime - watch.seconds),
  });
  const found =
    resumed === "fallback"
      ? undefined
      : await run(machine, fewStates > 0 ? rest() : request, environment, watch, { sorts, stage: "reduced" });
  if (!found || found.resources?.orderShows)
    return {
      ...(await run(machine, rest(), environment, watch, { classes, stage: "fallback" })),
      symmetry: skippedForOrderDependence,
      isRestarted: true,
    };
  return { ...found, symmetry: { ...use, exact: !found.resources?.approximate } };
}

interface RunOptions {
  readonly sorts?: readonly Sort[];
  readonly classes?: StepClasses;
  readonly stage?: Attempt["stage"];
}

async function run(
  machine: Machine,
  request: SearchRequest,
  environment: CheckerEnvironment,
  watch: Supervisor,
  { stage = "unreduced", ...more }: RunOptions,
): Promise<SearchResult> {
  const { computer } = environment;
  const options = {
    continueAfterViolation: request.continue,
    maxStates: request.maxStates,
    maxDepth: request.maxDepth,
    maxTime: request.maxTime,
    deadlock: request.deadlock,
    now: () => environment.now(),
    cancellable: watch.cancellable,
    show: (text: string) => watch.show(text),
  };
  const { progress } = watch;
  if (request.engine === "interpreter") {
    const { searchable, seen, end } = recordMarks(machine);
    try {
      return { outcome: await search<State, Step, Label, Failure>(searchable, options, progress), marks: seen };
    } finally {
      end();
    }
  }
  const compiled = {
    ...options,
    exact: request.exact,
    seed: request.seed ?? 0,
    memoryBytes: memoryFor(request, environment),
    workers: request.workers ?? computer?.cores ?? 1,
    spreadFrom: request.spreadFrom,
    startWorker: computer?.startWorker,
    sleep: computer?.sleep,
    disk: request.storage && { storage: request.storage, stage },
    ...more,
  };
  return compileAndSearch(machine, compiled, progress);
}
