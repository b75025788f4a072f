/** Compares one step or crash of an implemented node with the model, and returns the resulting successors. */

import { cached } from "../../../base/support/index.ts";
import type { State } from "../../../checker/interpreter/index.ts";
import { ImplementationError } from "../../protocol/runtime/index.ts";
import type { CallResult } from "../code/calls.ts";
import { type HeldInput, heldBound, remainingOf, unhandledOf } from "../code/held-inputs.ts";
import type { CodeNode, Input, StepEffects } from "../code/node.ts";
import type { NodeState } from "../code/node-state.ts";
import { timersOf } from "../code/timers.ts";
import { type MatchResult, type Query, TransitionCache } from "../memo/transition-cache.ts";
import type { Explained } from "../model/adversary.ts";
import { withinBound } from "../model/bound.ts";
import { isInjected } from "../model/in-flight-messages.ts";
import { cutOrWrong } from "./cut-or-wrong.ts";
import { type DeclinedRequests, declinedIn } from "./declined-requests.ts";
import { envelopeOf, type ModelSide, type Opening } from "./model-side.ts";
import {
  asImplementationError,
  reachedBy,
  type Sides,
  type Successor,
  sharedIn,
  type Unfollowed,
  unfollowedSuccessor,
  type WithinResult,
  withoutSteps,
} from "./outcome.ts";
import type { ProductEvent, ProductState } from "./product-state.ts";
import { requestStatusOf } from "./request-bounds.ts";

interface WithinCall {
  readonly after: NodeState;
  readonly result: WithinResult;
}

type CodeEvent = Omit<Extract<ProductEvent, { kind: "code" }>, "effects">;

/** An input without an effect on the product state, which still matters to the goal. */
export interface IdleStep extends Pick<CodeEvent, "node" | "input"> {
  /** Whether the code has used up a message that stays in flight in the model. */
  readonly dropsMessage: boolean;
  /** The texts of the timers that it stops, which the product state does not track. */
  readonly stops: readonly string[];
}

export class NodeSteps {
  readonly cache: TransitionCache;
  /** The idle steps that have been taken, by the state of the node. */
  readonly idleSteps = new Map<NodeState, Map<StepEffects, IdleStep>>();
  /** In a search: each request without a visible effect, judged in the first product state in which it was made. */
  readonly declined = new Map<StepEffects, DeclinedRequests | undefined>();
  readonly #sides: Sides;
  /** The transition cache for the model with larger bounds. */
  #largerBoundsCache: TransitionCache | undefined;
  #withinCall: WithinCall | undefined;

  constructor(sides: Sides) {
    this.#sides = sides;
    this.cache = this.#cacheFor(sides.model);
  }

  /** Returns the successors for an input: for each choice of readings, the complete step and a crash at each point in it. */
  take(pair: ProductState, at: number, input: Input, opening: Opening): readonly Successor[] {
    const node = this.#sides.nodes[at]!;
    const received = envelopeOf(opening);
    const choices = node.readings.choices(input.type, pair.nodes[at]!.history, pair.states[0]!);
    const take = (readings: CodeEvent["readings"]) =>
      this.#take(pair, at, { kind: "code", node, input, readings, opening, received });
    return choices.length === 1 ? take(choices[0]) : choices.flatMap(take);
  }

