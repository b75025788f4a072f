/**
 * Computes the successors of a product state: each adversary step; each input of each implemented node, both run to
 * completion and interrupted by a crash at every point; and each crash between two steps.
 */

import { cached } from "../../../base/source/index.ts";
import type { Envelope, State } from "../../../checker/interpreter/index.ts";
import { ImplementationError } from "../../protocol/runtime/index.ts";
import { withinBound } from "../bounds/bound-names.ts";
import type { CallResult } from "../code/calls.ts";
import { ArrivingInputs } from "../code/extra-payloads.ts";
import { inputsInAny } from "../code/inputs.ts";
import { type CodeNode, hasSentToSelf, type Input, type NodeState, type StepEffects } from "../code/node.ts";
import { type MatchResult, type Query, TransitionCache } from "../memo/transition-cache.ts";
import type { Explained, MoveSource } from "../model/adversary.ts";
import type { ModelSide, Opening } from "./model-side.ts";
import {
  asImplementationError,
  cutSuccessors,
  reachedBy,
  type Sides,
  type Successor,
  sharedIn,
  type Unfollowed,
  unfollowedSuccessor,
  type WithinResult,
  withoutSteps,
} from "./outcome.ts";
import type { Divergence, ProductEvent, ProductState } from "./product-state.ts";
import { roundsOf } from "./rounds.ts";

/** An event that happens to one node. */
export type Trigger =
  | { readonly kind: "crash" | "restart" | "start" }
  | { readonly kind: "message"; readonly envelope: Envelope }
  | { readonly kind: "input" | "timer"; readonly input: Input };

/** The triggers of a node, in search order: `first`, the deliverable messages if it `isReceiving`, then `last`. */
export interface Triggers {
  readonly first: readonly Trigger[];
  readonly isReceiving: boolean;
  readonly last: readonly Trigger[];
}

interface WithinCall {
  readonly after: NodeState;
  readonly result: WithinResult;
}

const crash: Trigger = { kind: "crash" };
const start: Trigger = { kind: "start" };
export const restart: Trigger = { kind: "restart" };

export class Successors {
  /** Whether the model has actions that must be taken before time passes. */
  readonly hasUrgent: boolean;
  readonly #sides: Sides;
  readonly #transitionCache: TransitionCache;
  /** The transition cache for the model with larger bounds. */
  #largerBoundsCache: TransitionCache | undefined;
  readonly #arrivals: ArrivingInputs;
  readonly #timers = new Map<NodeState, readonly Trigger[]>();
  /** The indexes of the nodes whose first start has an effect. */
  #starting: readonly number[] = [];
  #withinCall: WithinCall | undefined;

  constructor(sides: Sides) {
    this.#sides = sides;
    this.#arrivals = new ArrivingInputs(sides.model.inFlightMessages);
    this.#transitionCache = this.#cacheFor(sides.model);
    const { actions } = sides.model.machine.model;
    this.hasUrgent = actions.some(({ urgent }) => urgent) && actions.some(({ kind }) => kind === "tick");
  }

  #cacheFor({ machine, isCaching }: ModelSide): TransitionCache {
    return new TransitionCache(machine, isCaching ? this.#sides.nodes : [], this.#sides.recorder);
  }

  /**
   * Returns the initial product states. Each node, recovered from an empty disk, must match an initial state of the
   * model.
   */
  first(): readonly ProductState[] | Divergence {
    const { nodes, model, calls } = this.#sides;
    const all = model.machine.initialStates().states;
    const none: ProductState = { nodes: [], states: all, waiting: [], depth: 0 };
    try {
      const first = nodes.map((node) => node.first());
      const pair: ProductState = { ...none, nodes: first };
      const agreeing: State[] = [];
      // For every initial state of the environment, the code must agree with at least one initial state of the model.
      for (const states of model.groupByEnvironment(all)) {
        const found = states.filter((state) =>
          nodes.every(
            (node, at) =>
              model.isByzantine(state, node) || model.agrees(withoutSteps(state), node, { after: first[at]! }),
          ),
        );
        if (found.length === 0) return { pair: { ...pair, states } };
        agreeing.push(...found);
      }
      for (const [at, node] of nodes.entries()) {
        const breach = calls.recovery(node, first[at]!);
        if (breach) return { pair, breach };
      }
      this.#starting = [...nodes.keys()].filter((at) => nodes[at]!.startsLater || this.#doesStart(at, agreeing[0]!));
      return model.projection
        .grouped(agreeing.map(withoutSteps))
        .map((group) => ({
          ...pair,
          waiting: this.#starting,
          states: group.filter(({ state }) => model.satisfiesConstraints(state)).map(({ state }) => state),
        }))
        .filter(({ states }) => states.length > 0);
    } catch (problem) {
      return { pair: none, implementationError: asImplementationError(problem) };
    }
  }

