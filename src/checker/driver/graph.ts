/**
 * Builds the state graph for liveness checking with the compiled engine. The model is compiled a second time, with the
 * code that the graph needs.
 */

import { assert } from "../../base/support/index.ts";
import {
  type Expr,
  type Model,
  type Property,
  type Sort,
  type StepClasses,
  TrackedMembers,
} from "../../language/ir/index.ts";
import type { Verdict } from "../counterexample/index.ts";
import {
  assembleGraph,
  assembleProbe,
  type CapacityOverflow,
  type GraphImage,
  graphTableBytes,
  pageBytes,
  type RecordingOptions,
  withSufficientCapacity,
} from "../engine/index.ts";
import { asSearchable, type Machine, type State } from "../interpreter/index.ts";
import {
  type AbstractBehaviour,
  AbstractEngine,
  Annotations,
  type BuiltGraph,
  buildCompiledGraph,
  type GraphSize,
  graphBuildBytes,
  type PartWalks,
  shiftFor,
  walkedWords,
} from "../search/index.ts";
import { fairRefinements } from "./abstract-fairness.ts";
import type { CheckerSupervisor } from "./environment.ts";
import type { Naming } from "./numbering.ts";
import { fromPlain, toPlain } from "./plain-states.ts";
import { memoryFor, type SearchRequest } from "./request.ts";
import { renamingsAmong } from "./symmetry.ts";
import { workerCount } from "./worker-count.ts";

/** The size of a 32-bit WebAssembly memory, minus a reserve for everything other than the table. */
const maxTableBytes = 2 ** 32 - 2 ** 28;

/** A state graph, together with its image in each abstract model that the model refines. */
export interface ImagedGraph extends BuiltGraph<State> {
  readonly abstract: ReadonlyMap<Property, AbstractBehaviour>;
  readonly naming?: Naming;
  /** In a graph of orbits: returns the state that stands for the orbit of a state. */
  readonly representativeOf?: (state: State) => State;
}

/**
 * The initial estimate of graph states per orbit (capped by the number of renamings), and the factor by which it grows
 * on each retry.
 */
const orbitSizeEstimate = { first: 32, growth: 4 };

/**
 * Workers start after `from` states. Each has capacity for `successors` successors per chunk, and uses about `bytes` of
 * memory.
 */
const workerSettings = { from: 20_000, successors: 2 ** 16, bytes: 2 ** 26 };

/** Builds the graph. Returns "memory" if it would exceed the memory limit, and undefined if the caller stopped it. */
export async function writeGraph(
  machine: Machine,
  classes: StepClasses,
  { statistics, symmetry }: Verdict,
  request: SearchRequest,
  watch: CheckerSupervisor,
): Promise<ImagedGraph | "memory" | undefined> {
  const { model } = machine;
  const known = graphSize(model, statistics);
  const sorts = symmetry?.types.length ? (request.renaming?.sorts ?? []) : [];
  let followed = sorts.length > 0 ? new TrackedMembers(model, sorts, statistics.cut > 0) : undefined;
  // Some members keep their names in the graph, so each orbit of the safety search splits into several.
  const statesPerOrbit = Math.min(
    orbitSizeEstimate.first,
    Math.round(renamingsAmong(sorts) / renamingsAmong(followed?.sorts ?? [])) || orbitSizeEstimate.first,
  );
  const sizeFor = (states: number): GraphSize => ({
    states,
    steps: states > known.states ? Math.ceil((known.steps * states) / known.states) : known.steps,
    hasMore: known.hasMore || sorts.length > 0,
  });
  let states = known.states * statesPerOrbit;
  /** The graph has at least this many states. */
  let least = statistics.states;
  let isLargestFit = false;
  for (;;) {
    const result = await attempt(machine, classes, sizeFor(states), followed, request, watch);
    if (!("kind" in result)) return result;
    if (result.kind === "stopped") return undefined;
    if (result.kind === "memory") {
      // The estimate may be far too high, so try the largest size that fits. Nothing has been expanded yet.
      states = largestBelow(states, (fewer) => result.fits(sizeFor(fewer)));
      isLargestFit = true;
      if (states < Math.max(1, least)) return "memory";
    } else if (result.kind === "larger") {
      if (isLargestFit) return "memory";
      assert(sorts.length > 0, "the graph has more states than the safety search found");
      least = states + 1;
      states *= orbitSizeEstimate.growth;
    } else followed = undefined;
  }
}

