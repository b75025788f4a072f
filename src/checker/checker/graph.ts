/** The graph of states and steps, written by the compiled engine: the model compiled once more, for what a graph needs. */

import { assert } from "../../base/source/index.ts";
import { type Expr, Followed, type Model, type Property, type StepClasses } from "../../language/ir/index.ts";
import type { Verdict } from "../counterexample/index.ts";
import {
  assembleGraph,
  type Crowded,
  type GraphImage,
  graphTableBytes,
  type RecordingOptions,
  withEnoughRoom,
} from "../engine/index.ts";
import {
  type AbstractBehaviour,
  AbstractEngine,
  Annotations,
  type BuiltGraph,
  bytesOfWriting,
  type GraphSize,
  type Pause,
  shiftFor,
  writeCompiledGraph,
} from "../explore/index.ts";
import type { Machine, State } from "../interpreter/index.ts";
import { fairRefinements } from "./abstract-fairness.ts";
import type { Naming } from "./numbering.ts";
import { toPlain } from "./plain-states.ts";
import { memoryFor, type SearchRequest } from "./request.ts";
import { renamingsAmong } from "./symmetry.ts";
import type { World } from "./world.ts";

/** Of one memory of WebAssembly, less what is no table. */
const mostTableBytes = 2 ** 32 - 2 ** 28;

/** A graph, with what it looks like to the models that are refined. */
export interface ImagedGraph extends BuiltGraph<State> {
  readonly abstract: ReadonlyMap<Property, AbstractBehaviour>;
  readonly naming?: Naming;
}

/** The first guess at how many states of a graph an orbit has, unless there can't be so many; and by what it grows. */
const guesses = { first: 32, growth: 4 };

/** Workers join after so many states; each has room for so many successors of a chunk, and takes about so much memory. */
const helping = { from: 20_000, successors: 2 ** 16, bytes: 2 ** 26 };

/** "memory": it would take more than it may. Undefined when the caller wanted it to stop. */
export async function writeGraph(
  machine: Machine,
  classes: StepClasses,
  { statistics, symmetry }: Verdict,
  request: SearchRequest,
  world: World,
  pause: Pause,
): Promise<ImagedGraph | "memory" | undefined> {
  const { model } = machine;
  const known = graphSize(model, statistics);
  const sorts = (request.renaming?.sorts ?? []).filter(({ name }) => symmetry?.types.includes(name));
  let followed = sorts.length > 0 ? new Followed(model, sorts, statistics.cut > 0) : undefined;
  // With members that keep their names, an orbit of the first visit falls into several.
  let times = Math.min(
    guesses.first,
    Math.round(renamingsAmong(sorts) / renamingsAmong(followed?.sorts ?? [])) || guesses.first,
  );
  for (;;) {
    const size = {
      states: known.states * times,
      steps: known.steps * times,
      hasMore: known.hasMore || sorts.length > 0,
    };
    const result = await attempt(machine, classes, size, followed, request, world, pause);
    if (!("kind" in result)) return result;
    if (result.kind === "memory") return "memory";
    if (result.kind === "stopped") return undefined;
    assert(sorts.length > 0, "there are more states than were found before");
    if (result.kind === "larger") times *= guesses.growth;
    else followed = undefined;
  }
}

async function attempt(
  machine: Machine,
  classes: StepClasses,
  size: GraphSize,
  followed: Followed | undefined,
  request: SearchRequest,
  world: World,
  pause: Pause,
): Promise<ImagedGraph | { readonly kind: "memory" | "stopped" | "larger" | "names matter" }> {
  const { model } = machine;
  const refinements = fairRefinements(model);
  const atoms = atomsOf(model);
  const labels = labelsOf(model, classes);
  const { states } = size;
  const shift = shiftFor(states, labels.length);
  const initial = machine.initialStates().states;
  return withEnoughRoom(model, async (layout) => {
    const kept = request.exact ? states * layout.wordCount * 4 : 0;
    if (graphTableBytes(states) + kept > mostTableBytes) return { kind: "memory" } as const;
    const assemble = (states: number) =>
      assembleGraph(model, layout, {
        states,
        sorts: followed?.sorts,
        classes: { ...classes, labels },
        atoms,
        refinements,
        shift,
        exact: request.exact,
      });
    const assembly = assemble(states);
    const bytesLeft = memoryFor(request, world) - bytesOfWriting(assembly, size, shift === undefined);
    if (bytesLeft < 0) return { kind: "memory" } as const;
    const { computer } = world;
    const workers = Math.min(request.workers ?? computer?.cores ?? 1, Math.floor(bytesLeft / helping.bytes));
    const from = request.spreadFrom ?? helping.from;
    const help =
      computer && workers > 1
        ? { from, workers, start: computer.startWorker, assemble: () => assemble(helping.successors) }
        : undefined;
    const encode = (state: State) => layout.encode(toPlain(layout, state));
    const seed = request.seed ?? 0;
    const atomCount = 32 * assembly.atomWords;
    const places = assembly.places.annotations;
    const naming = followed && places && { followed, names: places.names };
    const annotations =
      naming &&
      places &&
      new Annotations({
        width: places.width,
        members: places.names.length,
        exchanges: naming.followed.exchangesAlong(places.names),
      });
    const written = await writeCompiledGraph(
      { assembly, encode, annotations, help },
      initial,
      size,
      labels,
      seed,
      atomCount,
      pause,
    );
    return written.kind === "graph" ? withImages(model, written, assembly.images, naming) : written;
  });
}

/** The predicates that formulas mention; with constraints, one more says whether a state lies inside of them. */
export function atomsOf({ behaviours: { atoms }, constraints }: Model): readonly Expr[] {
  const [first] = constraints;
  if (!first) return atoms;
  return [...atoms, { kind: "logic", operator: "and", operands: constraints, type: first.type, span: first.span }];
}

/** With constraints, one more is for steps from outside of which nobody knows anything: whatever is fair may be enabled. */
export function labelsOf({ behaviours, constraints }: Model, { labels }: StepClasses): StepClasses["labels"] {
  return constraints.length === 0 ? labels : [...labels, { fair: [...behaviours.fairness.keys()], events: [] }];
}

/** States outside the constraints are not counted, but there are no more than steps that were cut. */
export function graphSize({ constraints }: Model, { states, transitions, cut }: Verdict["statistics"]): GraphSize {
  const hasMore = constraints.length > 0;
  return { states: hasMore ? states + cut : states, steps: transitions + cut, hasMore };
}

/** What a search has to write down, so that there is a graph when all states are visited. */
export function recordingOf(model: Model, classes: StepClasses): RecordingOptions {
  const shift = shiftFor(0, classes.labels.length) ?? 0;
  return { classes, atoms: model.behaviours.atoms, refinements: fairRefinements(model), shift };
}

/** A graph, as it looks to the models that are refined: as long as there is enough room to find that out. */
export function withImages(
  model: Model,
  { graph, numberOf, failed }: BuiltGraph<State>,
  images: readonly GraphImage[],
  naming?: Naming,
): ImagedGraph | Crowded {
  const behaviours = images.map((image) => new AbstractEngine(graph, image, images[0]!.from));
  const crowded = behaviours.find((behaviour) => behaviour.crowded !== undefined)?.crowded;
  if (crowded !== undefined) return { kind: "crowded", crowded: model.networks.length + crowded };
  const abstract = new Map(fairRefinements(model).map((one, at) => [one, behaviours[at]!]));
  return { graph, numberOf, failed, abstract, naming };
}
