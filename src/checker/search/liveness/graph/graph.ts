/**
 * The state graph, in compressed sparse row form:
 *
 *     offsets    | 0 | start of state 1 | start of state 2 | ... | end |   uint32 per state
 *     steps      | (target << shift) + label | ...                         uint32 per step
 *     wide       | label | ...                                             uint16 per step, if labels do not fit above
 *     valuation  | 0 | index for state 1 | ...                             uint8, uint16 or uint32 per state
 *     valuations   the distinct bit vectors of atom values
 *
 * States are numbered from 1 in breadth-first order, or in the order in which walks visited them. Number 0 (`outside`)
 * stands for all unexplored states: a step to it is enabled, but a bound or a limit cut it off. A state that fails the
 * constraints is in the graph, but every step that changes it leads to 0.
 *
 * A label lists the fairness conditions and events that a step counts as. The graph does not distinguish steps with the
 * same label.
 */

import { assert } from "../../../../base/support/index.ts";
import { TupleSet } from "../../../../base/tuples/index.ts";
import type { Annotations } from "./annotations.ts";

/** A step: the numbers of its target, its label and, with symmetry reduction, its annotation. */
export interface GraphStep {
  readonly target: number;
  readonly label: number;
  readonly annotation?: number;
}

/** The fairness conditions and events that a step counts as. */
export interface StepLabel {
  /** Indices of fairness conditions. */
  readonly fair: readonly number[];
  /** Indices of events. */
  readonly events: readonly number[];
  /** Set if the step satisfies its fairness conditions when it is taken, but does not enable them. */
  readonly isAided?: true;
  /** The kind of fault that the step is, if any. It affects which lasso is shown, but no verdict. */
  readonly fault?: string;
  /** What a verdict calls the step, if no fairness requires it and the model has bounds. */
  readonly name?: string;
}

/** For each label, 1 if its steps enable some fairness condition. */
export const enablingLabels = (labels: readonly StepLabel[]): Uint8Array =>
  Uint8Array.from(labels, ({ fair, isAided }) => (fair.length > 0 && !isAided ? 1 : 0));

export interface GraphSize {
  /** An upper bound on the number of states. */
  readonly states: number;
  /** An upper bound on the number of steps from states that satisfy the constraints. */
  readonly steps: number;
  /** Whether `steps` may be exceeded, because of states outside the constraints or because the size is an estimate. */
  readonly hasMore: boolean;
  /** Whether the model may have more states. The graph then has the first `states`, and steps to others are cut off. */
  readonly isPartial?: boolean;
}

/** The states that a graph numbers first. */
export interface GraphStart<State, Visited = State> {
  readonly initial: readonly State[];
  /** In a partial graph: further states, each of which is an initial state or a successor of an earlier one. */
  readonly visited?: readonly Visited[];
}

/**
 * Returns the number of bits that a label takes in a step word, or undefined if label and target do not fit in 32 bits.
 */
export function shiftFor(states: number, labels: number): number | undefined {
  const bits = labels <= 1 ? 0 : 32 - Math.clz32(labels - 1);
  return (states + 1) * 2 ** bits <= 2 ** 32 ? bits : undefined;
}

/** The target of a step that a bound cut off. */
export const outside = 0;

/** The structure of a graph, without its valuations. */
type GraphStructure = Pick<
  StateGraph,
  "initial" | "size" | "labels" | "offsets" | "steps" | "shift" | "wide" | "orbits"
>;

export class StateGraph {
  readonly initial: readonly number[];
  readonly size: number;
  readonly labels: readonly StepLabel[];
  /** The index of each state's first step. One extra entry marks the end of the last state. */
  readonly offsets: Uint32Array;
  /** One word per step: `target << shift | label`. */
  readonly steps: Uint32Array;
  readonly shift: number;
  /** The label of each step, if labels do not fit in `steps`. */
  readonly wide: Uint16Array | undefined;
  /** With symmetry reduction: the annotation number of each step, and the annotations. */
  readonly orbits?: { readonly ofStep: Uint32Array; readonly annotations: Annotations };
  /** For each state, its index in `valuations`. */
  readonly valuation: Uint8Array | Uint16Array | Uint32Array;
  readonly valuations: readonly Uint32Array[];

