/**
 * Breadth-first search over product states. It ends at the first step of the code that no model state can follow or
 * that violates the contract, so the path to that step is a shortest one.
 */

import type { Protocol, Report } from "../protocol/definition/index.ts";
import { Complaint } from "../protocol/runtime/index.ts";
import { isActiveStep } from "./activity.ts";
import { Calls } from "./code/calls.ts";
import { CargoKeys } from "./code/cargo.ts";
import type { CodeNode } from "./code/node.ts";
import { type LegacyFigures, type LegacyOptions, LegacyStatistics } from "./legacy-statistics.ts";
import type { Explained } from "./model/adversary.ts";
import type { Sides, Successor } from "./outcome.ts";
import type { Parting, StatePair } from "./pairs.ts";
import type { Pausable, Runner, Stop } from "./pausable.ts";
import { rehearse } from "./rehearsal.ts";
import { retrace } from "./replay.ts";
import { Standstills } from "./standstills.ts";
import { Successors } from "./successors.ts";

export interface Exploration extends Omit<Sides, "calls"> {
  readonly protocol: Pick<Protocol, "contract" | "goal" | "waits">;
  readonly mostPairs: number;
  /** If set, only this path is replayed. */
  readonly replay?: readonly string[] | undefined;
  readonly runner: Runner;
  readonly legacy?: LegacyOptions | undefined;
}

/** How far the goal check got. */
export interface GoalProgress {
  /** The number of product states from which the goal is reached, and the most steps that this takes. */
  readonly reached: number;
  readonly longest: number;
  /** Whether every requested product state has been tried. */
  readonly isFinished: boolean;
  /** The first run that was abandoned at `Goal.maxSteps`. */
  readonly givenUp?: Parting | undefined;
}

export interface Compared extends Report {
  /** Whether all product states were explored. */
  readonly isComplete: boolean;
  /**
   * Whether the search and the repetition of all calls ended without a violation, either completely or at the product
   * state limit.
   */
  readonly isSearched: boolean;
  /** Whether the code has done anything but start, restart and set timers. */
  readonly isActive: boolean;
  readonly goal: GoalProgress;
  readonly legacy: LegacyFigures;
  readonly parting?: Parting;
  readonly stop?: Stop;
}

/** What one pass has found so far. It is up to date at any moment, because the search may be ended from outside. */
interface Found {
  isComplete: boolean;
  isSearched: boolean;
  isActive: boolean;
  goal: { -readonly [Field in keyof GoalProgress]: GoalProgress[Field] };
  parting?: Parting | undefined;
}

const nothingFound = (): Found => ({
  isComplete: false,
  isSearched: false,
  isActive: false,
  goal: { reached: 0, longest: 0, isFinished: false },
});

/**
 * After a run of the goal check was abandoned, later product states may still show a violation. Each such run is
 * expensive.
 */
const maxRunsGivenUp = 10;

export async function explorePairs(exploration: Exploration): Promise<Compared> {
  const search = new PairSearch(exploration);
  const result = await exploration.runner.run(search.run(), search.progress);
  return search.outcome("stop" in result ? result.stop : undefined);
}

class PairSearch {
  readonly #search: Exploration;
  readonly #pairs: StatePair[] = [];
  readonly #known = new Set<string>();
  readonly #taken = new Set<string>();
  readonly #cargoKeys = new CargoKeys();
  #steps = 0;
  #cut = 0;
  #unsent = 0;
  #found = nothingFound();
  #legacy: LegacyStatistics;
  /** The value of `restartCauses()` at the start of this pass. */
  #learnt = 0;
  /** The product state that is being expanded. */
  #current: StatePair | undefined;

  constructor(search: Exploration) {
    this.#search = search;
    this.#legacy = new LegacyStatistics(search.model.machine, search.legacy);
  }

