/**
 * Decides a temporal property on the state graph, and returns a counterexample or witness. The interpreter
 * independently validates every behaviour that is found. If the answer depends on steps that a bound cut, the property
 * is left undecided.
 */

import type { Span } from "../../../base/source/index.ts";
import { assert, InternalError, type Supervisor } from "../../../base/support/index.ts";
import { symmetricSwaps, type TemporalProperty } from "../../../language/ir/index.ts";
import {
  conditionsOf,
  type Finding,
  isTimelockBeyondBounds,
  lastState,
  type Numbering,
  type PropertyResult,
  type Reaching,
  reachingBySearch,
  type Trace,
  timelockFailure,
  timelockIn,
  traceOfLasso,
  traceOfPath,
  type Verdict,
  validateTemporalTrace,
  valueOfPrefix,
} from "../../counterexample/index.ts";
import type { Machine, State } from "../../interpreter/index.ts";
import {
  FairCore,
  type FinitePrefix,
  findBehaviour,
  findDecidingPrefix,
  type GraphStep,
  isSatisfiedByStates,
  type Lasso,
  type LassoSearch,
  outside,
  type ParallelCaseSearch,
  permanentStates,
  planSearches,
  Reachability,
  StateGraph,
  searchCases,
  stateWhere,
  subgraphWhere,
} from "../../search/index.ts";
import { fairRefinements } from "../fairness/abstract-fairness.ts";
import { excludedIn, type OpenClaimSearch, withOpenCuts } from "../fairness/open-claims.ts";
import { clearestCounterexample } from "../fairness/shown-lassos.ts";
import { atomsOf } from "./graph.ts";

type Formula = TemporalProperty["formula"];

interface Decided {
  readonly verdict: PropertyResult;
  readonly finding?: Extract<Finding, { readonly kind: "liveness" | "impossible" }>;
  /** Why the property is undecided: a bound cut steps that it depends on, or its formula is too large. */
  readonly open?: "bounds" | "formula";
}

/** A lasso or finite prefix that violates a property, or that witnesses a `possible` one. */
type Evidence =
  | Extract<Awaited<ReturnType<typeof findBehaviour>>, { readonly kind: "violated" }>
  | { readonly kind: "begun"; readonly beginning: FinitePrefix };

/** The maximum number of states that the interpreter explores to validate a reachability result. */
const maxValidationStates = 500;
/** The search for a timelock that the bound of an urgent action hides tries this many starts, with this many states each. */
const hiddenTimelockLimits = { starts: 8, states: 2000 };

interface GraphFacts {
  /** Whether any step leads out of the graph, because a bound or a limit cut it. */
  readonly isCut: boolean;
  /** Set if the graph has only some states within the bounds: those of least depth, or those of walks. */
  readonly part?: "first states" | "walks";
  readonly sideBySide?: ParallelCaseSearch;
}

export class TemporalChecker {
  readonly reach: Reachability;
  /** Also valid for the graph that `reach.graph` was derived from, which has the same states and steps. */
  readonly core: FairCore;
  readonly #machine: Machine;
  readonly #numbering: Numbering;
  readonly #watch: Supervisor;
  readonly #isCut: boolean;
  readonly #isPartial: boolean;
  readonly #shared: NonNullable<Parameters<typeof findBehaviour>[5]>;
  /** The index of the predicate that is true in states that satisfy the constraints. */
  readonly #inside: number | undefined;
  /** The graph without the atoms of goals. */
  readonly #plain: StateGraph;
  /** Like `reach`, with silent Byzantine processes. It is computed on first use. */
  #unaided: Reachability | undefined;

  constructor(
    machine: Machine,
    graph: StateGraph,
    numbering: Numbering,
    watch: Supervisor,
    { isCut, part, sideBySide }: GraphFacts,
  ) {
    const { goals, atoms, fairness } = machine.model.behaviours;
    this.reach = new Reachability(graph, goals, atomsOf(machine.model).length);
    this.#inside = machine.model.constraints.length > 0 ? atoms.length : undefined;
    this.#plain = graph;
    this.#machine = machine;
    this.#numbering = numbering;
    this.#watch = watch;
    this.#isCut = isCut;
    this.#isPartial = part !== undefined;
    // Reachability of goals is computed per state, without regard to which members are interchangeable, so exchanges
    // cannot be used with it. Nor do walks treat members alike.
    const alike = goals.length === 0 && part !== "walks" ? symmetricSwaps(machine.model) : [];
    this.core = new FairCore(this.reach.graph, fairness);
    const abstractConditions = fairRefinements(machine.model).flatMap(conditionsOf);
    const formulas = machine.model.behaviours.properties.length + abstractConditions.length;
    this.#shared = { exchanges: alike, core: this.core, formulas, sideBySide };
  }

