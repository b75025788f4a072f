/**
 * The successor function of the log search. For each node whose next event is ready, it computes the search nodes that
 * the event's explanations lead to, and it computes the permitted silent steps. Only the orderings that the header
 * declares (vector clocks, timestamps, line order) make an event wait.
 */

import type { HeaderLine } from "../../base/log/index.ts";
import { type Envelope, equal, type Machine, type State, type Step } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import { byzantineIn } from "./byzantine.ts";
import { isSameEnvelope } from "./code-steps.ts";
import type { Overlooked } from "./comparison.ts";
import { TooManyInstances } from "./limited-machine.ts";
import { type Item, isTimedBefore, isWrittenBefore, type LogItems } from "./log/items.ts";
import type { LogPosition, Move } from "./log-position.ts";
import { type Matcher, type Matches, ownSteps } from "./matcher.ts";
import type { Messages } from "./messages.ts";
import { checkBounds } from "./model/out-of-bounds.ts";
import { messagesOf, type Outlook } from "./outlook.ts";
import { canPutOffLosses, inTheWayOf } from "./queue-losses.ts";

/** Extra assumptions about a log. Empty except when searching for changes that would make a rejected log pass. */
export interface Assumptions {
  /** Events to skip, as keys from `eventName`. */
  readonly ignored?: ReadonlySet<string>;
  /** For each event, the variables that are not compared. */
  readonly overlooked?: ReadonlyMap<string, Overlooked>;
  /** The number of unlogged faults to allow, by kind, on top of the kinds that are allowed anyway. */
  readonly silent?: ReadonlyMap<string, number>;
}

export interface SilentSteps {
  readonly actions: readonly Action[];
  /** The maximum number of silent steps between two events. */
  readonly atMost: number;
  /** The maximum number of unlogged faults of each kind; undefined means unlimited. */
  readonly faults: ReadonlyMap<string, number | undefined>;
  /** The fault kinds that may affect a node only inside an open-ended gap, because they are logged everywhere else. */
  readonly inGaps: ReadonlySet<string>;
}

interface Surroundings {
  readonly header: HeaderLine;
  readonly items: LogItems;
  readonly matcher: Matcher;
  readonly messages: Messages;
  readonly outlook: Outlook;
  readonly silent: SilentSteps;
  readonly assumptions: Assumptions;
  /** The maximum number of missing events in an open-ended gap. */
  readonly gapAtMost: number;
  /** The messages of model errors that are not caused by a bound. */
  readonly real: ReadonlySet<string>;
}

/**
 * The heuristic for ordering explanations: by the likeliest message alone, or preferring those that change the node's
 * state (`changing`) or those that do not (`idle`). If a log omits received messages, one heuristic may succeed at once
 * while another takes very long.
 */
export type Preference = "likeliest" | "changing" | "idle";

export const eventName = (node: string, i: number): string => `${node} ${i}`;

export class Moves {
  readonly around: Surroundings;
  readonly #machine: Machine;
  readonly #nodes: readonly string[];
  readonly #nodeOf: ReadonlyMap<string, string>;
  /** Descriptions of the limits that cut off part of the search. */
  readonly limits = new Set<string>();

  /** Whether a silent step can send a message that another node may be waiting for. */
  readonly #silentSends: boolean;
  readonly #putsOffLosses: boolean;

