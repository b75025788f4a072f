/**
 * Runs random walks through a model on all cores. If a walk finds a violation, its trace is minimized, and a limited
 * exhaustive search then looks for a shorter one. That also shows whether the trace is a shortest one.
 */

import { defaultSampleAbove, type Model, withSampling } from "../../../language/ir/index.ts";
import {
  type Finding,
  isTraced,
  minimize,
  minimizeQuickly,
  type Traced,
  type Verdict,
} from "../../counterexample/index.ts";
import {
  assembleProbe,
  type Layout,
  layOut,
  pageBytes,
  withCapacityForWalks,
  withSufficientCapacity,
} from "../../engine/index.ts";
import {
  asSearchable,
  createMachine,
  type Failure,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../../interpreter/index.ts";
import {
  randomWalks,
  type SimulationResult,
  type WalkReport,
  type WalkSource,
  type WalkStatistics,
  walkBlocks,
} from "../../search/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { memoryFor, type SearchRequest } from "../request/request.ts";
import { threadsWithin } from "../request/worker-count.ts";
import { findingOf, reordered } from "../search/findings.ts";
import { toPlain } from "../search/plain-states.ts";
import { checkSafety, maxShorteningStates } from "../search/safety.ts";
import type { Job } from "../selection/selection.ts";
import { SmallerConfigurations, type SmallerViolation } from "./smaller-configurations.ts";

interface SimulationRequest extends SearchRequest, WalkRequest {
  readonly walks?: number;
  /** See `SimulationOptions`. */
  readonly maxWork?: number;
  readonly depth?: number;
  readonly guided?: boolean;
  /** If present, integer ranges with more values are sampled. */
  readonly sampleAbove?: number;
  readonly countsStates?: boolean;
  /** The job of the model. With it, guided walks also learn from its smaller configurations. */
  readonly job?: Job;
}

/** The statistics of a simulation, reported along with its verdict. */
export interface Simulation extends WalkStatistics {
  readonly seed: number;
  readonly guided?: boolean;
  /** The maximum number of states in a walk. */
  readonly depth: number;
  /** The names of the parameters and picks whose ranges are sampled when they are large. */
  readonly sampled?: readonly string[];
  /** The latest violation that guided walks found in a smaller configuration. */
  readonly smaller?: SmallerViolation & {
    /** The number of walks along the traces of smaller configurations, in addition to `walks`. */
    readonly walks: number;
  };
  /** How the violation was found, if there is one. */
  readonly found?: {
    /** The 1-based number of the walk. */
    readonly walk: number;
    /** Set if the walk is one of `smaller.walks`. */
    readonly followsSmaller?: true;
    /** The number of steps in that walk. */
    readonly steps: number;
    /** Whether the search confirmed that no shorter trace has this violation. */
    readonly shortest: boolean;
  };
}

/** The walks to take, and the capacities of the layout that they must use. */
interface WalkPlan {
  readonly model: Model;
  readonly slots: Layout["slots"];
  readonly walks: number;
  readonly depth: number;
  /** The limits and the progress line of the simulation. */
  readonly watch: CheckerSupervisor;
}

/** Has the walks taken elsewhere, by `takeWalkBlocks`. */
export type RemoteWalks = (plan: WalkPlan) => WalkSource;

export interface WalkRequest {
  readonly remoteWalks?: RemoteWalks;
}

const defaults = { walks: 10_000, depth: 100, seed: 1 };
export const guidedDefaults = { walks: 100_000, depth: 200, seed: 1 };

export interface SimulatedModel {
  /** The machine that can repeat the steps of the trace, even those with sampled values. */
  readonly machine: Machine;
  readonly verdict: Verdict;
  readonly simulation: Simulation;
}

export async function simulateModel(
  whole: Machine,
  request: SimulationRequest,
  watch: CheckerSupervisor,
): Promise<SimulatedModel> {
  const { walks, depth, seed } = walkSettings(request);
  const model = request.sampleAbove === undefined ? whole.model : withSampling(whole.model, request.sampleAbove);
  const walked = model.sampling ? createMachine(model) : whole;
  const result = await takeWalks(walked, { ...request, walks, depth, seed }, watch);
  const { outcome, statistics, routed, smaller } = result;
  const first = outcome.kind === "violated" ? findingOf(outcome.violations[0], whole) : undefined;
  const machine = first && isTraced(first) && isSampled(first, walked) ? walked : whole;
  const shorter = first && isTraced(first) ? await shorten(first, machine, request, watch) : undefined;
  const finding = shorter?.finding ?? first;
  const follower = finding && isTraced(finding) ? followerOf(finding, machine) : machine;
  const { sampling } = model;
  return {
    machine: follower,
    verdict: {
      findings: finding ? [await reordered(finding, follower, watch)] : [],
      limit: outcome.kind === "inconclusive" ? outcome.limit : watch.limit === "interrupted" ? watch.limit : undefined,
      found: outcome.kind === "inconclusive" ? outcome.found : undefined,
      properties: outcome.properties,
      statistics: {
        states: statistics.states,
        transitions: statistics.steps,
        depth: outcome.statistics.depth,
        seconds: statistics.seconds,
        cut: outcome.statistics.cut,
        cpuSeconds: watch.environment.computer?.cpuSeconds(),
        peakMemory: watch.environment.computer?.peakMemory(),
      },
    },
    simulation: {
      ...statistics,
      seed,
      ...(request.guided && { guided: true }),
      depth,
      ...(sampling && { sampled: [...new Set([...sampling.samplers.values()].map(({ local }) => local.name))] }),
      ...(smaller && { smaller: { ...smaller, walks: routed.walks } }),
      found:
        first && isTraced(first) && shorter
          ? {
              walk: (result.walk ?? 0) + 1,
              steps: first.trace.steps.length,
              shortest: shorter.shortest,
              ...(routed.hasFailed && { followsSmaller: true as const }),
            }
          : undefined,
    },
  };
}

/** Returns the number, depth and seed of the walks, with their defaults. */
export const walkSettings = (request: SimulationRequest): typeof defaults => ({
  ...(request.guided ? guidedDefaults : defaults),
  ...defined(request),
});

const defined = (request: SimulationRequest): Partial<typeof defaults> =>
  Object.fromEntries(
    (["walks", "depth", "seed"] as const).flatMap((name) =>
      request[name] === undefined ? [] : [[name, request[name]]],
    ),
  );

/** Whether a range is sampled in some state of the trace. Otherwise the trace is treated like that of any other model. */
const isSampled = ({ trace }: Traced, machine: Machine): boolean =>
  machine.model.sampling !== undefined &&
  [trace.initial, ...trace.steps.map(({ target }) => target)].some((state) => machine.expand(state).isSampled);

/** For a model with sampling, returns a machine whose samples include the values in the finding's trace. */
function followerOf(finding: Traced, machine: Machine): Machine {
  const { sampling } = machine.model;
  if (!sampling) return machine;
  const labels = finding.trace.steps.map(({ label }) => label);
  if (finding.kind === "error" && finding.label) labels.push(finding.label);
  const known = labels.map(({ parameters, picks }) => [...parameters, ...picks]);
  return createMachine({ ...machine.model, sampling: { ...sampling, known } });
}

type Done = Extract<SimulationResult<State, Step, Label, Failure>, { readonly kind: "done" }>;

async function takeWalks(
  machine: Machine,
  request: SimulationRequest & typeof defaults,
  watch: CheckerSupervisor,
): Promise<Done & { readonly smaller?: SmallerViolation }> {
  const { model } = machine;
  const { job, walks, depth } = request;
  let smaller: SmallerConfigurations | undefined;
  watch.enter(request.guided ? "guided walks" : "random walks");
  const result = await (request.guided ? withCapacityForWalks : withSufficientCapacity)(model, (layout) => {
    smaller = request.guided && job?.modelWith ? new SmallerConfigurations(job, depth, watch) : undefined;
    const compiled = watch.cancellable(() => walkable(layout, request.guided));
    const options = {
      ...walkOptions(request, watch, compiled.probe.pages),
      source: request.remoteWalks?.({ model, slots: layout.slots, walks, depth, watch }),
      smaller,
    };
    return randomWalks<State, Step, Label, Failure>(asSearchable(machine), compiled, options);
  });
  return { ...result, smaller: smaller?.violation };
}

const walkable = (layout: Layout, isGuided = false) => ({
  probe: assembleProbe(layout, [...layout.model.properties.keys()], { isGuided }),
  encode: (state: State) => layout.encode(toPlain(layout, state)),
});

const walkOptions = (request: SimulationRequest & typeof defaults, watch: CheckerSupervisor, pages: number) => ({
  walks: request.walks,
  maxWork: request.maxWork,
  depth: request.depth,
  seed: request.seed,
  deadlock: request.deadlock,
  countsStates: request.countsStates,
  ...threadsWithin(
    { ...request, cores: watch.environment.computer?.cores },
    memoryFor(request, watch.environment),
    pages * pageBytes,
  ),
  startWorker: watch.environment.computer?.startWorker,
  watch,
});

/** Takes the walks in `[from, to)` for a simulation that runs elsewhere. Returns the reports of each block. */
export function takeWalkBlocks(
  whole: Model,
  request: SimulationRequest,
  { from, to, slots }: { readonly from: number; readonly to: number; readonly slots: Layout["slots"] },
  watch: CheckerSupervisor,
): Promise<readonly (readonly WalkReport[])[]> {
  const model = withSampling(whole, request.sampleAbove ?? defaultSampleAbove);
  const compiled = walkable(layOut(model, { slots }));
  const options = walkOptions({ ...request, ...defaults, ...defined(request), walks: to }, watch, compiled.probe.pages);
  return walkBlocks(asSearchable(createMachine(model)), compiled, options, from);
}

/**
 * Returns the same violation with as few steps as can be found, and whether that trace is known to be a shortest one.
 */
async function shorten(
  finding: Traced,
  machine: Machine,
  request: SimulationRequest,
  watch: CheckerSupervisor,
): Promise<{ readonly finding: Finding; readonly shortest: boolean }> {
  watch.enter("shrinking the trace");
  watch.show(`${finding.trace.steps.length} steps`);
  // An exhaustive search would have to enumerate what the walks sampled.
  if (machine.model.sampling) {
    const shrunk = await watch.bestOf(minimizeQuickly(finding, followerOf(finding, machine)));
    return { finding: shrunk, shortest: shrunk.trace.steps.length === 0 };
  }
  // Guided walks are for models in which a search for a shorter trace would not get far.
  if (request.guided) return { finding: await watch.bestOf(minimizeQuickly(finding, machine)), shortest: false };
  const minimal = await watch.bestOf(minimize(finding, machine));
  const states = minimal.trace.steps.length + 1;
  if (states === 1) return { finding: minimal, shortest: true };
  if (await watch.pause()) return { finding: minimal, shortest: false };
  watch.clear();
  const search = {
    ...request,
    continue: false,
    // A failing step has no target state, so a trace to an error has one more step than its states account for.
    maxDepth: finding.kind === "error" ? states : states - 1,
    maxStates: maxShorteningStates,
    exact: false,
  };
  const { showProgress } = watch.environment;
  const shown = showProgress && ((phase: string) => showProgress(`looking for a shorter trace, ${phase}`));
  const { verdict } = await checkSafety(
    machine,
    search,
    watch.child({}, { ...watch.environment, showProgress: shown }),
  );
  const other = verdict.findings.find((item) => isSame(item, finding));
  if (other && isTraced(other) && other.trace.steps.length < minimal.trace.steps.length)
    return { finding: other, shortest: true };
  const complete = verdict.findings.length === 0 && (verdict.limit === undefined || verdict.limit === "depth");
  return { finding: minimal, shortest: complete };
}

function isSame(one: Finding, other: Finding): boolean {
  if (one.kind !== other.kind) return false;
  if (one.kind === "violated" && other.kind === "violated") return one.property === other.property;
  if (one.kind === "error" && other.kind === "error") return one.failure.span === other.failure.span;
  return true;
}