  /** Announces the properties that will be decided, in order, so that work on them can start early. */
  foresee(properties: readonly TemporalProperty[]): void {
    const questions = properties
      .filter(({ kind }) => kind !== "invariant")
      .map(({ kind, formula }) => [this.reach.formula(formula, kind !== "possible"), kind !== "possible"] as const);
    planSearches(this.reach.graph, questions, this.#shared);
  }

  async decide(property: TemporalProperty): Promise<Decided> {
    const decided = await this.#decide(property);
    if (decided.verdict.verdict !== "holds") return decided;
    const verdict: PropertyResult = {
      ...decided.verdict,
      ...(await this.#unmetAntecedents(property)),
      ...((await this.#needsByzantineHelp(property)) && { needsByzantineHelp: true }),
      ...((await this.#needsCrossing(property)) && { needsCrossing: true }),
    };
    return { ...decided, verdict };
  }

  /** Looks only for a counterexample, which is all that a partial graph can give. */
  async refute(property: TemporalProperty): Promise<Decided["finding"]> {
    if (property.kind === "possible") return undefined;
    if (property.kind === "invariant") return this.#watch.cancellable(() => this.#decideInvariant(property)).finding;
    const found = await this.#find(property, true, true);
    return "lasso" in found || "beginning" in found ? this.#counterexample(found, property) : undefined;
  }

  #decide(property: TemporalProperty): Promise<Decided> | Decided {
    if (property.kind === "possible") return this.#decidePossible(property);
    if (property.kind === "invariant") return this.#watch.cancellable(() => this.#decideInvariant(property));
    return this.#decideForAll(property);
  }

  /** Finds the first state in which time can never advance again. */
  timelock(): Finding | undefined {
    const { timelock } = this.#machine.model.behaviours;
    const [state] = timelock
      ? permanentStates(this.reach.graph, timelock.blocked, (events) => events.includes(timelock.except))
      : [];
    if (state === undefined) return undefined;
    const trace = this.#traceTo(state);
    const last = lastState(trace);
    if (timelockIn(this.#machine, last, maxValidationStates) === undefined)
      throw new InternalError("the graph has a timelock, but the interpreter can advance time");
    return { kind: "error", failure: timelockFailure(this.#machine, last), trace };
  }

  /**
   * Finds a state that would be a timelock if not for cut steps of actions that are not urgent. A cut step of an urgent
   * action blocks time at the bound in a correct model too, so such a state counts only if no larger bound would help.
   */
  timelockWithinBounds(): Verdict["timelockWithinBounds"] {
    const { timelock } = this.#machine.model.behaviours;
    if (!timelock || !this.#isCut) return undefined;
    const { graph } = this.reach;
    const isCut = (target: number): boolean =>
      target === outside || (this.#inside !== undefined && !graph.isTrue(graph.valuation[target]!, this.#inside));
    const [state] = permanentStates(
      graph,
      timelock.blocked,
      (events, target) => events.includes(timelock.except) || (!events.includes(timelock.urgent) && isCut(target)),
    );
    if (state !== undefined) return timelockFailure(this.#machine, lastState(this.#traceTo(state)));
    const takesUrgentStep = (from: number): boolean => {
      for (let step = graph.offsets[from]!; step < graph.offsets[from + 1]!; step++)
        if (graph.labels[graph.label(step)]!.events.includes(timelock.urgent) && !isCut(graph.target(step)))
          return true;
      return false;
    };
    const stuck = permanentStates(
      graph,
      timelock.blocked,
      (events, target) => events.includes(timelock.except) || isCut(target),
    );
    for (const candidate of [...stuck].filter(takesUrgentStep).slice(0, hiddenTimelockLimits.starts)) {
      const start = lastState(this.#traceTo(candidate));
      if (isTimelockBeyondBounds(this.#machine, start, hiddenTimelockLimits.states))
        return { ...timelockFailure(this.#machine, start), isUrgentCut: true };
    }
    return undefined;
  }

  async #decideForAll(property: TemporalProperty): Promise<Decided> {
    const { name } = property;
    const found = await this.#find(property, true, true);
    if (found.kind === "stopped") return { verdict: unknown(property) };
    if (found.kind === "large") return { verdict: unknown(property), open: "formula" };
    if (found.kind !== "none") {
      const finding = await this.#counterexample(found, property);
      return finding
        ? { verdict: { name, verdict: "violated" }, finding }
        : { verdict: unknown(property), open: "bounds" };
    }
    if (!this.#isCut) return { verdict: { name, verdict: "holds" } };
    const traceOf = (path: Omit<Lasso, "loop">): Trace => this.#finite(path);
    const isExcluded = excludedIn(this.#plain, this.#machine.model);
    const searches: OpenClaimSearch[] = [{ ...this.#lassoSearch(property, true), isExcluded, traceOf }];
    if (this.#isDoubtful) {
      let search: OpenClaimSearch = { ...this.#lassoSearch(property, false), isExcluded, traceOf };
      let doubtful = await this.#find(property, true, false);
      // In states just outside the constraints, count only definite violations.
      if (doubtful.kind !== "none" && this.#inside !== undefined) {
        search = { ...this.#lassoSearch(property, false), graph: this.#insideOnly, shared: {} };
        doubtful = await this.#find(property, true, false, search.graph);
      }
      if (doubtful.kind === "stopped") return { verdict: unknown(property) };
      if (doubtful.kind === "large") return { verdict: unknown(property), open: "formula" };
      if (doubtful.kind !== "none") return { verdict: unknown(property), open: "bounds" };
      searches.push(search);
    }
    return await withOpenCuts(name, searches);
  }

  /** Undefined if the interpreter cannot confirm that a finite prefix decides the property. */
  async #counterexample(found: Evidence, property: TemporalProperty): Promise<Decided["finding"]> {
    if (found.kind === "begun") {
      const trace = this.#watch.cancellable(() => this.#traceOf(found, property));
      return trace && { kind: "liveness", property, trace };
    }
    const traceOf = (lasso: Lasso): Trace => this.#lassoTrace(lasso, property);
    const shown = await clearestCounterexample(found.lasso, this.#lassoSearch(property, true), traceOf);
    return { kind: "liveness", property, ...shown };
  }

  #lassoSearch({ formula }: TemporalProperty, doubt: boolean): LassoSearch {
    return {
      graph: this.reach.graph,
      formula: this.reach.formula(formula, doubt),
      conditions: this.#machine.model.behaviours.fairness,
      watch: this.#watch,
      shared: this.#shared,
    };
  }

  async #decidePossible(property: TemporalProperty): Promise<Decided> {
    const { name } = property;
    const found = await this.#find(property, false, false);
    if (found.kind === "stopped") return { verdict: unknown(property) };
    if (found.kind === "large") return { verdict: unknown(property), open: "formula" };
    const witness = found.kind === "none" ? undefined : this.#watch.cancellable(() => this.#traceOf(found, property));
    if (witness) return { verdict: { name, verdict: "holds", witness } };
    if (this.#isCut) return { verdict: unknown(property), open: "bounds" };
    return { verdict: { name, verdict: "violated" }, finding: { kind: "impossible", property } };
  }

  /** Decides an invariant. The first state in which it is false is a counterexample, whatever follows. */
  #decideInvariant(property: TemporalProperty): Decided {
    const { name, formula } = property;
    const { graph } = this.reach;
    const badWith = (doubt: boolean) => {
      const whole = this.reach.formula(formula, doubt);
      assert(whole.kind === "always", "an invariant must have the form `always P`");
      const bad = { kind: "not", operand: whole.operand } as const;
      // In states just outside the constraints, count only definite violations.
      const isAsked = doubt || this.#inside === undefined;
      return stateWhere(
        graph,
        isAsked ? bad : { kind: "and", operands: [{ kind: "state", atom: this.#inside! }, bad] },
      );
    };
    const bad = badWith(true);
    if (bad !== undefined) {
      const trace = this.#traceTo(bad);
      this.#validate(trace, property);
      return { verdict: { name, verdict: "violated" }, finding: { kind: "liveness", property, trace } };
    }
    if (this.#isDoubtful && badWith(false) !== undefined) return { verdict: unknown(property), open: "bounds" };
    return { verdict: { name, verdict: "holds" } };
  }

  async #needsByzantineHelp({ kind, formula }: TemporalProperty): Promise<boolean> {
    const { model } = this.#machine;
    const { goals, byzantineHelp } = model.behaviours;
    if (byzantineHelp === undefined || kind === "possible" || !hasGoal(formula)) return false;
    const { cancellable } = this.#watch;
    this.#unaided ??= cancellable(() => new Reachability(this.#plain, goals, atomsOf(model).length, byzantineHelp));
    const { graph } = this.#unaided;
    if (kind === "invariant" && formula.kind === "always") {
      const operand = this.#unaided.formula(formula.operand, true);
      return cancellable(() => stateWhere(graph, { kind: "not", operand })) !== undefined;
    }
    return this.#isViolatedIn(graph, formula);
  }

  async #needsCrossing({ kind, formula }: TemporalProperty): Promise<boolean> {
    const { crossing } = this.#machine.model.behaviours;
    if (!crossing || kind === "possible" || kind === "invariant") return false;
    const { graph } = this.reach;
    const labels = graph.labels.map((one) =>
      one.events.includes(crossing.waiting) ? { ...one, isAided: true as const } : one,
    );
    const connected: Formula = { kind: "not", operand: { kind: "state", atom: crossing.partitioned } };
    const heals: Formula = { kind: "always", operand: { kind: "eventually", operand: connected } };
    return this.#isViolatedIn(new StateGraph({ ...graph, labels }, graph), { kind: "or", operands: [heals, formula] });
  }

  async #isViolatedIn(graph: StateGraph, formula: Formula): Promise<boolean> {
    return (await this.#exists(formula, true, graph)) === true;
  }

  /** Returns the antecedents that no fair behaviour meets, by whether some behaviour meets the conditions around them. */
  async #unmetAntecedents({ antecedents }: TemporalProperty): Promise<Pick<PropertyResult, "empty" | "inapplicable">> {
    const [empty, inapplicable]: [Span[], Span[]] = [[], []];
    for (const { formulas, contexts, span } of antecedents)
      if (!(await this.#maySatisfy(formulas))) ((await this.#maySatisfy(contexts)) ? empty : inapplicable).push(span);
    return { ...(empty.length > 0 && { empty }), ...(inapplicable.length > 0 && { inapplicable }) };
  }

  /** Whether some fair behaviour within the bounds satisfies one of the formulas. An unknown answer counts as true. */
  async #maySatisfy(formulas: readonly Formula[]): Promise<boolean> {
    const { graph } = this.reach;
    for (const formula of formulas) {
      const isSatisfied =
        this.#watch.cancellable(() => isSatisfiedByStates(graph, this.reach.formula(formula, true))) ??
        (await this.#exists(formula, false, graph)) !== false;
      if (isSatisfied) return true;
    }
    return false;
  }

  #traceTo(state: number): Trace {
    return this.#finite(shortestPath(this.reach.graph, state));
  }

  #finite(path: Omit<Lasso, "loop">): Trace {
    return traceOfPath(path, this.#machine, this.#numbering);
  }

  get #isDoubtful(): boolean {
    return this.#isCut && this.#machine.model.behaviours.goals.length > 0;
  }

  /** The graph without the states just outside the constraints, whose successors are unknown. */
  get #insideOnly(): StateGraph {
    const { graph } = this.reach;
    return this.#inside === undefined ? graph : this.#watch.cancellable(() => subgraphWhere(graph, this.#inside!));
  }

  /**
   * Searches for a lasso. If there is none and steps were cut, searches for a finite prefix that decides the formula
   * whatever follows.
   */
  async #find(
    { formula }: Pick<TemporalProperty, "formula">,
    negated: boolean,
    doubt: boolean,
    graph = this.reach.graph,
  ): Promise<Evidence | Exclude<Awaited<ReturnType<typeof findBehaviour>>, Evidence>> {
    const { fairness } = this.#machine.model.behaviours;
    const read = this.reach.formula(formula, doubt);
    const shared = graph === this.reach.graph ? this.#shared : {};
    const found = await findBehaviour(graph, read, negated, fairness, this.#watch, shared);
    if (found.kind !== "none" || !this.#isCut) return found;
    const beginning = await findDecidingPrefix(graph, read, negated, this.#watch);
    if (beginning === "stopped" || beginning === "large") return { kind: beginning };
    return beginning === "none" ? found : { kind: "begun", beginning };
  }

  /** Whether `#find` would find a lasso or a prefix. Undefined if the search is stopped or the formula is too large. */
  async #exists(formula: Formula, negated: boolean, graph: StateGraph): Promise<boolean | undefined> {
    const { fairness } = this.#machine.model.behaviours;
    const read = this.reach.formula(formula, true);
    const shared = graph === this.reach.graph ? this.#shared : {};
    const { kind } = await searchCases(graph, read, { negated, needsLasso: false }, fairness, this.#watch, shared);
    const found = kind === "none" && this.#isCut ? await findDecidingPrefix(graph, read, negated, this.#watch) : kind;
    return found === "stopped" || found === "large" ? undefined : found !== "none";
  }

  /**
   * Builds and validates the trace. Undefined if the interpreter cannot confirm that a finite prefix decides the
   * property.
   */
  #traceOf(evidence: Evidence, property: TemporalProperty): Trace | undefined {
    if (evidence.kind === "violated") return this.#lassoTrace(evidence.lasso, property);
    const { initial, steps } = evidence.beginning;
    const trace = this.#finite({ initial, prefix: steps });
    const { behaviours } = this.#machine.model;
    if (valueOfPrefix(trace, property.formula, behaviours, this.#machine, this.#reaching) === undefined)
      return undefined;
    this.#validate(trace, property);
    return trace;
  }

  #lassoTrace(lasso: Lasso, property: TemporalProperty): Trace {
    const trace = traceOfLasso(lasso, this.#machine, this.#numbering);
    this.#validate(trace, property);
    return trace;
  }

  #validate(trace: Trace, property: TemporalProperty): void {
    const problem = validateTemporalTrace(trace, property, this.#machine, this.#reaching);
    if (problem !== undefined)
      throw new InternalError(`a behaviour was reported to decide ${property.name}, but ${problem}`);
  }

  /**
   * Answers reachability queries from the graph, and cross-checks each answer with a limited search by the interpreter.
   */
  get #reaching(): Reaching {
    const bySearch = reachingBySearch(this.#machine, maxValidationStates);
    return (goal: number, state: State) => {
      const { numberOf, orbitOf = numberOf } = this.#numbering;
      const number = orbitOf(state);
      if (number === undefined) return undefined;
      const fromGraph = this.reach.canReach(number, goal);
      // The interpreter may search beyond a partial graph.
      if (fromGraph === undefined && this.#isPartial) return undefined;
      const found = bySearch(goal, state);
      if (found !== undefined && found !== fromGraph)
        throw new InternalError("the graph and the interpreter disagree about reachability");
      return fromGraph;
    };
  }
}

function hasGoal(formula: Formula): boolean {
  if ("operand" in formula) return hasGoal(formula.operand);
  if ("operands" in formula) return formula.operands.some(hasGoal);
  return formula.kind === "until" ? hasGoal(formula.left) || hasGoal(formula.right) : formula.kind === "canReach";
}

export const unknown = ({ name }: TemporalProperty): PropertyResult => ({ name, verdict: "unknown" });

/** Returns the trace to the last state of the graph. */
export function pathToLast(graph: StateGraph, machine: Machine, numbering: Numbering): Trace {
  return traceOfPath(shortestPath(graph, graph.size), machine, numbering);
}

/** If states are numbered breadth-first, the first step that leads to a state is on a shortest path. */
function shortestPath(
  graph: StateGraph,
  goal: number,
): { readonly initial: number; readonly prefix: readonly GraphStep[] } {
  const prefix: GraphStep[] = [];
  let at = goal;
  searching: while (!graph.initial.includes(at)) {
    for (let state = 1; state < at; state++) {
      for (let step = graph.offsets[state]!; step < graph.offsets[state + 1]!; step++) {
        if (graph.target(step) !== at) continue;
        prefix.unshift(graph.stepAt(step));
        at = state;
        continue searching;
      }
    }
    throw new InternalError("every state must have a predecessor with a lower number");
  }
  return { initial: at, prefix };
}
