/**
 * The graph of all states and steps, in typed arrays: 4 bytes for a step as long as its target and its label fit into 32
 * bits, 4 for a state, and the number of its valuation. States are numbered from 1 in the order of a breadth-first search;
 * number 0 stands for everything that nobody looked at: a step there is enabled but leads nowhere, because a bound cut it.
 * A state outside the constraints was looked at, so it is there, but all steps that change it lead to number 0.
 *
 * A label says what a step counts for: conditions of fairness, and events that formulas mention. Steps with the same
 * label are not told apart here.
 */
import { assert } from "../../../../base/source/index.ts";
import { NumberedRows } from "../../search/numbered-rows.ts";
import type { Annotations } from "./annotations.ts";

/** A step of the graph, by the numbers of its target, its label and, among orbits, its annotation. */
export interface GraphStep {
  readonly target: number;
  readonly label: number;
  readonly annotation?: number;
}

/** What steps of a label count for. */
export interface StepLabel {
  /** Positions of conditions of fairness. */
  readonly fair: readonly number[];
  /** Positions of events. */
  readonly events: readonly number[];
}

export interface GraphSize {
  /** At most so many, in the order in which they are found. */
  readonly states: number;
  /** Of states inside the constraints: at most so many. */
  readonly steps: number;
  /** Whether there may be more steps: outside the constraints, or where the size is a guess. */
  readonly hasMore: boolean;
}

/** Bits that labels take beside a target; undefined when they do not fit. */
export function shiftFor(states: number, labels: number): number | undefined {
  const bits = labels <= 1 ? 0 : 32 - Math.clz32(labels - 1);
  return (states + 1) * 2 ** bits <= 2 ** 32 ? bits : undefined;
}

/** Of a step that leads outside. */
export const outside = 0;

/** States and steps without what is true of them. */
type Shape = Pick<StateGraph, "initial" | "size" | "labels" | "offsets" | "steps" | "shift" | "wide" | "orbits">;

export class StateGraph {
  readonly initial: readonly number[];
  readonly size: number;
  readonly labels: readonly StepLabel[];
  /** Where the steps of a state start; one more entry ends the last. */
  readonly offsets: Uint32Array;
  /** target << shift | label. */
  readonly steps: Uint32Array;
  readonly shift: number;
  /** Labels by step, where they do not fit beside the target. */
  readonly wide: Uint16Array | undefined;
  /** Where states stand for their orbits: by step, the number of its annotation. */
  readonly orbits?: { readonly ofStep: Uint32Array; readonly annotations: Annotations };
  /** By state: which of `valuations` its predicates have. */
  readonly valuation: Uint8Array | Uint16Array | Uint32Array;
  readonly valuations: readonly Uint32Array[];

  constructor(
    { initial, size, labels, offsets, steps, shift, wide, orbits }: Shape,
    { valuation, valuations }: Pick<StateGraph, "valuation" | "valuations">,
  ) {
    this.initial = initial;
    this.size = size;
    this.labels = labels;
    this.offsets = offsets;
    this.steps = steps;
    this.shift = shift;
    this.wide = wide;
    this.orbits = orbits;
    this.valuation = valuation;
    this.valuations = valuations;
  }

  target(step: number): number {
    return (this.steps[step] as number) >>> this.shift;
  }

  label(step: number): number {
    return this.wide ? (this.wide[step] as number) : (this.steps[step] as number) & ((1 << this.shift) - 1);
  }

  stepAt(step: number): GraphStep {
    return { target: this.target(step), label: this.label(step), annotation: this.orbits?.ofStep[step] };
  }

  /** Whether a step from this state changes something: it may lead to another state of the same orbit. */
  changes(state: number, step: number): boolean {
    const { orbits } = this;
    return this.target(step) !== state || (orbits?.annotations.renames(orbits.ofStep[step] as number) ?? false);
  }

  /** By condition of fairness before a step, which one it is behind it; undefined where all stay what they are. */
  conditionsAfter(step: number): readonly number[] | undefined {
    if (!this.orbits) return undefined;
    const { annotations, ofStep } = this.orbits;
    const annotation = ofStep[step] as number;
    return annotations.renames(annotation) ? annotations.conditions(annotation) : undefined;
  }

  /** Whether a predicate holds in states with this valuation. */
  isTrue(valuation: number, atom: number): boolean {
    return ((this.valuations[valuation]?.[atom >>> 5] ?? 0) & (1 << (atom & 31))) !== 0;
  }