/** A part of the state graph. Every step that leaves it counts as cut off, and so as enabled. */
export interface GraphPart {
  readonly size: GraphSize & { readonly isPartial: true };
  /** If present, the part starts with the states of these walks. Otherwise it has the states of least depth. */
  readonly walks?: PartWalks;
  /** The sorts for symmetry reduction. */
  readonly sorts: readonly Sort[];
}

/** Builds a part of the graph. Returns undefined if it would exceed the memory limit, or if the caller stopped it. */
export async function writePartialGraph(
  machine: Machine,
  classes: StepClasses,
  { size, walks, sorts }: GraphPart,
  request: SearchRequest,
  watch: CheckerSupervisor,
): Promise<ImagedGraph | undefined> {
  const build = (followed?: TrackedMembers) =>
    attempt(machine, classes, size, followed, { ...request, workers: 1 }, watch, walks);
  const reduced = await build(sorts.length > 0 ? new TrackedMembers(machine.model, sorts, true) : undefined);
  const result = "kind" in reduced && reduced.kind === "names matter" ? await build() : reduced;
  return "kind" in result ? undefined : result;
}

/** Returns the largest number below `end` that satisfies `isSmall`, or else 0. */
function largestBelow(end: number, isSmall: (value: number) => boolean): number {
  let [low, high] = [0, end];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (isSmall(middle)) low = middle;
    else high = middle;
  }
  return low;
}

/** Why there is no graph. `fits` tells which other sizes the memory allows. */
type NoGraph =
  | { readonly kind: "stopped" | "larger" | "names matter" }
  | { readonly kind: "memory"; readonly fits: (size: GraphSize) => boolean };

async function attempt(
  machine: Machine,
  classes: StepClasses,
  size: GraphSize,
  followed: TrackedMembers | undefined,
  request: SearchRequest,
  watch: CheckerSupervisor,
  walks?: PartWalks,
): Promise<ImagedGraph | NoGraph> {
  const { model } = machine;
  const refinements = fairRefinements(model);
  const atoms = atomsOf(model);
  const labels = labelsOf(model, classes, size.isPartial);
  const { states, isPartial } = size;
  const shift = shiftFor(states, labels.length);
  const initial = watch.cancellable(() => machine.initialStates().states);
  return withSufficientCapacity(model, async (layout) => {
    const tableBytes = (states: number) =>
      graphTableBytes(states) + (request.exact ? states * layout.wordCount * 4 : 0);
    const assemble = (states: number) =>
      assembleGraph(model, layout, {
        states,
        isPartial,
        sorts: followed?.sorts,
        classes: { ...classes, labels },
        atoms,
        refinements,
        shift,
        exact: request.exact,
      });
    const assembled = tableBytes(states) > maxTableBytes ? 0 : states;
    const assembly = watch.cancellable(() => assemble(assembled));
    const memory = memoryFor(request, watch.environment);
    const bytesLeftBy = (other: GraphSize): number => {
      if (tableBytes(other.states) > maxTableBytes) return -1;
      const isWide = shiftFor(other.states, labels.length) === undefined;
      return memory - graphBuildBytes(assembly, other, isWide) - tableBytes(other.states) + tableBytes(assembled);
    };
    const bytesLeft = bytesLeftBy(size);
    // Another assembly may round its memory up to one more page.
    if (bytesLeft < 0) return { kind: "memory", fits: (other: GraphSize) => bytesLeftBy(other) >= pageBytes } as const;
    const { computer } = watch.environment;
    const workers = workerCount({ ...request, cores: computer?.cores }, bytesLeft, workerSettings.bytes);
    const from = request.spreadFrom ?? workerSettings.from;
    const help =
      computer && workers > 1
        ? {
            from,
            workers,
            start: computer.startWorker,
            sleep: computer.sleep,
            assemble: () => assemble(workerSettings.successors),
          }
        : undefined;
    const encode = (state: State) => layout.encode(toPlain(layout, state));
    const start = walks
      ? watch.cancellable(() => walkedWords(asSearchable(machine), assembleProbe(layout, []), encode, walks))
      : { initial };
    if ("crowded" in start) return start;
    const seed = request.seed ?? 0;
    const atomCount = 32 * assembly.atomWords;
    const places = assembly.addresses.annotations;
    const naming = followed && places && { followed, names: places.names };
    const annotations =
      naming &&
      places &&
      new Annotations({
        width: places.width,
        members: places.names.length,
        exchanges: naming.followed.adjacentSwaps(places.names),
      });
    const written = await buildCompiledGraph(
      { assembly, encode, annotations, help },
      start,
      size,
      labels,
      seed,
      atomCount,
      watch,
    );
    if (written.kind !== "graph") return written;
    const representativeOf = (state: State): State => {
      const words = encode(state);
      return "crowded" in words ? state : fromPlain(layout, machine, layout.decode(written.representative(words)));
    };
    return { ...withImages(model, written, assembly.images, naming), ...(naming && { representativeOf }) };
  });
}

