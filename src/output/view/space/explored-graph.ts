/**
 * The explored state graph of the web UI. It runs a breadth-first search with the compiled engine, and stores every
 * state in full with the step that found it, so that states can be grouped and inspected later. It continues past
 * violations, and uses no symmetry reduction, because a user's expression may distinguish members.
 */
import { TupleSet } from "../../../base/tuples/index.ts";
import { fromPlain, toPlain } from "../../../checker/driver/index.ts";
import {
  assembleProbe,
  type Layout,
  layOut,
  openProbe,
  type Probe,
  withDoubledCapacity,
} from "../../../checker/engine/index.ts";
import type { State } from "../../../checker/interpreter/index.ts";
import { AbstractSteps } from "../../../checker/search/index.ts";
import { boundsText } from "../../report/index.ts";
import type { Extent, GraphNode } from "./data.ts";
import type { Stepper } from "./stepper.ts";

/** The maximum number of states that are drawn individually. */
export const maxNodes = 2000;
/** The depth limit. The path to a state must be short enough to replay in the interpreter and draw as a run. */
const maxLevels = 5000;
const maxBytes = 256 * 2 ** 20;
const maxImages = 20_000;
/** The memory per state of the arrays below and of a chart. */
const bytesPerState = 48;

interface Limits {
  readonly bytes?: number;
  readonly levels?: number;
}

export class ExploredGraph {
  readonly stepper: Stepper;
  readonly layout: Layout;
  readonly rows: TupleSet;
  /**
   * For each discovered state: its parent, the index of the step among the parent's steps, and the action. An initial
   * state has parent and action -1.
   */
  readonly parents: number[] = [];
  readonly ordinals: number[] = [];
  readonly actions: number[] = [];
  /**
   * Indexed by visited state. `successors` covers only the first `maxNodes` states, and maps each successor to the
   * first action that leads to it.
   */
  readonly flaws: GraphNode["flaw"][] = [];
  readonly successors: Map<number, number>[] = [];
  /** The first state of each level. */
  readonly levels: number[] = [];
  readonly stepsByAction: number[];
  readonly #limits: Limits;
  readonly #probe: Probe;
  readonly #invariants: (() => void)[] = [];
  readonly #stepProperties: (() => void)[] = [];
  #levelEnd = 0;
  #transitions = 0;
  #constrained = 0;
  #limit: Extent["end"];
  #crowded: number | undefined;
  /** These fields describe the state that is being visited. */
  #ordinal = 0;
  #violationCount = 0;
  #isDeadlock = false;
  readonly #outside: Uint32Array[] = [];

  constructor(stepper: Stepper, limits: Limits = {}, layout = layOut(stepper.machine.model)) {
    this.stepper = stepper;
    this.layout = layout;
    this.#limits = limits;
    this.rows = new TupleSet(layout.wordCount);
    this.stepsByAction = layout.model.actions.map(() => 0);
    this.#probe = this.#open();
    for (const [ordinal, state] of stepper.initial.states.entries()) {
      this.#transitions += 1;
      const words = stepper.isInside(state) ? layout.encode(toPlain(layout, state)) : undefined;
      if (!words) this.#constrained += 1;
      else if ("crowded" in words) this.#crowded ??= words.crowded;
      else this.#enter(words, -1, ordinal, -1);
    }
  }

  /**
   * The progress of the search. States that are discovered but not yet visited do not count, because they have not been
   * checked.
   */
  get extent(): Extent {
    return {
      states: this.flaws.length,
      transitions: this.#transitions,
      depth: this.levels.length,
      cut: this.#probe.cut() + this.#constrained,
      end: this.#limit ?? (this.flaws.length === this.rows.size ? "complete" : undefined),
    };
  }

  get title(): string {
    const { model } = this.layout;
    return `${model.name} ${boundsText(model, this.extent)}`.trim();
  }