  constructor(around: Surroundings) {
    this.around = around;
    const { actions, faults } = around.silent;
    this.#silentSends = around.matcher.machine.model.actions.some(
      (action) => (actions.includes(action) || faults.has(action.kind)) && messagesOf(action).size > 0,
    );
    this.#machine = around.matcher.machine;
    this.#putsOffLosses = faults.has("loss") && canPutOffLosses(this.#machine.model, around.header, actions);
    this.#nodes = around.header.nodes;
    this.#nodeOf = new Map(this.#nodes.map((node) => [around.matcher.member(node), node]));
  }

  next(place: LogPosition, node: number): Item | undefined {
    return this.around.items.at(node, place.positions[node] ?? 0);
  }

  ended(place: LogPosition): boolean {
    return this.#nodes.every((_name, node) => this.next(place, node) === undefined);
  }

  /** Returns the nodes whose next item has no unmatched predecessor, in line order. */
  ready(place: LogPosition): readonly number[] {
    const waiting = this.#nodes.flatMap((_name, node) => {
      const item = this.next(place, node);
      return item ? [{ node, item }] : [];
    });
    return waiting
      .filter(({ node, item }) => this.holding(place, node, item) === undefined)
      .sort((one, other) => one.item.line - other.item.line || (one.item.index ?? 0) - (other.item.index ?? 0))
      .map(({ node }) => node);
  }

  /** Returns a node that must advance before this item can be matched, if there is one. */
  holding(place: LogPosition, node: number, item: Item): string | undefined {
    const { order } = this.around.header;
    const others = this.#nodes.flatMap((name, other) => (other === node ? [] : [{ name, other }]));
    if (order.includes("vc") && item.kind === "event" && item.event.vc) {
      const { vc } = item.event;
      const late = others.find(({ name, other }) => (place.reached[other] ?? 0) < (vc[name] ?? 0));
      if (late) return late.name;
    }
    const times = item.kind === "event" && item.time !== undefined;
    const lines = order.includes("lines");
    if (!times && !lines) return undefined;
    return others.find(({ other }) => {
      const theirs = this.next(place, other);
      if (!theirs) return false;
      return (lines && isWrittenBefore(theirs, item)) || isTimedBefore(theirs, item);
    })?.name;
  }

  /**
   * Whether the progress of other nodes can no longer add explanations for this event, either because of the vector
   * clocks or because no other node can still send a message that it may receive. Valid only if every action is local.
   */
  isSettled(place: LogPosition, node: number, item: Item): boolean {
    const { header, matcher, outlook } = this.around;
    if (item.kind !== "event") return false;
    if (header.order.includes("vc")) return true;
    return !this.#silentSends && !outlook.mayCome(matcher.receivable(item), place, node);
  }

  /** Whether more explanations may appear as other nodes advance. */
  isOpen(item: Item): boolean {
    return item.kind === "gap" || (!this.around.header.order.includes("vc") && this.around.matcher.isOpen(item));
  }

  /** Returns the search nodes reached by matching the next item of `node`. */
  explain(place: LogPosition, node: number, preference: Preference = "likeliest"): readonly LogPosition[] {
    const item = this.next(place, node);
    if (!item) return [];
    if (item.kind === "gap") return this.#passGap(place, node, item);
    if (item.kind === "event" && this.around.assumptions.ignored?.has(eventName(item.event.node, item.event.i)))
      return [this.#after(place, { kind: "event", node, item, steps: [] }, place.state, item.event.i, true)];
    // Even a message that has no effect must leave its queue, or it would count as an extra loss.
    if (this.#putsOffLosses && typeof inTheWayOf(item, place.state, this.around.matcher.views) === "object") return [];
    const { explanations } = this.match(place, item, false);
    const number = item.kind === "event" ? item.event.i : item.fault.i;
    const different = this.#distinct(explanations);
    const ordered =
      different.length > 1 && item.kind === "event" ? this.#inOrder(different, place, item, preference) : different;
    return ordered.map(({ steps, target }, at) => {
      const others =
        ordered.length > 1 ? ordered.filter((_one, other) => other !== at).map((one) => one.target) : undefined;
      const kind = item.kind === "event" ? "event" : "fault";
      return this.#after(place, { kind, node, item, steps, ...(others ? { others } : {}) }, target, number, true);
    });
  }

  match(place: LogPosition, item: Extract<Item, { readonly kind: "event" | "fault" }>, explained: boolean): Matches {
    const clock = this.around.header.order.includes("vc") && item.kind === "event" ? item.event.vc : undefined;
    const received = (envelope: Envelope) =>
      clock === undefined ||
      byzantineIn(this.#machine.model, place.state).has(envelope.from) ||
      this.around.messages.canReceive(envelope, place.sends, this.#nodeOf, clock);
    const overlooked =
      item.kind === "event"
        ? this.around.assumptions.overlooked?.get(eventName(item.event.node, item.event.i))
        : undefined;
    const matches = this.#withinLimit<Matches>(
      () => this.around.matcher.match(item, place.state, received, explained, overlooked),
      (problem) => ({ explanations: [], mismatches: [], refusals: [], problem }),
    );
    checkBounds(matches.refusals, this.around.real);
    return matches;
  }

  #distinct<T extends { readonly target: State }>(explanations: readonly T[]): readonly T[] {
    if (explanations.length < 2) return explanations;
    const known = new Map(explanations.map((one) => [this.#machine.key(one.target), one]));
    return [...known.values()];
  }

  /**
   * Orders explanations by preference, then by message: the one that the vector clock indicates, or else the oldest.
   */
  #inOrder<T extends { readonly steps: readonly Step[]; readonly target: State }>(
    ways: readonly T[],
    place: LogPosition,
    { event }: Extract<Item, { readonly kind: "event" }>,
    preference: Preference,
  ): readonly T[] {
    const { messages, matcher } = this.around;
    const owner = matcher.member(event.node);
    const own =
      preference === "likeliest"
        ? []
        : this.#machine.model.variables.filter(({ process }) => process?.members.includes(owner));
    const isIdle = ({ target }: T) =>
      own.every((variable) => equal(target.get(variable, owner), place.state.get(variable, owner)));
    const isLater = (way: T) => preference !== "likeliest" && isIdle(way) === (preference === "changing");
    const rank = ({ steps }: T): number => {
      const envelope = steps.find(({ label }) => label.envelope)?.label.envelope;
      const sender = envelope && this.#nodeOf.get(envelope.from);
      if (!envelope || sender === undefined) return 0;
      const known = event.vc?.[sender];
      const lost = messages.probablyLost(envelope, place.sends) ? 1_000_000_000 : 0;
      return known === undefined
        ? lost + messages.earliest(envelope, place.sends)
        : lost + known - messages.latest(envelope, place.sends, known);
    };
    return ways
      .map((way) => ({ way, rank: rank(way), later: Number(isLater(way)) }))
      .sort((one, other) => one.later - other.later || one.rank - other.rank)
      .map(({ way }) => way);
  }

  // ------------------------------------------------------------------------------------------------------- gaps

  #passGap(place: LogPosition, node: number, gap: Extract<Item, { readonly kind: "gap" }>): readonly LogPosition[] {
    const done = place.within[node] ?? 0;
    const wanted = gap.to === undefined ? undefined : gap.to - gap.from + 1;
    const leave = wanted === undefined || done === wanted ? [this.#leaveGap(place, node, gap, done)] : [];
    if (done === (wanted ?? this.around.gapAtMost)) {
      if (wanted === undefined)
        this.limits.add(`an open-ended gap is limited to ${this.around.gapAtMost} missing events`);
      return leave;
    }
    const self = this.around.matcher.member(this.#nodes[node] ?? "");
    const actions = this.#machine.model.actions.filter(
      ({ process, kind }) => process?.members.includes(self) && ownSteps.has(kind),
    );
    const steps = actions.flatMap((action) => this.#take(place, action, self));
    const inside = steps.map((step) => {
      const move: Move = { kind: "gap", node, item: gap, steps: [step] };
      const after = this.#after(place, move, step.target, gap.from + done, false);
      return {
        ...after,
        within: place.within.with(node, done + 1),
        reached: place.reached.with(node, gap.from + done),
      };
    });
    return [...leave, ...inside];
  }

  #leaveGap(place: LogPosition, node: number, gap: Extract<Item, { readonly kind: "gap" }>, done: number): LogPosition {
    const after = this.#after(place, { kind: "gap", node, item: gap, steps: [] }, place.state, gap.from + done, true);
    const following = this.around.items.at(node, (place.positions[node] ?? 0) + 1);
    const number = following?.kind === "event" ? following.event.i - 1 : (gap.to ?? gap.from);
    return {
      ...after,
      explained: place.explained,
      within: place.within.with(node, 0),
      reached: place.reached.with(node, Math.max(place.reached[node] ?? 0, number)),
    };
  }

  // ------------------------------------------------------------------------------------------------ silent steps

  get hasSilent(): boolean {
    const { actions, faults } = this.around.silent;
    return actions.length > 0 || faults.size > 0;
  }

  /**
   * Returns the search nodes reached by one unlogged step. If `node` is given and silent steps send nothing, the steps
   * of other nodes are omitted.
   */
  silent(place: LogPosition, node?: number): readonly LogPosition[] {
    const { actions, atMost, faults, inGaps } = this.around.silent;
    const self =
      node === undefined || this.#silentSends ? undefined : this.around.matcher.member(this.#nodes[node] ?? "");
    const found: LogPosition[] = [];
    const bodies = this.#machine.model.actions.filter((action) => actions.includes(action) || faults.has(action.kind));
    for (const action of bodies) {
      if (self !== undefined && action.process && !action.process.members.includes(self)) continue;
      const fault = !actions.includes(action);
      const all =
        action.kind === "loss" && this.#putsOffLosses ? this.#losses(place, action) : this.#take(place, action, self);
      const steps = all.filter(
        ({ target, label }) =>
          target !== place.state && (!fault || !inGaps.has(action.kind) || this.#standsInGap(place, label.self)),
      );
      if (steps.length === 0) continue;
      if (fault && this.#spent(place, action.kind)) {
        const where = inGaps.has(action.kind) ? "inside gaps" : "without being logged";
        this.limits.add(`${action.kind} may happen at most ${times(faults.get(action.kind) ?? 0)} ${where}`);
        continue;
      }
      if (!fault && place.silent >= atMost) {
        this.limits.add(
          `at most ${atMost} silent steps are allowed between two events; raise \`silentAtMost\` in the mapping to allow more`,
        );
        continue;
      }
      for (const step of steps) {
        const actor =
          step.label.self === undefined ? undefined : this.#nodes.indexOf(this.#nodeOf.get(step.label.self) ?? "");
        const number = actor === undefined ? 0 : (place.reached[actor] ?? 0);
        const after = this.#after(place, { kind: "silent", node: actor, steps: [step] }, step.target, number, false);
        const used = fault ? place.faults.update(action.kind, 0, (count) => count + 1) : place.faults;
        found.push({ ...after, silent: place.silent + (fault ? 0 : 1), faults: used });
      }
    }
    return found;
  }

  /**
   * Returns the loss of a message that blocks a ready event's queue. All such messages must be lost, so one order
   * suffices.
   */
  #losses(place: LogPosition, action: Action): readonly Step[] {
    const found = this.ready(place).map((node) =>
      inTheWayOf(this.next(place, node), place.state, this.around.matcher.views),
    );
    const head = found.find((one) => typeof one === "object");
    if (!head) return found.includes("any") ? this.#take(place, action, undefined) : [];
    return this.#machine
      .take(place.state, { action, envelope: (other) => isSameEnvelope(other, head) })
      .steps.slice(0, 1);
  }

  #standsInGap(place: LogPosition, self: string | undefined): boolean {
    const item = this.next(place, this.#nodes.indexOf(this.#nodeOf.get(self ?? "") ?? ""));
    return item?.kind === "gap" && item.to === undefined;
  }

  #spent(place: LogPosition, kind: string): boolean {
    const budget = this.around.silent.faults.get(kind);
    return budget !== undefined && place.faults.get(kind, 0) >= budget;
  }

  #take(place: LogPosition, action: Action, self: string | undefined): readonly Step[] {
    const attempt = this.#withinLimit(
      () => this.#machine.take(place.state, { action, ...(self === undefined || !action.process ? {} : { self }) }),
      () => ({ steps: [], refusals: [], cut: 0 }),
    );
    checkBounds(attempt.refusals, this.around.real);
    return attempt.steps;
  }

  /**
   * Skips an action that has too many instances to try, and records the limit so that the search can no longer reject
   * the log.
   */
  #withinLimit<T>(attempt: () => T, otherwise: (problem: string) => T): T {
    try {
      return attempt();
    } catch (problem) {
      if (!(problem instanceof TooManyInstances)) throw problem;
      this.limits.add(problem.message);
      return otherwise(problem.message);
    }
  }

  #after(place: LogPosition, move: Move, target: State, number: number, passes: boolean): LogPosition {
    const { item } = move;
    const first = (item?.kind !== "gap" && item?.first) || number;
    const followed = this.around.messages.follow(move.steps, target, place.sends, first);
    const { node } = move;
    const steps = followed.copied.length > 0 ? [...move.steps, ...followed.copied] : move.steps;
    const moved = passes && node !== undefined;
    return {
      state: followed.state,
      positions: moved ? place.positions.with(node, (place.positions[node] ?? 0) + 1) : place.positions,
      reached: moved ? place.reached.with(node, Math.max(place.reached[node] ?? 0, number)) : place.reached,
      within: place.within,
      silent: passes ? 0 : place.silent,
      faults: place.faults,
      sends: followed.sends,
      depth: place.depth + 1,
      explained: place.explained + (passes && item?.kind === "event" ? 1 : 0),
      via: { ...move, steps },
      before: place,
    };
  }
}

const times = (count: number): string => (count === 1 ? "once" : `${count} times`);
