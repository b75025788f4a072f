/**
 * Computes the successors of a product state: each adversary step; each input of each implemented node, both run to
 * completion and interrupted by a crash at every point; and each crash between two steps.
 */

import { cached } from "../../base/source/index.ts";
import type { State } from "../../checker/interpreter/index.ts";
import { Complaint } from "../protocol/runtime/index.ts";
import type { Taken } from "./code/calls.ts";
import { ArrivingInputs } from "./code/cargo.ts";
import { inputsInAny } from "./code/inputs.ts";
import { type CodeNode, type Deed, hasTold, type Input, type NodeState } from "./code/node.ts";
import { Precedents, type Query, type Ruling } from "./memo/precedents.ts";
import type { Explained } from "./model/adversary.ts";
import type { ModelSide, Opening } from "./model-side.ts";
import {
  complaintIn,
  leftOf,
  reachedBy,
  type Sides,
  type Successor,
  sharedIn,
  standingOf,
  still,
  type Unfollowed,
} from "./outcome.ts";
import type { Happening, Parting, StatePair } from "./pairs.ts";
import { roundsOf } from "./rounds.ts";

export class Successors {
  readonly #sides: Sides;
  readonly #precedents: Precedents;
  /** The transition cache for the model with larger bounds. */
  #further: Precedents | undefined;
  readonly #hasUrgent: boolean;
  readonly #arrivals: ArrivingInputs;
  readonly #timers = new Map<NodeState, readonly Input[]>();
  /** The indexes of the nodes whose first start has an effect. */
  #starting: readonly number[] = [];

  constructor(sides: Sides) {
    this.#sides = sides;
    this.#arrivals = new ArrivingInputs(sides.model.mail);
    this.#precedents = new Precedents(sides.model.machine, sides.nodes);
    const { actions } = sides.model.machine.model;
    this.#hasUrgent = actions.some(({ urgent }) => urgent) && actions.some(({ kind }) => kind === "tick");
  }