  /** Whether a node's first start has an effect. */
  isStarting = (at: number): boolean => this.#starting.includes(at);

  *of(pair: ProductState): Generator<Successor> {
    const { nodes, model } = this.#sides;
    const [state] = pair.states;
    const [first] = pair.waiting;
    // With synchronous rounds, all nodes start before the first round.
    if (first !== undefined && model.synchrony.next(state!) !== undefined) {
      yield* this.#start(pair, first);
      return;
    }
    this.detectLateStarts(state!);
    const restarting = nodes.findIndex((_node, at) => this.isRestarting(pair, at));
    if (restarting >= 0) {
      yield* this.after(pair, restarting, restart);
      return;
    }
    yield* this.ofAdversary(pair);
    yield* roundsOf(this.#sides, pair);
    const active = new Set<CodeNode>();
    for (const [at, node] of nodes.entries()) {
      const { first, isReceiving, last } = this.triggersOf(pair, at);
      const envelopes = isReceiving ? model.deliverable(state!, node) : [];
      const messages = envelopes.map((envelope): Trigger => ({ kind: "message", envelope }));
      for (const trigger of [...first, ...messages, ...last])
        for (const successor of this.after(pair, at, trigger)) {
          if (this.preventsDelay(pair, at, trigger, successor)) active.add(node);
          yield successor;
        }
    }
    const divergence = this.overdue(pair, active);
    if (divergence) yield { kind: "divergence", divergence };
  }

  /** Whether a node is in the middle of a `restart` fault. Its restart then precedes every other event. */
  isRestarting(pair: ProductState, at: number): boolean {
    const { nodes, model } = this.#sides;
    return !pair.nodes[at]!.up && model.isUp(pair.states[0]!, nodes[at]!);
  }

  /** Returns the successors for the adversary's steps: all of them, or those of one source. */
  *ofAdversary(pair: ProductState, source?: MoveSource): Generator<Successor> {
    const { model } = this.#sides;
    const { groups, cuts } = model.moves(pair.states, source);
    yield* cutSuccessors(cuts);
    for (const found of groups) yield reachedBy(model, pair, { kind: "model" }, found, pair.nodes);
  }

  /** Returns what can happen to a node. */
  triggersOf(pair: ProductState, at: number): Triggers {
    const { nodes, model, values } = this.#sides;
    const [node, own, state] = [nodes[at]!, pair.nodes[at]!, pair.states[0]!];
    const only = (...first: readonly Trigger[]): Triggers => ({ first, isReceiving: false, last: [] });
    if (model.isByzantine(state, node)) return only();
    if (!own.up) return model.canRestart(state, node) ? only(restart) : only();
    if (model.isPaused(state, node)) return only(crash);
    if (pair.waiting.includes(at)) return only(crash, start);
    const inputs = this.#transitionCache.once(own, { node, text: "inputs", on: "steps" }, pair.states, () =>
      node
        .inputs(() => inputsInAny(model, pair.states, node, values))
        .map((input): Trigger => ({ kind: "input", input: input as Input })),
    );
    return { first: [crash], isReceiving: true, last: [...inputs, ...this.#timersOf(own, node)] };
  }

  /** Returns the successors for one trigger of a node. */
  after(pair: ProductState, at: number, trigger: Trigger): readonly Successor[] {
    const { nodes, model } = this.#sides;
    const node = nodes[at]!;
    switch (trigger.kind) {
      case "crash":
        return [...this.#crash(pair.waiting.includes(at) ? startedIn(pair, at) : pair, at)];
      case "restart":
        return this.#take(pair, at, restartOf(node), "restart");
      case "start":
        return [...this.#start(pair, at)];
      case "input":
        return this.#take(pair, at, trigger.input, undefined);
      case "timer": {
        const states = model.clocks.due(pair.states, node, trigger.input.type);
        return states.length === 0 ? [] : this.#take({ ...pair, states }, at, trigger.input, undefined);
      }
      case "message": {
        const { envelope } = trigger;
        // Skip messages that the node sent to itself only in the model.
        const isModelOnly =
          node.isCalled(envelope.from) &&
          model.leavesNetworkUnchanged(pair.states[0]!, envelope) &&
          !hasSentToSelf(pair.nodes[at]!, envelope);
        return isModelOnly ? [] : this.#take(pair, at, this.inputOf(pair, node, envelope), { envelope });
      }
    }
  }

  /** Returns the input with which a message arrives. Equal inputs are usually the same object. */
  inputOf({ states, payload }: ProductState, node: CodeNode, envelope: Envelope): Input {
    const { model, values, forgeries } = this.#sides;
    const isForged =
      envelope.message.name in values.views && model.inFlightMessages.byzantine(states[0]!).has(envelope.from);
    return ((isForged && forgeries) || this.#arrivals).at(node, envelope, payload);
  }

  /**
   * Whether the node takes an urgent action, or makes progress because a model timer has expired. Any other input could
   * equally arrive after time has passed. Merely restarting the same timer is not progress.
   */
  preventsDelay(pair: ProductState, at: number, trigger: Trigger, successor: Successor): boolean {
    if (!this.hasUrgent || (successor.kind !== "pair" && successor.kind !== "cut")) return false;
    if (trigger.kind !== "start" && trigger.kind !== "input" && trigger.kind !== "timer") return false;
    const isUrgent = successor.ways?.some(({ steps }) => steps.some(({ label }) => label.action.urgent));
    if (isUrgent || successor.kind === "cut") return isUrgent ?? true;
    const { nodes, model } = this.#sides;
    const isForced =
      trigger.kind === "start" || (trigger.kind === "timer" && model.clocks.has(nodes[at]!, trigger.input.type));
    return isForced && successor.pair.nodes[at] !== pair.nodes[at];
  }

  /** Starts a node. This may happen at any time, because what the others do first may matter. */
  *#start(pair: ProductState, at: number): Generator<Successor> {
    const { nodes, model } = this.#sides;
    const after = startedIn(pair, at);
    const node = nodes[at]!;
    const found = model.isByzantine(pair.states[0]!, node) ? [] : this.#take(after, at, startOf(node), undefined);
    for (const successor of found)
      yield successor.kind === "nothing"
        ? reachedBy(model, after, successor.event, pair.states.map(withoutSteps), pair.nodes)
        : successor;
    if (found.length === 0) yield* this.of(after);
  }

  /** Whether a node's start has an effect, given the shared memory of this state. */
  #doesStart(at: number, state: State): boolean {
    const { nodes, calls } = this.#sides;
    const node = nodes[at]!;
    const { isIdle, breach } = calls.take(
      node,
      node.first(),
      startOf(node),
      sharedIn(this.#sides, { states: [state] }),
    );
    return !isIdle || breach !== undefined;
  }

  /** Detects nodes whose start has an effect only after others have written to shared memory. */
  detectLateStarts(state: State): void {
    const { nodes, model } = this.#sides;
    if (model.memory.locations.length === 0) return;
    for (const [at, node] of nodes.entries())
      node.startsLater ||= !this.#starting.includes(at) && this.#doesStart(at, state);
  }

  /**
   * Reports a node that fails to take an urgent action. The model lets no time pass before such an action, but the code
   * does unless something triggers it now. It would then act later than the search assumes, and those states would
   * never be explored.
   */
  overdue(pair: ProductState, active: ReadonlySet<CodeNode>): Divergence | undefined {
    const { nodes, model } = this.#sides;
    if (!this.hasUrgent) return undefined;
    let overdue: Divergence["overdue"];
    for (const state of pair.states) {
      const found = nodes
        .filter((node, at) => pair.nodes[at]!.up && !active.has(node) && !model.isByzantine(state, node))
        .map((node) => ({ node, action: model.clocks.urgent(state, node) }))
        .find(({ action }) => action);
      if (!found?.action) return undefined;
      overdue = { node: found.node, action: found.action };
    }
    return overdue && { pair, overdue };
  }

  // ------------------------------------------------------------------------------------------- implementation steps

  /** Returns a node's running timers, cached so that each state always yields the same inputs. */
  #timersOf(state: NodeState, { name }: CodeNode): readonly Trigger[] {
    return cached(this.#timers, state, () =>
      state.timers.map((timer): Trigger => ({ kind: "timer", input: { ...timer, from: name } as Input })),
    );
  }

  #take(pair: ProductState, at: number, input: Input, opening: Opening): readonly Successor[] {
    const node = this.#sides.nodes[at]!;
    const received = typeof opening === "object" ? opening.envelope : undefined;
    const event: CodeEvent = { kind: "code", node, input, opening, received };
    const found: Successor[] = [];
    try {
      const taken = this.#sides.calls.take(node, pair.nodes[at]!, input, sharedIn(this.#sides, pair));
      const whole = this.#whole(pair, at, event, taken);
      // An input without any effect cannot be interrupted.
      const isNothing = whole.every(({ kind }) => kind === "nothing");
      if (isNothing ? !taken.breach : whole.some(({ kind }) => kind === "divergence")) return whole;
      found.push(...whole);
      if (taken.breach) {
        const divergence = { pair, event: { ...event, effects: taken.whole }, breach: taken.breach };
        found.push({ kind: "divergence", divergence });
      }
      if (!isNothing) for (const successor of this.#interrupted(pair, at, event, taken)) found.push(successor);
    } catch (problem) {
      found.push({
        kind: "divergence",
        divergence: { pair, event, implementationError: asImplementationError(problem) },
      });
    }
    return found;
  }

  #within(pair: ProductState, at: number, after: NodeState): WithinResult {
    const { within } = this.#sides;
    if (!within) return true;
    const result = within(pair, at, after);
    this.#withinCall = { after, result };
    return result;
  }

  /** Returns the last call of the definition's `within`, and forgets it. It is the only way a step reads other nodes. */
  takeWithinCall(): WithinCall | undefined {
    const call = this.#withinCall;
    this.#withinCall = undefined;
    return call;
  }

  /** Returns the successors for a step that runs to completion. */
  #whole(
    pair: ProductState,
    at: number,
    plain: CodeEvent,
    { whole, isIdle: isSame }: CallResult,
  ): readonly Successor[] {
    const { model } = this.#sides;
    const { kind, node, input, opening, received } = plain;
    // Avoid spreading: this runs for every message in every product state.
    const event = { effects: whole, kind, node, input, opening, received };
    const isIdle = isSame && opening !== "restart";
    if (isIdle && (!received || model.leavesNetworkUnchanged(pair.states[0]!, received)))
      return [{ kind: "nothing", event }];
    const standing = this.#within(pair, at, whole.after);
    if (!standing) return [unfollowedSuccessor(pair, event, withinBound)];
    const query = queryOf(node, opening, () => model.isUp(pair.states[0]!, node));
    const find = (): MatchResult<Unfollowed> => {
      const followed = model.follow(pair.states, node, opening, whole);
      checkNames(node, whole, followed);
      model.clocks.checkDurations(followed, node, whole.started, this.#sides.waits);
      if (followed.length > 0) return { found: followed };
      if (isIdle && model.mayWait(pair.states, node, opening)) {
        if (!received || !model.inFlightMessages.blocksChannel(received)) return { found: [], why: "nothing" };
        // The code has still removed the message from its queue, unblocking the next one, so the model must lose it.
        const text = model.inFlightMessages.textOf(received);
        const lost = pair.states.flatMap((state) => model.lose(withoutSteps(state), [text]));
        return lost.length > 0 ? { found: lost } : { found: [], why: "divergence" };
      }
      const why = this.#withLargerBounds(whole, query, pair, (side, states) => {
        return side.follow(states, node, side.adoptedOpening(opening), side.adoptedEffects(node, whole))[0]?.steps;
      });
      return { found: [], why };
    };
    const result = this.#transitionCache.lookUp(whole, query, pair.states, find);
    if (standing === "edge" && !result.why)
      return [{ kind: "cut", count: 1, bound: withinBound, event, ways: result.found }];
    return this.#successorsFor(pair, at, event, result);
  }

