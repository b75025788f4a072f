/**
 * Collects the problems found by a search. It keeps the first finding of each kind, property and source location, which
 * in a breadth-first search has the shortest trace. Traces are reconstructed at the end, and only for findings that are
 * reported.
 */

import { assert } from "../../../base/support/index.ts";
import { behaviourOf, failureAt } from "./orbits.ts";
import type { Limit, Outcome, PropertyVerdict, SearchStatistics, Violation } from "./outcome.ts";
import type { Arrival, Predecessors } from "./path.ts";
import { type Edge, isStepProperty, type Searchable } from "./searchable.ts";

/** `rank` orders findings of equal depth: properties in declaration order, then assertions, errors and deadlocks. */
interface Finding<Label, Failure> {
  readonly depth: number;
  readonly rank: number;
  readonly kind: "property" | "unreached" | "deadlock" | "error" | "assertion";
  readonly property?: number;
  readonly arrival?: Arrival;
  readonly failure?: Failure;
  readonly label?: Label;
}

export class Findings<State, Step extends Edge<State>, Label, Failure> {
  readonly #machine: Searchable<State, Step, Label, Failure>;
  readonly #found = new Map<string, Finding<Label, Failure>>();
  readonly #wanted: ReadonlySet<number>;
  readonly #reached = new Set<number>();
  /** Those that `reach` has added, in an order that `check` may not share. */
  readonly #reachedElsewhere = new Set<number>();
  /** The properties with a model error in some state. They do not hold, even if no state makes them false. */
  readonly #failed = new Set<number>();
  /** The properties that are still undecided. */
  readonly #open: Set<number>;
  #isComplete = false;

  constructor(machine: Searchable<State, Step, Label, Failure>, only: readonly string[] | undefined) {
    this.#machine = machine;
    const all = [...machine.properties.keys()];
    this.#wanted = new Set(all.filter((position) => !only || only.includes(machine.properties[position]!.name)));
    this.#open = new Set(this.#wanted);
  }

  /** The number of findings submitted, including duplicates. */
  seen = 0;

  get any(): boolean {
    return this.#found.size > 0;
  }

  /**
   * Checks the undecided properties in a state. `arrival` says how it was reached, and `old` is its predecessor unless
   * it is initial.
   */
  check(state: State, old: State | undefined, isNew: boolean, depth: number, arrival: Arrival): void {
    for (const position of this.#open) {
      const property = this.#machine.properties[position]!;
      const { kind } = property;
      const isOfStep = isStepProperty(property);
      // A refinement also constrains the initial states.
      const isStart = kind === "refinement" && arrival.parent === undefined;
      if (isOfStep ? old === undefined && !isStart : !isNew) continue;
      const answer = this.#machine.property(position, state, isOfStep ? old : undefined);
      if ("failure" in answer) {
        this.#failed.add(position);
        this.fail(answer.failure, depth, arrival);
      } else if (kind === "reachable") {
        if (!answer.value) continue;
        this.#reached.add(position);
        this.#open.delete(position);
      } else if (!answer.value) {
        this.#open.delete(position);
        this.#record(`property ${position}`, { depth, rank: position, kind: "property", property: position, arrival });
      }
    }
  }