  constructor(
    { initial, size, labels, offsets, steps, shift, wide, orbits }: GraphStructure,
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

  /** Whether a step is non-stuttering. A self-loop counts if it leads to a different state of the same orbit. */
  changes(state: number, step: number): boolean {
    const { orbits } = this;
    return this.target(step) !== state || (orbits?.annotations.renames(orbits.ofStep[step] as number) ?? false);
  }

  /** Maps each fairness condition before a step to the corresponding condition after it. Undefined for the identity. */
  conditionsAfter(step: number): readonly number[] | undefined {
    if (!this.orbits) return undefined;
    const { annotations, ofStep } = this.orbits;
    const annotation = ofStep[step] as number;
    return annotations.renames(annotation) ? annotations.conditions(annotation) : undefined;
  }

  /** Whether an atom holds in the states that have this valuation. */
  isTrue(valuation: number, atom: number): boolean {
    return ((this.valuations[valuation]?.[atom >>> 5] ?? 0) & (1 << (atom & 31))) !== 0;
  }

  get bytes(): number {
    const { size, steps, wide, valuation, orbits } = this;
    return 4 * (size + 2) + valuation.byteLength + steps.length * (4 + (wide ? 2 : 0) + (orbits ? 4 : 0));
  }
}

/** A graph under construction, written state by state. */
export class GraphDraft {
  readonly initial: number[] = [];
  readonly labels: readonly StepLabel[];
  readonly offsets: Uint32Array;
  steps: Uint32Array;
  readonly shift: number;
  wide: Uint16Array | undefined;
  orbits: StateGraph["orbits"];
  readonly atomWords: number;
  /** The atom bits, `atomWords` words per state. */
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

  /** Starts the next state. Subsequent steps belong to it. */
  startState(): void {
    this.size += 1;
    assert(this.size < this.offsets.length - 1, "the graph has no more states than the earlier search found");
    this.offsets[this.size] = this.stepCount;
  }

  /** Ensures capacity for `count` steps. */
  ensureCapacity(count: number): void {
    if (count <= this.steps.length) return;
    assert(this.#hasMore, "the graph has no more steps than the earlier search found");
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
    this.ensureCapacity(at + 1);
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

/** Builds a graph from its structure and `atomWords` words of atom bits per state. */
export function stateGraphOf(shape: GraphStructure, atoms: Uint32Array, atomWords: number): StateGraph {
  return new StateGraph(shape, internValuations(atoms, atomWords, shape.size));
}

const recentBits = 12;

/** Interns the rows of atom bits, using the narrowest index type that fits. */
function internValuations(
  atoms: Uint32Array,
  words: number,
  size: number,
): { readonly valuation: StateGraph["valuation"]; readonly valuations: readonly Uint32Array[] } {
  if (words === 0) return { valuation: new Uint8Array(size + 1), valuations: [new Uint32Array(0)] };
  const rows = new TupleSet(words);
  let valuation: StateGraph["valuation"] = new Uint8Array(size + 1);
  let indexLimit = 2 ** 8;
  // A direct-mapped cache of one-word rows, which are the common case, and their numbers.
  const recentRows = new Uint32Array(2 ** recentBits);
  const recentNumbers = new Int32Array(2 ** recentBits).fill(-1);
  for (let state = 1; state <= size; state++) {
    const row = atoms[state * words] as number;
    const at = Math.imul(row, 0x9e3779b1) >>> (32 - recentBits);
    let number = recentNumbers[at] as number;
    if (words > 1 || number < 0 || recentRows[at] !== row) {
      number = rows.intern(atoms, state * words);
      recentRows[at] = row;
      recentNumbers[at] = number;
    }
    if (number === indexLimit) {
      valuation = indexLimit === 2 ** 8 ? new Uint16Array(valuation) : new Uint32Array(valuation);
      indexLimit *= indexLimit;
    }
    valuation[state] = number;
  }
  return { valuation, valuations: Array.from({ length: rows.size }, (_none, number) => rows.row(number)) };
}