  /** Runs the search, restarting it whenever the code turns out to distinguish states that were merged. */
  *run(): Pausable<void> {
    for (;;) {
      this.#learnt = this.#lessons();
      try {
        yield* this.#explore();
      } catch (complaint) {
        // Thrown by a function of the definition that is not part of a step, such as `inputs`.
        if (!(complaint instanceof Complaint) || !this.#current) throw complaint;
        this.#found.parting = { pair: this.#current, complaint };
      }
      if (this.#isRight()) break;
      this.#found = nothingFound();
      this.#legacy = new LegacyStatistics(this.#search.model.machine, this.#search.legacy);
      this.#pairs.length = 0;
      this.#known.clear();
      this.#taken.clear();
      [this.#steps, this.#cut, this.#unsent] = [0, 0, 0];
    }
    // If a program printed extra output, its answers cannot be matched to the calls, so that error takes precedence.
    this.#found.parting = this.#complaintAbout((node) => node.end(), this.#found.parting?.pair) ?? this.#found.parting;
  }

  readonly progress = () => ({ pairs: this.#pairs.length, steps: this.#steps });

  #lessons = (): number => this.#search.nodes.reduce((sum, { lessons }) => sum + lessons, 0);

  #isRight = (): boolean => this.#lessons() === this.#learnt;

  *#explore(): Pausable<void> {
    const { protocol, replay } = this.#search;
    const found = this.#found;
    const sides: Sides = { ...this.#search, calls: new Calls(protocol.contract), waits: protocol.waits };
    const successors = new Successors(sides);
    const first = successors.first();
    this.#current = "pair" in first ? first.pair : first[0];
    if ("pair" in first) found.parting = first;
    else if (replay) this.#again(replay, first, sides, successors);
    else yield* this.#breadthFirst(first, successors);
    yield;
    if (!replay || "pair" in first) found.parting = this.#impurity(found.parting) ?? found.parting;
    if (found.parting) return;
    found.isSearched = true;
    yield* this.#checkGoal(sides, successors);
  }

  *#breadthFirst(first: readonly StatePair[], successors: Successors): Pausable<void> {
    const found = this.#found;
    const legacy = this.#legacy;
    const pairs = this.#pairs;
    found.parting = this.#complaintAbout((node) => rehearse(node, this.#search), first[0]);
    if (found.parting) return;
    for (const pair of first) this.#add(pair);
    let at = 0;
    for (; at < pairs.length && pairs.length < this.#search.mostPairs && this.#isRight(); at++) {
      yield;
      this.#current = pairs[at]!;
      for (const successor of successors.of(this.#current)) {
        if (successor.kind === "parting") {
          found.parting = successor.parting;
          return;
        }
        this.#count(successor);
        legacy.count(successor);
      }
      legacy.expanded(this.#current);
    }
    found.isComplete = at === pairs.length;
  }

  /** Repeats all calls to detect impurity, which would invalidate any other finding. */
  #impurity(found?: Parting): Parting | undefined {
    return found?.complaint ? undefined : this.#complaintAbout((node) => node.repeat(), this.#pairs[0] ?? found?.pair);
  }

  /** Replays a single path. */
  #again(way: readonly string[], first: readonly StatePair[], sides: Sides, successors: Successors): void {
    const { pairs, parting } = retrace(way, first, successors, sides.model.machine);
    this.#pairs.push(...pairs);
    this.#found.parting = parting;
    this.#found.isComplete = true;
  }

  /** Finds the first product state from which the code does not reach its goal. */
  *#checkGoal(sides: Sides, successors: Successors): Pausable<void> {
    const { protocol, legacy } = this.#search;
    const found = this.#found;
    const pairs = this.#pairs;
    const stride = legacy?.progress ?? 1;
    if (!protocol.goal || stride === 0) return;
    const standstills = new Standstills(sides, successors, protocol.goal, protocol.waits);
    let givenUp = 0;
    for (let at = 0; at < pairs.length; at += stride) {
      yield;
      const pair = pairs[at]!;
      const standstill = standstills.from(pair);
      if (!standstill) found.goal.reached++;
      else if (standstill.ending === "endless") {
        found.goal.givenUp ??= { pair, standstill };
        if (++givenUp === maxRunsGivenUp) return;
      } else {
        found.parting = { pair, standstill };
        return;
      }
      found.goal.longest = standstills.longest;
    }
    found.goal.isFinished = true;
  }

  outcome(stop: Stop | undefined): Compared {
    const { nodes, model } = this.#search;
    // A pass that was stopped before it could be repeated has merged states that differ.
    const { parting, ...found } = stop && !this.#isRight() ? nothingFound() : this.#found;
    const own = ["action", "step", "handler"] as const;
    const kinds = new Set(nodes.flatMap(({ parts }) => parts.map(({ kind }) => kind)));
    const actions = [...kinds].flatMap((kind) => own.flatMap((one) => model.actionsOf(kind, one)));
    // Skip actions that only write ghosts or a history, such as queries: they have no body here and no observable
    // effect.
    const visible = actions.filter(({ kind, body }) => kind !== "action" || body.length > 0);
    const never = [...new Set(visible.map(({ name }) => name))].filter((name) => !this.#taken.has(name));
    const steps = this.#steps;
    const cut = this.#cut;
    const unsent = this.#unsent;
    const figures = { pairs: this.#pairs.length, steps, cut, unsent, never, legacy: this.#legacy.figures(this.#pairs) };
    return { ...figures, ...found, ...(parting ? { parting } : {}), ...(stop ? { stop } : {}) };
  }

  #count(successor: Exclude<Successor, { kind: "parting" }>): void {
    switch (successor.kind) {
      case "pair":
        this.#take(successor.ways);
        if (successor.happening.kind === "code") this.#steps++;
        if (successor.happening.kind === "round") this.#steps += successor.happening.shares.length;
        this.#found.isActive ||= isActiveStep(successor, this.#search.nodes);
        this.#add(successor.pair);
        return;
      case "cut":
        this.#take(successor.ways ?? []);
        this.#cut += successor.count;
        return;
      case "unsent":
        this.#unsent++;
        return;
      case "nothing":
    }
  }

  #take(ways: readonly Explained[]): void {
    for (const { steps } of ways) for (const { label } of steps) this.#taken.add(label.action.name);
  }

  #add(pair: StatePair): void {
    const { model } = this.#search;
    const key = [
      pair.waiting.join(),
      this.#cargoKeys.of(pair.cargo),
      ...pair.nodes.map(({ id }) => id),
      ...pair.states.map((state) => model.sight.key(state)).sort(),
    ].join("\n");
    if (this.#known.has(key)) return;
    this.#known.add(key);
    this.#pairs.push(pair);
  }

  #complaintAbout(act: (node: CodeNode) => void, pair = this.#pairs[0]!): Parting | undefined {
    try {
      for (const node of this.#search.nodes) act(node);
      return undefined;
    } catch (complaint) {
      if (complaint instanceof Complaint) return { pair, complaint };
      throw complaint;
    }
  }
}