  #take(pair: ProductState, at: number, event: CodeEvent): readonly Successor[] {
    const { node, input, readings } = event;
    const found: Successor[] = [];
    try {
      const before = node.withHeld(pair.nodes[at]!, []);
      const taken = this.#sides.calls.take(node, before, input, sharedIn(this.#sides, pair), readings);
      if (taken.exceeded) return [unfollowedSuccessor(pair, { ...event, effects: taken.whole }, taken.exceeded)];
      this.#sides.model.clocks.checkDelays(node, taken.whole.started, this.#sides.waits);
      if (taken.whole.isSilent && !event.opening) this.#recordSilentStep(pair, taken.whole);
      const held = heldDuring(pair.nodes[at]!, event, taken.whole);
      const whole = held
        ? this.#wholeWithHeld(pair, at, event, taken.whole, held)
        : this.#whole(pair, at, event, taken);
      // An input without any effect cannot be interrupted.
      const isNothing = whole.every(({ kind }) => kind === "nothing");
      if (isNothing) this.#recordIdleStep(pair, at, event, taken.whole);
      if (isNothing ? !taken.breach : whole.some(({ kind }) => kind === "divergence")) return whole;
      found.push(...whole);
      if (taken.breach) {
        const divergence = { pair, event: { ...event, effects: taken.whole }, breach: taken.breach };
        found.push({ kind: "divergence", divergence });
      }
      // A crash leaves the unhandled messages in flight, whether or not the code would have finished with them.
      const unfinished = held && unhandledOf(held).map(({ envelope }) => ({ envelope, isFinished: false }));
      const partial = unfinished ? { ...event, opening: { held: unfinished } } : event;
      if (!isNothing) for (const successor of this.#interrupted(pair, at, partial, taken)) found.push(successor);
    } catch (problem) {
      found.push({
        kind: "divergence",
        divergence: { pair, event, implementationError: asImplementationError(problem) },
      });
    }
    return found;
  }

