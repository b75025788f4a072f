/**
 * Builds the state graph for liveness checking with the compiled engine. The model is compiled a second time, with the
 * code that the graph needs.
 */

import { assert } from "../../../base/support/index.ts";
import {
  type Expr,
  type Model,
  type Property,
  type Sort,
  type StepClasses,
  TrackedMembers,
} from "../../../language/ir/index.ts";
import type { Verdict } from "../../counterexample/index.ts";
import {
  assembleGraph,
  assembleProbe,
  type CapacityOverflow,
  type GraphImage,
  graphTableBytes,
  pageBytes,
  type RecordingOptions,
  withSufficientCapacity,
} from "../../engine/index.ts";
import { asSearchable, type Machine, type State } from "../../interpreter/index.ts";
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
} from "../../search/index.ts";
import { fairRefinements } from "../fairness/abstract-fairness.ts";
import { renamingsAmong } from "../plan/symmetry.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { memoryFor, type SearchRequest } from "../request/request.ts";
import { workerCount } from "../request/worker-count.ts";
import type { Naming } from "./numbering.ts";
import { fromPlain, toPlain } from "./plain-states.ts";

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

/** A search that records the graph keeps its steps in one WebAssembly memory, as words. */
const maxRecordedSteps = 2 ** 30;

/** The graph does not fit in memory. `ceiling` is present if no amount would do: the most states that it can have. */
export interface OversizedGraph {
  readonly kind: "memory";
  readonly ceiling?: number;
}

/** Builds the graph. Returns undefined if the caller stopped it. */
export async function writeGraph(
  machine: Machine,
  classes: StepClasses,
  { statistics, symmetry }: Verdict,
  request: SearchRequest,
  watch: CheckerSupervisor,
): Promise<ImagedGraph | OversizedGraph | undefined> {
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
  /** Present once `states` is the largest size that fits in memory: the largest that fits in any table. */
  let tableCeiling: number | undefined;
  const oversized = (ofTable: number): OversizedGraph => {
    // With more memory, the search itself may record the graph, which needs no such table.
    const isRecorded =
      canRecord(model, { exact: request.exact, sorts: sorts.length > 0 ? sorts : undefined, disk: request.storage }) &&
      known.steps <= maxRecordedSteps;
    const ceiling = Math.max(ofTable, isRecorded ? 2 ** (32 - recordingOf(model, classes).shift) - 1 : 0);
    return { kind: "memory", ...(least > ceiling && { ceiling }) };
  };
  for (;;) {
    const result = await attempt(machine, classes, sizeFor(states), followed, request, watch);
    if (!("kind" in result)) return result;
    if (result.kind === "stopped") return undefined;
    if (result.kind === "memory") {
      // The estimate may be far too high, so try the largest size that fits. Nothing has been expanded yet.
      states = largestBelow(states, (fewer) => result.fits(sizeFor(fewer)));
      tableCeiling = result.ceiling;
      if (states < Math.max(1, least)) return oversized(tableCeiling);
    } else if (result.kind === "larger") {
      least = states + 1;
      if (tableCeiling !== undefined) return oversized(tableCeiling);
      assert(sorts.length > 0, "the graph has more states than the safety search found");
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

/** Why there is no graph. `fits` tells which other sizes the memory allows, and `ceiling` how many states any memory does. */
type NoGraph =
  | { readonly kind: "stopped" | "larger" | "names matter" }
  | { readonly kind: "memory"; readonly fits: (size: GraphSize) => boolean; readonly ceiling: number };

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
    const ceiling = largestBelow(2 ** 32, (count) => tableBytes(count) <= maxTableBytes);
    const assembled = states > ceiling ? 0 : states;
    const assembly = watch.cancellable(() => assemble(assembled));
    const memory = memoryFor(request, watch.environment);
    const bytesLeftBy = (other: GraphSize): number => {
      if (other.states > ceiling) return -1;
      const isWide = shiftFor(other.states, labels.length) === undefined;
      return memory - graphBuildBytes(assembly, other, isWide) - tableBytes(other.states) + tableBytes(assembled);
    };
    const bytesLeft = bytesLeftBy(size);
    // Another assembly may round its memory up to one more page.
    if (bytesLeft < 0)
      return { kind: "memory", fits: (other: GraphSize) => bytesLeftBy(other) >= pageBytes, ceiling } as const;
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

/**
 * Whether a search can record the graph as it goes; otherwise a second pass builds it. The search does not compute which steps
 * are enabled in states just outside the constraints.
 */
export const canRecord = (
  { constraints }: Model,
  { exact, sorts, disk }: { readonly exact?: boolean; readonly sorts?: readonly Sort[]; readonly disk?: object },
): boolean => !exact && !sorts && !disk && constraints.length === 0;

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
  const abstract = new Map(fairRefinements(model).map((one, at) => [one, behaviours[at]!]));
  for (const [{ abstraction }, behaviour] of abstract) {
    const offset = model.networks.length - abstraction!.model.networks.length;
    if (behaviour?.crowded !== undefined) return { kind: "crowded", crowded: offset + behaviour.crowded };
  }
  return { graph, numberOf, failed, abstract, naming };
}
