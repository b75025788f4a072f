/**
 * Breadth-first search over product states. It ends at the first step of the code that no model state can follow or
 * that violates the contract, so the path to that step is a shortest one.
 */

import type { Protocol, Report } from "../protocol/definition/index.ts";
import { ImplementationError } from "../protocol/runtime/index.ts";
import { isActiveStep } from "./activity.ts";
import { Calls } from "./code/calls.ts";
import { ExtraPayloadKeys } from "./code/extra-payloads.ts";
import type { CodeNode } from "./code/node.ts";
import { GoalChecker } from "./goal-checker.ts";
import { type LegacyCounts, type LegacyOptions, LegacyStatistics } from "./legacy-statistics.ts";
import type { Explained } from "./model/adversary.ts";
import type { Sides, Successor } from "./outcome.ts";
import type { Pausable, Runner, Stop } from "./pausable.ts";
import type { Divergence, ProductState } from "./product-state.ts";
import { runPurityPrecheck } from "./purity-precheck.ts";
import { replayPath } from "./replay.ts";
import { Successors } from "./successors.ts";

export interface Exploration extends Omit<Sides, "calls"> {
  readonly protocol: Pick<Protocol, "contract" | "goal" | "waits">;
  readonly maxPairs: number;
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
  readonly givenUp?: Divergence | undefined;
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
  readonly legacy: LegacyCounts;
  readonly divergence?: Divergence;
  readonly stop?: Stop;
}

/** What one pass has found so far. It is up to date at any moment, because the search may be ended from outside. */
interface Found {
  isComplete: boolean;
  isSearched: boolean;
  isActive: boolean;
  goal: { -readonly [Field in keyof GoalProgress]: GoalProgress[Field] };
  divergence?: Divergence | undefined;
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
  readonly #pairs: ProductState[] = [];
  readonly #known = new Set<string>();
  readonly #taken = new Set<string>();
  readonly #payloadKeys = new ExtraPayloadKeys();
  #steps = 0;
  #cut = 0;
  #unsent = 0;
  #found = nothingFound();
  #legacy: LegacyStatistics;
  /** The value of `restartCauses()` at the start of this pass. */
  #initialRestartCauses = 0;
  /** The product state that is being expanded. */
  #current: ProductState | undefined;

  constructor(search: Exploration) {
    this.#search = search;
    this.#legacy = new LegacyStatistics(search.model.machine, search.legacy);
  }