  #recordSilentStep({ states }: ProductState, effects: StepEffects): void {
    const { recorder, model } = this.#sides;
    if (recorder && !this.declined.has(effects))
      this.declined.set(
        effects,
        recorder.aside(() => declinedIn(model, states, effects)),
      );
  }

  #recordIdleStep(pair: ProductState, at: number, { node, input, received }: CodeEvent, effects: StepEffects): void {
    const dropsMessage = received !== undefined && !this.#sides.model.leavesNetworkUnchanged(pair.states[0]!, received);
    const stops = timersOf(node, effects.steps).flatMap(({ text, after }) => (after === null ? text : []));
    if (!dropsMessage && stops.length === 0) return;
    const known = cached(this.idleSteps, pair.nodes[at]!, () => new Map<StepEffects, IdleStep>());
    known.set(effects, { node, input, dropsMessage, stops });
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
    const { kind, node, input, readings, opening, received } = plain;
    // Avoid spreading: this runs for every message in every product state.
    const event = { effects: whole, kind, node, input, readings, opening, received };
    const isIdle = isSame && opening !== "restart" && !model.clocks.postpones(pair.states, node, whole.started);
    const request = whole.isSilent && !opening && node.requests.isExact ? node.requests.namedBy(input) : undefined;
    const status = request && requestStatusOf(this.#sides, pair.states, node, request);
    if (typeof status === "object") return [unfollowedSuccessor(pair, event, status)];
    if (isIdle && status && status !== "disabled") return this.#idleRequest(pair, at, event);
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
      const why = this.#withLargerBounds(whole, query, pair, event, (side, states) => {
        return side.follow(states, node, side.adoptedOpening(opening), side.adoptedEffects(node, whole))[0]?.steps;
      });
      return { found: [], why };
    };
    const result = this.cache.lookUp(whole, query, pair.states, find);
    if (standing === "edge" && !result.why)
      return [{ kind: "cut", count: 1, bound: withinBound, event, ways: result.found }];
    return this.#successorsFor(pair, at, event, result);
  }

  /** Returns the successors for an enabled request that leaves the code as it is, under exact matching. */
  #idleRequest(
    pair: ProductState,
    at: number,
    event: CodeEvent & { readonly effects: StepEffects },
  ): readonly Successor[] {
    const { model } = this.#sides;
    const found = model.follow(pair.states, event.node, undefined, event.effects);
    if (found.length === 0) return [unfollowedSuccessor(pair, event, "divergence")];
    const keys = new Set(pair.states.map((state) => model.projection.key(state)));
    const isSame = found.length === keys.size && found.every(({ state }) => keys.has(model.projection.key(state)));
    return this.#successorsFor(pair, at, event, isSame ? { found: [], why: "nothing" } : { found });
  }

  /**
   * Returns the successors for a complete step during which the node holds messages. The model handles as few of them
   * as explain the step, and those that the code is done with.
   */
  #wholeWithHeld(
    pair: ProductState,
    at: number,
    plain: CodeEvent,
    whole: StepEffects,
    held: readonly HeldInput[],
  ): readonly Successor[] {
    const { model } = this.#sides;
    const { node } = plain;
    const unhandled = unhandledOf(held);
    const opening = { held: unhandled };
    const event = { ...plain, opening, effects: whole };
    const standing = this.#within(pair, at, whole.after);
    if (!standing) return [unfollowedSuccessor(pair, event, withinBound)];
    const followed = model.follow(pair.states, node, opening, whole);
    checkNames(node, whole, followed);
    model.clocks.checkDurations(followed, node, whole.started, this.#sides.waits);
    if (followed.length === 0) {
      const why = this.#withLargerBounds(whole, uncached(node), pair, event, (side, states) => {
        return side.follow(states, node, side.adoptedOpening(opening), side.adoptedEffects(node, whole))[0]?.steps;
      });
      return [unfollowedSuccessor(pair, event, why)];
    }
    const fatesOf = ({ steps }: Explained) => model.heldMessages.fatesOf(unhandled, steps);
    const fates = fatesOf(followed[0]!);
    // An ignored message has left its queue in the code, so the model must lose it.
    const lost = unhandled
      .filter(({ envelope }, index) => fates[index] === "due" && model.inFlightMessages.blocksChannel(envelope))
      .map(({ envelope }) => model.inFlightMessages.textOf(envelope));
    const found = followed.filter((one) => `${fatesOf(one)}` === `${fates}`).flatMap((one) => model.lose(one, lost));
    if (found.length === 0) return [unfollowedSuccessor(pair, event, "divergence")];
    const remaining = remainingOf(held, fates);
    const bound = remaining.length > node.maxHeld ? heldBound(node.maxHeld) : standing === "edge" && withinBound;
    if (bound) return [{ kind: "cut", count: 1, bound, event, ways: found }];
    const after = node.withHeld(whole.after, remaining);
    const isIdle =
      after === pair.nodes[at] && whole.sent.length === 0 && found.every(({ steps }) => steps.length === 0);
    if (isIdle) return [{ kind: "nothing", event }];
    return model.projection
      .grouped(found)
      .map((group) => reachedBy(model, pair, event, group, pair.nodes.with(at, after)));
  }

  /** Returns the successors for a crash at each boundary inside a step. */
  *#interrupted(pair: ProductState, at: number, plain: CodeEvent, { whole, parts }: CallResult): Generator<Successor> {
    const { model } = this.#sides;
    const { node, opening } = plain;
    if (parts.length === 0) return;
    const { text, on } = queryOf(node, opening, () => model.isUp(pair.states[0]!, node));
    const asked = { node, text, on: on === "steps" ? "faults" : on } as const;
    const failures = this.cache.once(whole, asked, pair.states, () => model.failuresOf(pair.states, node, opening));
    if (failures.length === 0 || this.#within(pair, at, whole.after) !== true) return;
    for (const failure of failures)
      for (const part of parts) {
        const query = { ...asked, text: `${failure} ${text}` };
        const find = (): MatchResult<Unfollowed> => {
          const { found, unsent } = model.followFailure(failure, pair.states, node, opening, part, whole);
          if (found.length > 0) return { found };
          if (unsent) return { found: [], why: "unsent" };
          const why = this.#withLargerBounds(part, query, pair, { node, effects: whole }, (side, states) => {
            const [partly, wholly] = [side.adoptedEffects(node, part), side.adoptedEffects(node, whole)];
            const adopted = side.adoptedOpening(opening);
            const larger = side.followFailure(failure, states, node, adopted, partly, wholly);
            return larger.unsent && larger.found.length === 0
              ? (side.follow(states, node, adopted, wholly)[0]?.steps ?? [])
              : larger.found[0]?.steps;
          });
          return { found: [], why };
        };
        const result = this.cache.lookUp(part, query, pair.states, find);
        yield* this.#successorsFor(pair, at, { effects: part, ...plain }, result);
      }
  }

  /**
   * A crash between two steps. The state that the code recovers from disk must match the model's state after the crash.
   */
  *crash(pair: ProductState, at: number): Generator<Successor> {
    const { nodes, model } = this.#sides;
    const node = nodes[at]!;
    const event: ProductEvent = { kind: "crash", node };
    const state = pair.nodes[at]!;
    try {
      const failures = this.cache.once(state, { node, text: "failures", on: "faults" }, pair.states, () =>
        model.failuresOf(pair.states, node),
      );
      for (const failure of failures) {
        const after = node.crashed(state);
        const { found } = this.cache.lookUp(state, { node, text: failure, on: "faults" }, pair.states, () => ({
          found: pair.states.flatMap((one) => model.failed(failure, withoutSteps(one), node, after)),
        }));
        yield found.length === 0
          ? unfollowedSuccessor(pair, event, "divergence")
          : reachedBy(this.#sides.model, pair, event, found, pair.nodes.with(at, after));
      }
    } catch (problem) {
      yield { kind: "divergence", divergence: { pair, event, implementationError: asImplementationError(problem) } };
    }
  }

  /** Classifies a step that the model cannot follow. `follow` returns the model's steps, if larger bounds allow any. */
  #withLargerBounds(
    about: StepEffects,
    query: Query,
    pair: ProductState,
    { node, effects }: Pick<CodeEvent, "node"> & { readonly effects: StepEffects },
    follow: (side: ModelSide, states: readonly State[]) => Explained["steps"] | undefined,
  ): Unfollowed {
    return cutOrWrong(this.#sides, {
      states: pair.states,
      parts: [{ node, effects }],
      isWhole: about === effects,
      follow,
      reuse: (side, states, find) => {
        this.#largerBoundsCache ??= this.#cacheFor(side);
        return this.#largerBoundsCache.once(about, query, states, find);
      },
    });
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

  #cacheFor({ machine, isCaching }: ModelSide): TransitionCache {
    return new TransitionCache(machine, isCaching ? this.#sides.nodes : [], this.#sides.recorder);
  }
}

/**
 * The cache query for a step with this opening. For a node that is down only momentarily, the model still has its
 * memory.
 */
function queryOf(node: CodeNode, opening: Opening, isUp: () => boolean): Query {
  if (opening === "restart") return { node, text: opening, on: isUp() ? "memory" : "faults" };
  if (opening?.held) return uncached(node);
  return { node, text: !opening ? "" : isInjected(opening.envelope) ? "forged message" : "message", on: "steps" };
}

/** A step with held messages depends on the node's whole inbox, which is in none of the cache's views. */
const uncached = (node: CodeNode): Query => ({ node, text: "", on: "everything" });

/**
 * Returns the messages that the node holds during a step, including the one that arrives. Undefined if the step deals
 * with no message but its own input, and finishes that.
 */
function heldDuring(
  { held = [] }: NodeState,
  { node, input, received }: CodeEvent,
  { after }: StepEffects,
): readonly HeldInput[] | undefined {
  if (node.maxHeld === 0) return undefined;
  const arrived = received ? [{ input, envelope: received, isHandled: false, isFinished: false }] : [];
  const all = node.withFinished([...held, ...arrived], after);
  return held.length === 0 && all.every(({ isFinished }) => isFinished) ? undefined : all;
}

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