/**
 * The state predicates used by temporal formulas. If the model has constraints, an extra predicate says whether a state
 * satisfies them.
 */
export function atomsOf({ behaviours: { atoms }, constraints }: Model): readonly Expr[] {
  const [first] = constraints;
  if (!first) return atoms;
  return [...atoms, { kind: "logic", operator: "and", operands: constraints, type: first.type, span: first.span }];
}

/**
 * The step labels. An extra label stands for unknown steps: those that fail in a state outside the constraints, or in a
 * partial graph. It counts as enabling every fairness condition, so such a state is never taken for the end of a run.
 */
export function labelsOf(
  { behaviours, constraints }: Model,
  { labels }: StepClasses,
  isPartial = false,
): StepClasses["labels"] {
  if (constraints.length === 0 && !isPartial) return labels;
  return [...labels, { fair: [...behaviours.fairness.keys()], events: [] }];
}

/**
 * Estimates the size of the graph. The search does not count states outside the constraints, but there is at most one
 * per cut step.
 */
export function graphSize({ constraints }: Model, { states, transitions, cut }: Verdict["statistics"]): GraphSize {
  const hasMore = constraints.length > 0;
  return { states: hasMore ? states + cut : states, steps: transitions + cut, hasMore };
}

/** The options that make the safety search record the graph as it goes. */
export function recordingOf(model: Model, classes: StepClasses): RecordingOptions {
  const shift = shiftFor(0, classes.labels.length) ?? 0;
  return { classes, atoms: model.behaviours.atoms, refinements: fairRefinements(model), shift };
}

/**
 * Adds to a graph its image in each abstract model. Fails if the layout of an abstract model turns out to be too small.
 */
export function withImages(
  model: Model,
  { graph, numberOf, failed }: BuiltGraph<State>,
  images: readonly GraphImage[],
  naming?: Naming,
): ImagedGraph | CapacityOverflow {
  const behaviours = images.map((image) => new AbstractEngine(graph, image, images[0]!.from));
  const crowded = behaviours.find((behaviour) => behaviour.crowded !== undefined)?.crowded;
  if (crowded !== undefined) return { kind: "crowded", crowded: model.networks.length + crowded };
  const abstract = new Map(fairRefinements(model).map((one, at) => [one, behaviours[at]!]));
  return { graph, numberOf, failed, abstract, naming };
}