  /** Runs the search, restarting it whenever the code turns out to distinguish states that were merged. */
  *run(): Pausable<void> {
    for (;;) {
      this.#initialRestartCauses = this.#restartCauses();
      try {
        yield* this.#explore();
      } catch (implementationError) {
        // Thrown by a function of the definition that is not part of a step, such as `inputs`.
        if (!(implementationError instanceof ImplementationError) || !this.#current) throw implementationError;
        this.#found.divergence = { pair: this.#current, implementationError };
      }
      if (this.#isPassValid()) break;
      this.#found = nothingFound();
      this.#legacy = new LegacyStatistics(this.#search.model.machine, this.#search.legacy);
      this.#pairs.length = 0;
      this.#known.clear();
      this.#taken.clear();
      [this.#steps, this.#cut, this.#unsent] = [0, 0, 0];
    }
    // If a program printed extra output, its answers cannot be matched to the calls, so that error takes precedence.
    this.#found.divergence =
      this.#firstErrorOf((node) => node.end(), this.#found.divergence?.pair) ?? this.#found.divergence;
  }

  readonly progress = () => ({ pairs: this.#pairs.length, steps: this.#steps });

  #restartCauses = (): number => this.#search.nodes.reduce((sum, { restartCauses }) => sum + restartCauses, 0);

  #isPassValid = (): boolean => this.#restartCauses() === this.#initialRestartCauses;

  *#explore(): Pausable<void> {
    const { protocol, replay } = this.#search;
    const found = this.#found;
    const sides: Sides = { ...this.#search, calls: new Calls(protocol.contract), waits: protocol.waits };
    const successors = new Successors(sides);
    const first = successors.first();
    this.#current = "pair" in first ? first.pair : first[0];
    if ("pair" in first) found.divergence = first;
    else if (replay) this.#replayOnly(replay, first, sides, successors);
    else yield* this.#breadthFirst(first, successors);
    yield;
    if (!replay || "pair" in first) found.divergence = this.#impurity(found.divergence) ?? found.divergence;
    if (found.divergence) return;
    found.isSearched = true;
    yield* this.#checkGoal(sides, successors);
  }

  *#breadthFirst(first: readonly ProductState[], successors: Successors): Pausable<void> {
    const found = this.#found;
    const legacy = this.#legacy;
    const pairs = this.#pairs;
    found.divergence = this.#firstErrorOf((node) => runPurityPrecheck(node, this.#search), first[0]);
    if (found.divergence) return;
    for (const pair of first) this.#add(pair);
    let at = 0;
    for (; at < pairs.length && pairs.length < this.#search.maxPairs && this.#isPassValid(); at++) {
      yield;
      this.#current = pairs[at]!;
      for (const successor of successors.of(this.#current)) {
        if (successor.kind === "divergence") {
          found.divergence = successor.divergence;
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
  #impurity(found?: Divergence): Divergence | undefined {
    return found?.implementationError
      ? undefined
      : this.#firstErrorOf((node) => node.repeat(), this.#pairs[0] ?? found?.pair);
  }

  /** Replays a single path. */
  #replayOnly(path: readonly string[], first: readonly ProductState[], sides: Sides, successors: Successors): void {
    const { pairs, divergence } = replayPath(path, first, successors, sides.model.machine);
    this.#pairs.push(...pairs);
    this.#found.divergence = divergence;
    this.#found.isComplete = true;
  }

  /** Finds the first product state from which the code does not reach its goal. */
  *#checkGoal(sides: Sides, successors: Successors): Pausable<void> {
    const { protocol, legacy } = this.#search;
    const found = this.#found;
    const pairs = this.#pairs;
    const stride = legacy?.progress ?? 1;
    if (!protocol.goal || stride === 0) return;
    const livelocks = new GoalChecker(sides, successors, protocol.goal, protocol.waits);
    let givenUp = 0;
    for (let at = 0; at < pairs.length; at += stride) {
      yield;
      const pair = pairs[at]!;
      const livelock = livelocks.from(pair);
      if (!livelock) found.goal.reached++;
      else if (livelock.ending === "endless") {
        found.goal.givenUp ??= { pair, livelock };
        if (++givenUp === maxRunsGivenUp) return;
      } else {
        found.divergence = { pair, livelock };
        return;
      }
      found.goal.longest = livelocks.longest;
    }
    found.goal.isFinished = true;
  }

  outcome(stop: Stop | undefined): Compared {
    const { nodes, model } = this.#search;
    // A pass that was stopped before it could be repeated has merged states that differ.
    const { divergence, ...found } = stop && !this.#isPassValid() ? nothingFound() : this.#found;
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
    const statistics = {
      pairs: this.#pairs.length,
      steps,
      cut,
      unsent,
      never,
      legacy: this.#legacy.counts(this.#pairs),
    };
    return { ...statistics, ...found, ...(divergence ? { divergence } : {}), ...(stop ? { stop } : {}) };
  }

  #count(successor: Exclude<Successor, { kind: "divergence" }>): void {
    switch (successor.kind) {
      case "pair":
        this.#take(successor.ways);
        if (successor.event.kind === "code") this.#steps++;
        if (successor.event.kind === "round") this.#steps += successor.event.shares.length;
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

  #add(pair: ProductState): void {
    const { model } = this.#search;
    const key = [
      pair.waiting.join(),
      this.#payloadKeys.of(pair.payload),
      ...pair.nodes.map(({ id }) => id),
      ...pair.states.map((state) => model.projection.key(state)).sort(),
    ].join("\n");
    if (this.#known.has(key)) return;
    this.#known.add(key);
    this.#pairs.push(pair);
  }

  #firstErrorOf(act: (node: CodeNode) => void, pair = this.#pairs[0]!): Divergence | undefined {
    try {
      for (const node of this.#search.nodes) act(node);
      return undefined;
    } catch (implementationError) {
      if (implementationError instanceof ImplementationError) return { pair, implementationError };
      throw implementationError;
    }
  }
}