  /** Returns the successors for a crash at each boundary inside a step. */
  *#interrupted(pair: ProductState, at: number, plain: CodeEvent, { whole, parts }: CallResult): Generator<Successor> {
    const { model } = this.#sides;
    const { node, opening } = plain;
    if (parts.length === 0) return;
    const { text, on } = queryOf(node, opening, () => model.isUp(pair.states[0]!, node));
    const asked = { node, text, on: on === "steps" ? "faults" : on } as const;
    const failures = this.#transitionCache.once(whole, asked, pair.states, () =>
      model.failuresOf(pair.states, node, opening),
    );
    if (failures.length === 0 || this.#within(pair, at, whole.after) !== true) return;
    for (const failure of failures)
      for (const part of parts) {
        const query = { ...asked, text: `${failure} ${text}` };
        const find = (): MatchResult<Unfollowed> => {
          const { found, unsent } = model.followFailure(failure, pair.states, node, opening, part, whole);
          if (found.length > 0) return { found };
          if (unsent) return { found: [], why: "unsent" };
          const why = this.#withLargerBounds(part, query, pair, (side, states) => {
            const [partly, wholly] = [side.adoptedEffects(node, part), side.adoptedEffects(node, whole)];
            const adopted = side.adoptedOpening(opening);
            const larger = side.followFailure(failure, states, node, adopted, partly, wholly);
            return larger.unsent && larger.found.length === 0
              ? (side.follow(states, node, adopted, wholly)[0]?.steps ?? [])
              : larger.found[0]?.steps;
          });
          return { found: [], why };
        };
        const result = this.#transitionCache.lookUp(part, query, pair.states, find);
        yield* this.#successorsFor(pair, at, { effects: part, ...plain }, result);
      }
  }

  /**
   * A crash between two steps. The state that the code recovers from disk must match the model's state after the crash.
   */
  *#crash(pair: ProductState, at: number): Generator<Successor> {
    const { nodes, model } = this.#sides;
    const node = nodes[at]!;
    const event: ProductEvent = { kind: "crash", node };
    const state = pair.nodes[at]!;
    try {
      const failures = this.#transitionCache.once(state, { node, text: "failures", on: "faults" }, pair.states, () =>
        model.failuresOf(pair.states, node),
      );
      for (const failure of failures) {
        const after = node.crashed(state);
        const { found } = this.#transitionCache.lookUp(
          state,
          { node, text: failure, on: "faults" },
          pair.states,
          () => ({
            found: pair.states.flatMap((one) => model.failed(failure, withoutSteps(one), node, after)),
          }),
        );
        yield found.length === 0
          ? unfollowedSuccessor(pair, event, "divergence")
          : reachedBy(this.#sides.model, pair, event, found, pair.nodes.with(at, after));
      }
    } catch (problem) {
      yield { kind: "divergence", divergence: { pair, event, implementationError: asImplementationError(problem) } };
    }
  }

  // ---------------------------------------------------------------------------------------------------- model steps

  /** Classifies a step that the model cannot follow. `follow` returns the model's steps, if larger bounds allow any. */
  #withLargerBounds(
    about: StepEffects,
    query: Query,
    pair: ProductState,
    follow: (side: ModelSide, states: readonly State[]) => Explained["steps"] | undefined,
  ): Unfollowed {
    const side = this.#sides.unbounded();
    if (!side) return "divergence";
    this.#largerBoundsCache ??= this.#cacheFor(side);
    const { machine, cutCauses } = this.#sides.model;
    const states = pair.states.map((state) => side.adopted(state, machine));
    const steps = this.#largerBoundsCache.once(about, query, states, () => follow(side, states));
    return steps ? cutCauses.ofLargerSteps(pair.states, steps) : "divergence";
  }

  /** Converts a match result to successors. There are several if a full network can drop different messages. */
  #successorsFor(
    pair: ProductState,
    at: number,
    event: CodeEvent & { readonly effects: StepEffects },
    { found, why }: MatchResult<Unfollowed>,
  ): readonly Successor[] {
    if (why !== undefined) return [unfollowedSuccessor(pair, event, why)];
    const groups = found.length > 1 ? this.#sides.model.projection.grouped(found) : [found];
    return groups.map((group) =>
      reachedBy(this.#sides.model, pair, event, group, pair.nodes.with(at, event.effects.after)),
    );
  }
}