  /**
   * Visits states until `isEnough` returns true, and returns the graph. If the state layout overflows, the search
   * restarts in a new graph, which is returned instead.
   */
  search(isEnough: (graph: ExploredGraph) => boolean): ExploredGraph {
    while (this.#crowded === undefined) {
      if (this.#limit || this.flaws.length === this.rows.size || isEnough(this)) return this;
      this.#visit(this.flaws.length);
    }
    return new ExploredGraph(this.stepper, this.#limits, withDoubledCapacity(this.layout, this.#crowded)).search(
      isEnough,
    );
  }

  state(number: number): State {
    return fromPlain(this.layout, this.stepper.machine, this.layout.decode(this.rows.row(number)));
  }

  numberOf(state: State): number | undefined {
    const words = this.layout.encode(toPlain(this.layout, state));
    return "crowded" in words ? undefined : this.rows.lookUp(words);
  }

  /** Returns the path to a state, as the index of an initial state followed by the index of each step. */
  pathTo(number: number): readonly number[] {
    const path: number[] = [];
    for (let at = number; at >= 0; at = this.parents[at]!) path.push(this.ordinals[at]!);
    return path.reverse();
  }

  #open(): Probe {
    const { properties, actions } = this.layout.model;
    const checked = [...properties.keys()].filter((at) => properties[at]!.kind !== "reachable");
    const assembly = assembleProbe(this.layout, checked, { everyImage: true });
    const abstract = new Map(
      [...assembly.images].map(([at, image]) => [at, new AbstractSteps(image.abstract, maxImages)]),
    );
    const noteViolation = () => void this.#violationCount++;
    const crowded = (capacityIndex: number) => {
      this.#crowded ??= capacityIndex;
    };
    const deadlock = () => {
      this.#isDeadlock = this.stepper.checksDeadlock;
    };
    const probe = openProbe(assembly, {
      emit: (action) => this.#emit(action),
      violated: noteViolation,
      failed: noteViolation,
      fail: (action) => (action === actions.length ? deadlock() : noteViolation()),
      deadlock,
      crowded,
      image: (at) => {
        const answer = abstract.get(at)!.allows(probe.images.get(at)!);
        if (answer === "refused") noteViolation();
        else if (answer !== "allowed") crowded(assembly.images.get(at)!.capacityIdOffset + answer.crowded);
      },
    });
    for (const { position, isStepProperty } of assembly.properties)
      (isStepProperty ? this.#stepProperties : this.#invariants).push(probe.properties.get(position)!);
    return probe;
  }

  #visit(number: number): void {
    if (number === this.#levelEnd) {
      if (this.levels.length === (this.#limits.levels ?? maxLevels)) {
        this.#limit = "depth";
        return;
      }
      this.levels.push(number);
      this.#levelEnd = this.rows.size;
    }
    this.#ordinal = 0;
    this.#violationCount = 0;
    this.#isDeadlock = false;
    if (number < maxNodes) this.successors.push(new Map());
    this.#check(this.rows.row(number));
    const isWrong = this.#violationCount > 0 || (this.levels.length === 1 && this.#violatesInitialRefinement(number));
    this.#probe.expand();
    while (this.#outside.length > 0) this.#check(this.#outside.pop()!);
    this.flaws.push(isWrong || this.#isDeadlock ? "state" : this.#violationCount > 0 ? "step" : undefined);
  }

  #check(words: Uint32Array): void {
    this.#probe.load(words);
    for (const check of this.#invariants) check();
  }

  /** Checks the initial condition of refinements with the interpreter, because it is not compiled. */
  #violatesInitialRefinement(number: number): boolean {
    const { stepper } = this;
    return (
      this.#probe.images.size > 0 && stepper.flawsOfStep(stepper.initial.states[this.ordinals[number]!]!).length > 0
    );
  }

  #emit(action: number): void {
    const from = this.flaws.length;
    const ordinal = this.#ordinal++;
    this.#transitions += 1;
    this.stepsByAction[action]! += 1;
    for (const check of this.#stepProperties) check();
    const inside = this.#probe.inside();
    if (inside === 1) this.#enter(this.#probe.successor, from, ordinal, action);
    else if (inside === 0) {
      this.#constrained += 1;
      this.#outside.push(this.#probe.successor.slice());
    } else this.#violationCount += 1;
  }

  #enter(words: Uint32Array, parent: number, ordinal: number, action: number): void {
    if (this.#limit) return;
    const number = this.rows.intern(words);
    if (number < maxNodes && !this.successors[parent]?.has(number)) this.successors[parent]?.set(number, action);
    if (number < this.parents.length) return;
    this.parents.push(parent);
    this.ordinals.push(ordinal);
    this.actions.push(action);
    if (this.rows.bytes + number * bytesPerState > (this.#limits.bytes ?? maxBytes)) this.#limit = "memory";
  }
}
