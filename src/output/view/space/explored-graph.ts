/**
 * The explored state graph of the web UI. It runs a breadth-first search with the compiled engine, and stores every
 * state in full with the step that found it, so that states can be grouped and inspected later. It continues past
 * violations, and uses no symmetry reduction, because a user's expression may distinguish members.
 */
import type { TupleSet } from "../../../base/tuples/index.ts";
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
import { AbstractSteps, StoredSearch } from "../../../checker/search/index.ts";
import { boundsText } from "../../report/index.ts";
import type { Extent, GraphNode } from "./data.ts";
import type { Stepper } from "./stepper.ts";

/** The maximum number of states that are drawn individually. */
export const maxNodes = 2000;
/** The depth limit. The path to a state must be short enough to replay in the interpreter and draw as a run. */
const maxLevels = 5000;
const maxBytes = 256 * 2 ** 20;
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
  readonly levels: readonly number[];
  readonly stepsByAction: number[];
  readonly #limits: Limits;
  readonly #search: StoredSearch;
  readonly #probe: Probe;
  readonly #invariants: (() => void)[] = [];
  readonly #stepProperties: (() => void)[] = [];
  #constrained = 0;
  /** These fields describe the state that is being visited. */
  #ordinal = 0;
  #violationCount = 0;
  #isDeadlock = false;
  readonly #outside: Uint32Array[] = [];

  constructor(stepper: Stepper, limits: Limits = {}, layout = layOut(stepper.machine.model)) {
    this.stepper = stepper;
    this.layout = layout;
    this.#limits = limits;
    const { bytes = maxBytes, levels = maxLevels } = limits;
    this.#search = new StoredSearch(layout.wordCount, { bytes, bytesPerState, levels }, (number) =>
      this.#visit(number),
    );
    this.rows = this.#search.rows;
    this.levels = this.#search.levels;
    this.stepsByAction = layout.model.actions.map(() => 0);
    this.#probe = this.#open();
    for (const [ordinal, state] of stepper.initial.states.entries()) {
      const words = stepper.isInside(state) ? layout.encode(toPlain(layout, state)) : undefined;
      if (!words) this.#cutOff();
      else if ("crowded" in words) this.#search.noteOverflow(words.crowded);
      else this.#enter(words, -1, ordinal, -1);
    }
  }

  /**
   * The progress of the search. States that are discovered but not yet visited do not count, because they have not been
   * checked.
   */
  get extent(): Extent {
    return {
      states: this.#search.visited,
      transitions: this.#search.transitions,
      depth: this.levels.length,
      cut: this.#probe.cut() + this.#constrained,
      end: this.#search.end,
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
    const search = this.#search;
    while (search.crowded === undefined) {
      if (search.end || isEnough(this)) return this;
      search.visitNext();
    }
    const layout = withDoubledCapacity(this.layout, search.crowded);
    return new ExploredGraph(this.stepper, this.#limits, layout).search(isEnough);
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
    const abstract = new Map([...assembly.images].map(([at, image]) => [at, new AbstractSteps(image.abstract)]));
    const noteViolation = () => void this.#violationCount++;
    const crowded = (capacityId: number) => this.#search.noteOverflow(capacityId);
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
    const from = this.#search.visited;
    const ordinal = this.#ordinal++;
    this.stepsByAction[action]! += 1;
    for (const check of this.#stepProperties) check();
    const inside = this.#probe.inside();
    if (inside === 1) this.#enter(this.#probe.successor, from, ordinal, action);
    else if (inside === 0) {
      this.#cutOff();
      this.#outside.push(this.#probe.successor.slice());
    } else {
      this.#search.skip();
      this.#violationCount += 1;
    }
  }

  #cutOff(): void {
    this.#search.skip();
    this.#constrained += 1;
  }

  #enter(words: Uint32Array, parent: number, ordinal: number, action: number): void {
    const number = this.#search.add(words);
    if (number < maxNodes && !this.successors[parent]?.has(number)) this.successors[parent]?.set(number, action);
    if (number < this.parents.length) return;
    this.parents.push(parent);
    this.ordinals.push(ordinal);
    this.actions.push(action);
  }
}