  /** Marks a `reachable` property as reached. */
  reach(position: number): void {
    if (!this.#open.delete(position)) return;
    this.#reached.add(position);
    this.#reachedElsewhere.add(position);
  }

  /** The `reachable` properties that have been reached so far. */
  get metClaims(): ReadonlySet<number> {
    return new Set(this.#reached);
  }

  /** Whether a `reachable` property has yet to be reached. */
  get hasOpenClaim(): boolean {
    return [...this.#open].some((position) => this.#machine.properties[position]!.kind === "reachable");
  }

  /** Has `check` evaluate a claim although it is reached, because it has an error in a state that came first. */
  reopen(position: number): void {
    if (this.#reachedElsewhere.has(position)) this.#open.add(position);
  }

  /** Records a failure in the state that `arrival` leads to, or in a step from it. */
  fail(failure: Failure, depth: number, arrival: Arrival | undefined, label?: Label): void {
    const { kind, location } = this.#machine.classify(failure);
    const rank = this.#machine.properties.length + (kind === "assertion" ? 0 : 1);
    this.#record(`${kind} ${location}`, { depth, rank, kind, failure, label, arrival });
  }

  deadlock(depth: number, arrival: Arrival): void {
    this.#record("deadlock", { depth, rank: this.#machine.properties.length + 2, kind: "deadlock", arrival });
  }

  /**
   * Establishes that the search is complete, without which no property holds. `expanded` must be counted where states are
   * expanded, independently of the statistics. Records each `reachable` property that was not reached.
   */
  finish({ states, depth }: SearchStatistics, expanded: number): void {
    assert(expanded === states, `the search found ${states} states, but expanded ${expanded}`);
    this.#isComplete = true;
    for (const position of this.#open) {
      if (this.#machine.properties[position]!.kind !== "reachable" || this.#reached.has(position)) continue;
      this.#record(`property ${position}`, { depth: depth + 1, rank: position, kind: "unreached", property: position });
    }
  }

  #record(name: string, finding: Finding<Label, Failure>): void {
    this.seen += 1;
    const earlier = this.#found.get(name);
    if (!earlier || finding.depth < earlier.depth) this.#found.set(name, finding);
  }

  /** Returns the outcome of the search. `limit` is the limit that ended it early, if any. */
  outcome(
    history: Predecessors,
    statistics: SearchStatistics,
    limit: Limit | undefined,
    continueAfterViolation: boolean,
  ): Outcome<State, Step, Label, Failure> {
    const stopped = this.any && !continueAfterViolation;
    const properties = this.verdicts(this.#isComplete && !stopped && !limit);
    const maxCount = continueAfterViolation ? Number.POSITIVE_INFINITY : 1;
    const [first, ...others] = this.violations(history, maxCount);
    if (first) return { kind: "violated", violations: [first, ...others], limit, statistics, properties };
    if (limit) return { kind: "inconclusive", limit, statistics, properties };
    assert(this.#isComplete, "a search ends with a violation, at a limit, or after expanding every state");
    return { kind: "holds", statistics, properties };
  }

  /** Returns the findings with their traces, ordered by depth and rank. */
  violations(history: Predecessors, maxCount: number): readonly Violation<State, Step, Label, Failure>[] {
    const sorted = [...this.#found.values()].sort((left, right) => left.depth - right.depth || left.rank - right.rank);
    return sorted.slice(0, maxCount).map((finding) => this.#describe(finding, history));
  }

  #describe(finding: Finding<Label, Failure>, history: Predecessors): Violation<State, Step, Label, Failure> {
    const { kind, depth, arrival, failure, label } = finding;
    const path = arrival && behaviourOf(this.#machine, history, arrival, this.#lastStepFilter(finding));
    if (kind === "error" || kind === "assertion") {
      assert(failure !== undefined, "an error finding has a failure");
      if (!path || !this.#machine.representative) return { kind, depth, failure, label, path };
      const last = path.states.at(-1)!;
      // If several iterations of a loop fail, the members' names decide which failure comes first.
      const real =
        failureAt(this.#machine, failure, last, path.states.at(-2)) ??
        this.#machine.expand(last).failures.find((other) => this.#machine.classify(other.failure).kind === kind);
      return { kind, depth, failure: real?.failure ?? failure, label: real?.label ?? label, path };
    }
    if (kind === "deadlock") {
      assert(path, "a deadlock has a path");
      return { kind, depth, path };
    }
    const property = this.#machine.properties[finding.property!]!.name;
    if (kind === "unreached") return { kind, depth, property };
    assert(path, "a violation has a path");
    return { kind, depth, property, path };
  }

  /**
   * With symmetry reduction, several steps may connect the same two orbits. Returns a predicate that selects the one
   * that violates the property or fails to evaluate.
   */
  #lastStepFilter({
    property,
    failure,
    label,
  }: Finding<Label, Failure>): ((step: Step, from: State) => boolean) | undefined {
    const machine = this.#machine;
    if (failure !== undefined && label === undefined)
      return ({ target }, from) => failureAt(machine, failure, target, from) !== undefined;
    if (property === undefined) return undefined;
    if (!isStepProperty(machine.properties[property]!)) return undefined;
    return ({ target }, from) => {
      const answer = machine.property(property, target, from);
      return "value" in answer && !answer.value;
    };
  }

  /** Returns the verdict of each property. `complete` means that everything within the bounds was explored. */
  verdicts(complete: boolean): readonly PropertyVerdict[] {
    return this.#machine.properties.map(({ name, kind }, position): PropertyVerdict => {
      const verdictOf = (): PropertyVerdict["verdict"] => {
        if (!this.#wanted.has(position)) return "skipped";
        const finding = this.#found.get(`property ${position}`);
        if (finding) return finding.kind === "unreached" ? "unreached" : "violated";
        if (this.#reached.has(position)) return "holds";
        return complete && kind !== "reachable" && !this.#failed.has(position) ? "holds" : "unknown";
      };
      return { name, kind, verdict: verdictOf() };
    });
  }
}