  get bytes(): number {
    const { size, steps, wide, valuation, orbits } = this;
    return 4 * (size + 2) + valuation.byteLength + steps.length * (4 + (wide ? 2 : 0) + (orbits ? 4 : 0));
  }
}

/** A graph that is being written, state by state. */
export class GraphDraft {
  readonly initial: number[] = [];
  readonly labels: readonly StepLabel[];
  readonly offsets: Uint32Array;
  steps: Uint32Array;
  readonly shift: number;
  wide: Uint16Array | undefined;
  orbits: StateGraph["orbits"];
  readonly atomWords: number;
  /** `atomWords` words for each state: bits by predicate. */
  readonly atoms: Uint32Array;
  size = 0;
  stepCount = 0;
  readonly #hasMore: boolean;

  constructor(
    { states, steps, hasMore }: GraphSize,
    labels: readonly StepLabel[],
    atomCount: number,
    annotations?: Annotations,
  ) {
    this.orbits = annotations && { annotations, ofStep: new Uint32Array(steps) };
    this.labels = labels;
    this.#hasMore = hasMore;
    const shift = shiftFor(states, labels.length);
    this.shift = shift ?? 0;
    this.offsets = new Uint32Array(states + 2);
    this.steps = new Uint32Array(steps);
    this.wide = shift === undefined ? new Uint16Array(steps) : undefined;
    this.atomWords = Math.ceil(atomCount / 32);
    this.atoms = new Uint32Array(this.atomWords * (states + 1));
  }

  /** The steps that follow are those of the next state. */
  startState(): void {
    this.size += 1;
    assert(this.size < this.offsets.length - 1, "there are more states than were found before");
    this.offsets[this.size] = this.stepCount;
  }

  /** There have to be so many steps. */
  makeRoom(count: number): void {
    if (count <= this.steps.length) return;
    assert(this.#hasMore, "there are more steps than were found before");
    const length = Math.max(count, 2 * this.steps.length);
    const { steps, wide, orbits } = this;
    this.steps = new Uint32Array(length);
    this.steps.set(steps);
    if (orbits) {
      this.orbits = { ...orbits, ofStep: new Uint32Array(length) };
      this.orbits.ofStep.set(orbits.ofStep);
    }
    if (!wide) return;
    this.wide = new Uint16Array(length);
    this.wide.set(wide);
  }

  addStep(target: number, label: number): void {
    const at = this.stepCount;
    this.makeRoom(at + 1);
    this.stepCount = at + 1;
    this.steps[at] = this.wide ? target : ((target << this.shift) | label) >>> 0;
    if (this.wide) this.wide[at] = label;
  }

  setAtom(atom: number): void {
    const at = this.size * this.atomWords + (atom >>> 5);
    this.atoms[at] = ((this.atoms[at] ?? 0) | (1 << (atom & 31))) >>> 0;
  }

  finish(): StateGraph {
    this.offsets[this.size + 1] = this.stepCount;
    this.steps = this.steps.subarray(0, this.stepCount);
    return stateGraphOf(this, this.atoms, this.atomWords);
  }
}

/** `atoms`: by state, words of bits by predicate. */
export function stateGraphOf(shape: Shape, atoms: Uint32Array, atomWords: number): StateGraph {
  return new StateGraph(shape, numbered(atoms, atomWords, shape.size));
}

/** Numbers for the different rows of bits. */
function numbered(
  atoms: Uint32Array,
  words: number,
  size: number,
): { readonly valuation: StateGraph["valuation"]; readonly valuations: readonly Uint32Array[] } {
  if (words === 0) return { valuation: new Uint8Array(size + 1), valuations: [new Uint32Array(0)] };
  const rows = new NumberedRows(words);
  let valuation: StateGraph["valuation"] = new Uint8Array(size + 1);
  let room = 2 ** 8;
  for (let state = 1; state <= size; state++) {
    const isAsBefore = words === 1 && state > 1 && atoms[state] === atoms[state - 1];
    const number: number = isAsBefore ? (valuation[state - 1] as number) : rows.numberOf(atoms, state * words);
    if (number === room) {
      valuation = room === 2 ** 8 ? new Uint16Array(valuation) : new Uint32Array(valuation);
      room *= room;
    }
    valuation[state] = number;
  }
  return { valuation, valuations: Array.from({ length: rows.size }, (_none, number) => rows.row(number)) };
}