  /**
   * Returns the initial product states. Each node, recovered from an empty disk, must match an initial state of the
   * model.
   */
  first(): readonly StatePair[] | Parting {
    const { nodes, model, calls } = this.#sides;
    const all = model.machine.initialStates().states;
    const none: StatePair = { nodes: [], states: all, waiting: [], depth: 0 };
    try {
      const first = nodes.map((node) => node.first());
      const pair: StatePair = { ...none, nodes: first };
      const agreeing: State[] = [];
      // For every initial state of the environment, the code must agree with at least one initial state of the model.
      for (const states of model.worlds(all)) {
        const found = states.filter((state) =>
          nodes.every(
            (node, at) => model.isByzantine(state, node) || model.agrees(still(state), node, { after: first[at]! }),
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
      return model.sight
        .grouped(agreeing.map(still))
        .map((group) => ({
          ...pair,
          waiting: this.#starting,
          states: group.filter(({ state }) => model.isInside(state)).map(({ state }) => state),
        }))
        .filter(({ states }) => states.length > 0);
    } catch (problem) {
      return { pair: none, complaint: complaintIn(problem) };
    }
  }

  /** Whether a node's first start has an effect. */
  isStarting = (at: number): boolean => this.#starting.includes(at);

  *of(pair: StatePair): Generator<Successor> {
    const { nodes, model, values } = this.#sides;
    const [state] = pair.states;
    const [first] = pair.waiting;
    // With synchronous rounds, all nodes start before the first round.
    if (first !== undefined && model.synchrony.next(state!) !== undefined) {
      yield* this.#start(pair, first);
      return;
    }
    this.#lookForStarts(state!);
    const restarting = nodes.findIndex((node, at) => !pair.nodes[at]!.up && model.isUp(state!, node));
    if (restarting >= 0) {
      yield* this.#take(pair, restarting, restartOf(nodes[restarting]!), "restart");
      return;
    }
    const { groups, cut } = model.moves(pair.states);
    if (cut > 0) yield { kind: "cut", count: cut };
    for (const found of groups) yield reachedBy(model, pair, { kind: "model" }, found, pair.nodes);
    yield* roundsOf(this.#sides, pair);
    const active = new Set<CodeNode>();
    const liars = new Set(model.mail.byzantine(state!));
    for (const [at, node] of nodes.entries()) {
      const own = pair.nodes[at]!;
      if (model.isByzantine(state!, node)) continue;
      if (!own.up) {
        if (model.canRestart(state!, node)) yield* this.#take(pair, at, restartOf(node), "restart");
        continue;
      }
      const isWaiting = pair.waiting.includes(at);
      yield* this.#crash(isWaiting ? startedIn(pair, at) : pair, at);
      if (model.isPaused(state!, node)) continue;
      if (isWaiting) {
        for (const successor of this.#start(pair, at)) {
          if (isActive(successor, at, own, true)) active.add(node);
          yield successor;
        }
        continue;
      }
      for (const envelope of model.deliverable(state!, node)) {
        // Skip messages that the node sent to itself only in the model.
        if (node.isCalled(envelope.from) && model.isUnmoved(state!, envelope) && !hasTold(own, envelope)) continue;
        const isMadeUp = liars.has(envelope.from) && envelope.message.name in values.views;
        const source = (isMadeUp && this.#sides.forgeries) || this.#arrivals;
        yield* this.#take(pair, at, source.at(node, envelope, pair.cargo), { envelope });
      }
      const inputs = this.#precedents.once(own, { node, text: "inputs", on: "steps" }, pair.states, () =>
        node.inputs(() => inputsInAny(model, pair.states, node, values)),
      );
      const due = this.#timersOf(own, node);
      for (const input of [...(inputs as readonly Input[]), ...due]) {
        const states = due.includes(input) ? model.clocks.due(pair.states, node, input.type) : pair.states;
        if (states.length === 0) continue;
        const isForced = due.includes(input) && model.clocks.has(node, input.type);
        for (const successor of this.#take(states === pair.states ? pair : { ...pair, states }, at, input, undefined)) {
          if (isActive(successor, at, own, isForced)) active.add(node);
          yield successor;
        }
      }
    }
    yield* this.#overdue(pair, active);
  }

  /** Starts a node. This may happen at any time, because what the others do first may matter. */
  *#start(pair: StatePair, at: number): Generator<Successor> {
    const { nodes, model } = this.#sides;
    const after = startedIn(pair, at);
    const node = nodes[at]!;
    const found = model.isByzantine(pair.states[0]!, node) ? [] : this.#take(after, at, startOf(node), undefined);
    for (const successor of found)
      yield successor.kind === "nothing"
        ? reachedBy(model, after, successor.happening, pair.states.map(still), pair.nodes)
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
  #lookForStarts(state: State): void {
    const { nodes, model } = this.#sides;
    if (model.memory.places.length === 0) return;
    for (const [at, node] of nodes.entries())
      node.startsLater ||= !this.#starting.includes(at) && this.#doesStart(at, state);
  }

  /**
   * Reports a node that fails to take an urgent action. The model lets no time pass before such an action, but the code
   * does unless something triggers it now. It would then act later than the search assumes, and those states would
   * never be explored.
   */
  *#overdue(pair: StatePair, active: ReadonlySet<CodeNode>): Generator<Successor> {
    const { nodes, model } = this.#sides;
    if (!this.#hasUrgent) return;
    let overdue: Parting["overdue"];
    for (const state of pair.states) {
      const found = nodes
        .filter((node, at) => pair.nodes[at]!.up && !active.has(node) && !model.isByzantine(state, node))
        .map((node) => ({ node, action: model.clocks.urgent(state, node) }))
        .find(({ action }) => action);
      if (!found?.action) return;
      overdue = { node: found.node, action: found.action };
    }
    if (overdue) yield { kind: "parting", parting: { pair, overdue } };
  }

  // ------------------------------------------------------------------------------------------- implementation steps

  /** Returns a node's timers as inputs, cached so that each state always yields the same objects. */
  #timersOf(state: NodeState, { name }: CodeNode): readonly Input[] {
    return cached(this.#timers, state, () => state.timers.map((timer) => ({ ...timer, from: name }) as Input));
  }

  #take(pair: StatePair, at: number, input: Input, opening: Opening): readonly Successor[] {
    const node = this.#sides.nodes[at]!;
    const received = typeof opening === "object" ? opening.envelope : undefined;
    const happening: CodeHappening = { kind: "code", node, input, opening, received };
    const found: Successor[] = [];
    try {
      const taken = this.#sides.calls.take(node, pair.nodes[at]!, input, sharedIn(this.#sides, pair));
      const whole = this.#whole(pair, at, happening, taken);
      // An input without any effect cannot be interrupted.
      const isNothing = whole.every(({ kind }) => kind === "nothing");
      if (isNothing ? !taken.breach : whole.some(({ kind }) => kind === "parting")) return whole;
      found.push(...whole);
      if (taken.breach) {
        const parting = { pair, happening: { ...happening, deed: taken.whole }, breach: taken.breach };
        found.push({ kind: "parting", parting });
      }
      if (!isNothing) for (const successor of this.#interrupted(pair, at, happening, taken)) found.push(successor);
    } catch (problem) {
      found.push({ kind: "parting", parting: { pair, happening, complaint: complaintIn(problem) } });
    }
    return found;
  }

  /** Returns the successors for a step that runs to completion. */
  #whole(pair: StatePair, at: number, plain: CodeHappening, { whole, isIdle: isSame }: Taken): readonly Successor[] {
    const { model } = this.#sides;
    const { kind, node, input, opening, received } = plain;
    // Avoid spreading: this runs for every message in every product state.
    const happening = { deed: whole, kind, node, input, opening, received };
    const isIdle = isSame && opening !== "restart";
    if (isIdle && (!received || model.isUnmoved(pair.states[0]!, received))) return [{ kind: "nothing", happening }];
    const standing = standingOf(this.#sides, pair, at, whole.after);
    if (!standing) return [leftOf(pair, happening, "cut")];
    const query = queryOf(node, opening, () => model.isUp(pair.states[0]!, node));
    const find = (): Ruling<Unfollowed> => {
      const followed = model.follow(pair.states, node, opening, whole);
      checkNames(node, whole, followed);
      model.clocks.measure(followed, node, whole.started, this.#sides.waits);
      if (followed.length > 0) return { found: followed };
      if (isIdle && model.mayWait(pair.states, node, opening)) {
        if (!received || !model.mail.isAhead(received)) return { found: [], why: "nothing" };
        // The code has still removed the message from its queue, unblocking the next one, so the model must lose it.
        const text = model.mail.textOf(received);
        const lost = pair.states.flatMap((state) => model.lose(still(state), [text]));
        return lost.length > 0 ? { found: lost } : { found: [], why: "parting" };
      }
      const isCut = this.#isBeyond(
        whole,
        query,
        pair,
        (side, states) =>
          side.follow(states, node, side.adoptedOpening(opening), side.adoptedDeed(node, whole)).length > 0,
      );
      return { found: [], why: isCut ? "cut" : "parting" };
    };
    const ruling = this.#precedents.rule(whole, query, pair.states, find);
    if (standing === "edge" && !ruling.why) return [{ kind: "cut", count: 1, happening, ways: ruling.found }];
    return this.#ruled(pair, at, happening, ruling);
  }

  /** Returns the successors for a crash at each boundary inside a step. */
  *#interrupted(pair: StatePair, at: number, plain: CodeHappening, { whole, parts }: Taken): Generator<Successor> {
    const { model } = this.#sides;
    const { node, opening } = plain;
    if (parts.length === 0) return;
    const { text, on } = queryOf(node, opening, () => model.isUp(pair.states[0]!, node));
    const asked = { node, text, on: on === "steps" ? "faults" : on } as const;
    const failures = this.#precedents.once(whole, asked, pair.states, () =>
      model.failuresOf(pair.states, node, opening),
    );
    if (failures.length === 0 || standingOf(this.#sides, pair, at, whole.after) !== true) return;
    for (const failure of failures)
      for (const part of parts) {
        const query = { ...asked, text: `${failure} ${text}` };
        const find = (): Ruling<Unfollowed> => {
          const { found, unsent } = model.followFailure(failure, pair.states, node, opening, part, whole);
          if (found.length > 0) return { found };
          if (unsent) return { found: [], why: "unsent" };
          const isCut = this.#isBeyond(part, query, pair, (side, states) => {
            const deeds = [side.adoptedDeed(node, part), side.adoptedDeed(node, whole)] as const;
            const further = side.followFailure(failure, states, node, side.adoptedOpening(opening), ...deeds);
            return further.found.length > 0 || further.unsent;
          });
          return { found: [], why: isCut ? "cut" : "parting" };
        };
        const ruling = this.#precedents.rule(part, query, pair.states, find);
        yield* this.#ruled(pair, at, { deed: part, ...plain }, ruling);
      }
  }

  /**
   * A crash between two steps. The state that the code recovers from disk must match the model's state after the crash.
   */
  *#crash(pair: StatePair, at: number): Generator<Successor> {
    const { nodes, model } = this.#sides;
    const node = nodes[at]!;
    const happening: Happening = { kind: "crash", node };
    const state = pair.nodes[at]!;
    try {
      const failures = this.#precedents.once(state, { node, text: "failures", on: "faults" }, pair.states, () =>
        model.failuresOf(pair.states, node),
      );
      for (const failure of failures) {
        const after = node.crashed(state);
        const { found } = this.#precedents.rule(state, { node, text: failure, on: "faults" }, pair.states, () => ({
          found: pair.states.flatMap((one) => model.failed(failure, still(one), node, after)),
        }));
        yield found.length === 0
          ? leftOf(pair, happening, "parting")
          : reachedBy(this.#sides.model, pair, happening, found, pair.nodes.with(at, after));
      }
    } catch (problem) {
      yield { kind: "parting", parting: { pair, happening, complaint: complaintIn(problem) } };
    }
  }

  // ---------------------------------------------------------------------------------------------------- model steps

  /** Whether the model can follow with larger bounds. */
  #isBeyond(
    about: Deed,
    query: Query,
    pair: StatePair,
    follows: (side: ModelSide, states: readonly State[]) => boolean,
  ): boolean {
    const side = this.#sides.unbounded();
    if (!side) return false;
    this.#further ??= new Precedents(side.machine, this.#sides.nodes);
    const { machine } = this.#sides.model;
    const states = pair.states.map((state) => side.adopted(state, machine));
    return this.#further.once(about, query, states, () => follows(side, states));
  }

  /** Converts a match result to successors. There are several if a full network can drop different messages. */
  #ruled(
    pair: StatePair,
    at: number,
    happening: CodeHappening & { readonly deed: Deed },
    { found, why }: Ruling<Unfollowed>,
  ): readonly Successor[] {
    if (why !== undefined) return [leftOf(pair, happening, why)];
    const groups = found.length > 1 ? this.#sides.model.sight.grouped(found) : [found];
    return groups.map((group) =>
      reachedBy(this.#sides.model, pair, happening, group, pair.nodes.with(at, happening.deed.after)),
    );
  }
}