type CodeEvent = Omit<Extract<ProductEvent, { kind: "code" }>, "effects">;

const startedIn = (pair: ProductState, at: number): ProductState => ({
  ...pair,
  waiting: pair.waiting.filter((other) => other !== at),
});

export const startOf = ({ name }: CodeNode): Input => ({ type: "start", from: name });

/**
 * The cache query for a step with this opening. For a node that is down only momentarily, the model still has its
 * memory.
 */
const queryOf = (node: CodeNode, opening: Opening, isUp: () => boolean): Query =>
  opening === "restart"
    ? { node, text: opening, on: isUp() ? "memory" : "faults" }
    : { node, text: opening ? "message" : "", on: "steps" };

export const restartOf = ({ name }: CodeNode): Input => ({ type: "restart", from: name });

/**
 * If the code names the model actions of its step, checks that they are correct, because they also appear in its logs.
 */
function checkNames({ name }: CodeNode, { steps }: StepEffects, found: readonly Explained[]): void {
  const declared = steps.flatMap(({ action }) => action ?? []);
  const ways = found.map((one) => one.steps.map(({ label }) => label.action.name));
  if (
    declared.length === 0 ||
    ways.length === 0 ||
    ways.some((path) => declared.every((action) => path.includes(action)))
  )
    return;
  throw new ImplementationError(
    `${name} labels its step as ${declared.join(", ")}, but the matching model actions are: ${ways[0]!.join(", ") || "none"}`,
  );
}