/**
 * Whether the node takes an urgent action, or makes progress because a model timer has expired. Any other input could
 * equally arrive after time has passed. Merely restarting the same timer is not progress.
 */
function isActive(successor: Successor, at: number, before: NodeState, isForced: boolean): boolean {
  if (successor.kind !== "pair" && successor.kind !== "cut") return false;
  const isUrgent = successor.ways?.some(({ steps }) => steps.some(({ label }) => label.action.urgent));
  if (isUrgent || successor.kind === "cut") return isUrgent ?? true;
  return isForced && successor.pair.nodes[at] !== before;
}

type CodeHappening = Omit<Extract<Happening, { kind: "code" }>, "deed">;

const startedIn = (pair: StatePair, at: number): StatePair => ({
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
function checkNames({ name }: CodeNode, { steps }: Deed, found: readonly Explained[]): void {
  const said = steps.flatMap(({ action }) => action ?? []);
  const ways = found.map((one) => one.steps.map(({ label }) => label.action.name));
  if (said.length === 0 || ways.length === 0 || ways.some((way) => said.every((action) => way.includes(action))))
    return;
  throw new Complaint(
    `${name} labels its step as ${said.join(", ")}, but the matching model actions are: ${ways[0]!.join(", ") || "none"}`,
  );
}
