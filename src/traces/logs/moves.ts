/**
 * The successor function of the log search. For each node whose next event is ready, it computes the search nodes that
 * the event's explanations lead to, and it computes the permitted silent steps. Only the orderings that the header
 * declares (vector clocks, timestamps, line order) make an event wait.
 */

import type { HeaderLine, VectorClock } from "../../base/log/index.ts";
import {
  type Envelope,
  equal,
  isEvaluatorLimit,
  type Machine,
  type State,
  type Step,
} from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import { byzantineNodes } from "./byzantine.ts";
import type { IgnoredVariables } from "./comparison.ts";
import { type Explanation, isSameEnvelope } from "./implementation-steps.ts";
import { TooManyInstances } from "./limited-machine.ts";
import { eventCountOf, firstNumberOf, type Item, isWrittenBefore, type LogItems } from "./log/items.ts";
import { type FaultCoverage, faultCoverageOf } from "./log/logged.ts";
import type { Matcher, Matches } from "./matcher.ts";
import type { MessageTracker } from "./message-tracker.ts";
import type { Guessing } from "./model/guesses.ts";
import { breaksDeclaredRule, checkBounds, exceedsSize, overflowText } from "./model/out-of-bounds.ts";
import { ObservedResets } from "./observed-resets.ts";
import { blockingMessage, canDeferLosses } from "./queue-losses.ts";
import type { Move, SearchNode } from "./search-node.ts";
import { messagesOf, type SendLookahead } from "./send-lookahead.ts";
import { stateKeys } from "./state-keys.ts";
import { unhandledWarning, unsentProblem } from "./unhandled-messages.ts";
import type { ModelSource } from "./witness/instance.ts";

/** Extra assumptions about a log. All but `guessing` serve the search for changes that would make a rejected log pass. */
export interface Assumptions {
  readonly guessing?: Guessing | undefined;
  /** Events to skip, as keys from `eventName`. */
  readonly ignored?: ReadonlySet<string>;
  /** For each event, the variables that are not compared. */
  readonly ignoredVariables?: ReadonlyMap<string, IgnoredVariables>;
  /** The number of unlogged faults to allow, by kind, on top of the kinds that are allowed anyway. */
  readonly silent?: ReadonlyMap<string, number>;
}

export interface SilentSteps {
  readonly actions: readonly Action[];
  /** The maximum number of silent steps between two events. */
  readonly atMost: number;
  /** The maximum number of unlogged faults of each kind; undefined means unlimited. */
  readonly faults: ReadonlyMap<string, number | undefined>;
  /** The fault kinds that may affect a node only where its own `logged.faults` does not cover them. */
  readonly perNode: ReadonlySet<string>;
  /** The kinds of logged message faults whose moment the search has to find. They need no budget. */
  readonly logged: ReadonlySet<string>;
}

interface SearchContext {
  readonly header: HeaderLine;
  readonly items: LogItems;
  readonly matcher: Matcher;
  readonly messages: MessageTracker;
  readonly outlook: SendLookahead;
  readonly silent: SilentSteps;
  readonly assumptions: Assumptions;
  /** The maximum number of missing events in an open-ended gap. */
  readonly maxGapEvents: number;
  /** The messages of model errors that are not caused by a bound. */
  readonly genuineErrors: ReadonlySet<string>;
  readonly source: ModelSource;
}

/**
 * The heuristic for ordering explanations: by the likeliest message alone, or preferring those that change the node's
 * state (`changing`) or those that do not (`idle`). If a log omits received messages, one heuristic may succeed at once
 * while another takes very long.
 */
export type Preference = "likeliest" | "changing" | "idle";

export const eventName = (node: string, i: number): string => `${node} ${i}`;

const unfinishedText =
  "a step `continues` but has no continuation, and its `set` does not match the model; log the rest of the step, or the node's `crash`";

export class Moves {
  readonly context: SearchContext;
  readonly machine: Machine;
  readonly stateKey: (state: State) => string;
  readonly #nodes: readonly string[];
  readonly #nodeOf: ReadonlyMap<string, string>;
  /** Descriptions of the limits that cut off part of the search. */
  readonly limits = new Set<string>();
  /** Whether one of them is the total of a fault. */
  hasSpentBudget = false;

  /** Whether a silent step can send a message that another node may be waiting for. */
  readonly #silentSends: boolean;
  readonly #defersLosses: boolean;
  readonly #resets: ObservedResets;
  /** For each node, the limit that cut off explanations of its last interrupted step, until the node has restarted. */
  readonly #interruptedLimits = new Map<number, string>();
  /** For each node, the position of the last restart that was explained. */
  readonly #restarts = new Map<number, number>();

  constructor(context: SearchContext) {
    this.context = context;
    const { actions, faults, logged } = context.silent;
    this.#silentSends = context.matcher.machine.model.actions.some(
      (action) => (actions.includes(action) || faults.has(action.kind)) && messagesOf(action).size > 0,
    );
    this.machine = context.matcher.machine;
    this.stateKey = stateKeys(this.machine);
    this.#defersLosses =
      (faults.has("loss") || logged.has("loss")) && canDeferLosses(this.machine.model, context.header, actions);
    this.#resets = new ObservedResets(this.machine, context.matcher.views);
    this.#nodes = context.header.nodes;
    this.#nodeOf = new Map(this.#nodes.map((node) => [context.matcher.member(node), node]));
  }

  next(searchNode: SearchNode, node: number): Item | undefined {
    return this.context.items.at(node, searchNode.positions[node] ?? 0);
  }

  isAtEnd(searchNode: SearchNode): boolean {
    return this.#nodes.every((_name, node) => this.next(searchNode, node) === undefined);
  }

  /** Returns the nodes whose next item has no unmatched predecessor, in line order. */
  ready(searchNode: SearchNode): readonly number[] {
    const waiting: { node: number; item: Item }[] = [];
    for (let node = 0; node < this.#nodes.length; node++) {
      const item = this.next(searchNode, node);
      if (item && this.blockingNode(searchNode, node, item) === undefined) waiting.push({ node, item });
    }
    return waiting
      .sort((one, other) => one.item.line - other.item.line || (one.item.index ?? 0) - (other.item.index ?? 0))
      .map(({ node }) => node);
  }

  /** Returns a node that must advance before this item can be matched, if there is one. */
  blockingNode(searchNode: SearchNode, node: number, item: Item): string | undefined {
    const { order } = this.context.header;
    if (order.includes("vc") && item.kind === "event" && item.event.vc) {
      const { vc } = item.event;
      const late = this.#nodes.find(
        (name, other) => other !== node && (searchNode.reached[other] ?? 0) < (vc[name] ?? 0),
      );
      if (late !== undefined) return late;
    }
    const start = item.kind === "event" ? item.time?.[0] : undefined;
    const lines = order.includes("lines");
    if (start === undefined && !lines) return undefined;
    return this.#nodes.find((_name, other) => {
      const theirs = other !== node && this.next(searchNode, other);
      if (!theirs) return false;
      if (lines && isWrittenBefore(theirs, item)) return true;
      return start !== undefined && this.context.items.hasEventBefore(other, searchNode.positions[other] ?? 0, start);
    });
  }

  /**
   * Whether the progress of other nodes can no longer add explanations for this event, either because of the vector
   * clocks or because no other node can still send a message that it may receive. Valid only if every action is local.
   */
  isSettled(searchNode: SearchNode, node: number, item: Item): boolean {
    const { header, matcher, outlook } = this.context;
    if (item.kind !== "event") return false;
    if (header.order.includes("vc"))
      return !this.#maySendWithin(item.event.vc ?? {}, searchNode, node) || matcher.receivable(item).size === 0;
    return !this.#silentSends && !outlook.mayArrive(matcher.receivable(item), searchNode, node);
  }

  /**
   * Whether another node may still send a message that the clock knows of. Restarts and the events of an open-ended gap
   * have no numbers of their own, so no clock waits for them.
   */
  #maySendWithin(clock: VectorClock, searchNode: SearchNode, node: number): boolean {
    return this.#nodes.some((name, other) => {
      const item = other !== node && this.next(searchNode, other);
      if (!item) return false;
      const known = clock[name] ?? 0;
      if (item.kind !== "gap") return firstNumberOf(item) <= known;
      return item.from + (item.to === undefined ? 0 : (searchNode.within[other] ?? 0)) <= known + 1;
    });
  }

  /** Whether more explanations of an item that is not settled may appear as other nodes advance. */
  isOpen(item: Item): boolean {
    return this.context.matcher.hasAmbiguousReceive(item);
  }

  /** Returns the search nodes reached by matching the next item of `node`. */
  explain(searchNode: SearchNode, node: number, preference: Preference = "likeliest"): readonly SearchNode[] {
    const item = this.next(searchNode, node);
    if (!item) return [];
    if (item.kind === "gap") return this.#passGap(searchNode, node, item);
    if (item.kind === "event" && this.context.assumptions.ignored?.has(eventName(item.event.node, item.event.i)))
      return [this.#after(searchNode, { kind: "event", node, item, steps: [] }, searchNode.state, item.event.i, true)];
    // Even a message that has no effect must leave its queue, or it would count as an extra loss.
    const reset = this.#resets.before(item, searchNode);
    const { views } = this.context.matcher;
    if (this.#defersLosses && !reset && typeof blockingMessage(item, searchNode.state, views) === "object") return [];
    const { explanations, limit } = this.match(searchNode, item, false);
    this.#recordLimit(node, searchNode.positions[node] ?? 0, item, explanations.length > 0, limit);
    const number = item.kind === "event" ? item.event.i : item.fault.i;
    const different = this.#distinct(explanations);
    const ordered =
      different.length > 1 && item.kind === "event"
        ? this.#inOrder(different, searchNode, item, preference)
        : different;
    const compared = this.#withComparedSet(searchNode, node, item);
    const skipped = reset?.steps
      .flatMap(({ label }) => label.envelope ?? [])
      .find((envelope) => !this.context.messages.hasLossLine(envelope, searchNode));
    return [...(compared ?? []), ...ordered].map((explanation) => {
      const { steps, target } = explanation;
      const others =
        ordered.length > 1 ? ordered.filter((one) => one !== explanation).map((one) => one.target) : undefined;
      const kind = item.kind === "event" ? "event" : "fault";
      const after = this.#after(
        searchNode,
        {
          kind,
          node,
          item,
          steps,
          skipped,
          unchecked:
            compared?.includes(explanation) === false
              ? unfinishedText
              : unhandledWarning(this.context, searchNode, item, steps),
          ...(others ? { others } : {}),
        },
        target,
        number,
        true,
      );
      return reset ? { ...after, resets: reset.resets } : after;
    });
  }

  /**
   * For a step that is cut although neither a crash nor a gap follows, returns the explanations that agree with its `set`.
   * The code may have been between two states of the model, so the others remain possible.
   */
  #withComparedSet(
    searchNode: SearchNode,
    node: number,
    item: Exclude<Item, { readonly kind: "gap" }>,
  ): readonly Explanation[] | undefined {
    if (!item.isCut || !("set" in (item.kind === "event" ? item.event : item.fault))) return undefined;
    const next = this.context.items.at(node, (searchNode.positions[node] ?? 0) + 1);
    if (next && (next.kind !== "fault" || ["crash", "restart"].includes(next.fault.fault))) return undefined;
    return this.#distinct(this.match(searchNode, { ...item, keepsSet: true }, false).explanations);
  }

  match(
    searchNode: SearchNode,
    item: Extract<Item, { readonly kind: "event" | "fault" }>,
    explained: boolean,
  ): Matches {
    const problem = unsentProblem(this.context, searchNode, item);
    if (problem !== undefined) return { explanations: [], mismatches: [], refusals: [], problem };
    const reset = this.#resets.before(item, searchNode)?.steps ?? [];
    const state = reset.at(-1)?.target ?? searchNode.state;
    const clock = this.context.header.order.includes("vc") && item.kind === "event" ? item.event.vc : undefined;
    const received = (envelope: Envelope) =>
      clock === undefined ||
      (reset.length > 0 && envelope.message.isNotice === true) ||
      byzantineNodes(this.machine.model, searchNode.state).has(envelope.from) ||
      this.machine.model.attacker?.forgeries.has(envelope.message.id) ||
      this.context.messages.canReceive(envelope, searchNode.sends, this.#nodeOf, clock);
    const ignoredVariables =
      item.kind === "event"
        ? this.context.assumptions.ignoredVariables?.get(eventName(item.event.node, item.event.i))
        : undefined;
    const matches = this.#withinLimit<Matches>(
      () => this.context.matcher.match(item, state, received, explained, ignoredVariables),
      (problem) => ({ explanations: [], mismatches: [], refusals: [], problem }),
    );
    this.checkLimits(matches.refusals);
    if (reset.length === 0) return matches;
    const explanations = matches.explanations.map((one) => ({ ...one, steps: [...reset, ...one.steps] }));
    return { ...matches, explanations };
  }

  /**
   * Records a limit that may have cost explanations. What a step did before a crash does not matter once the restart is
   * explained, provided that the restart logs all variables.
   */
  #recordLimit(node: number, position: number, item: Item, isExplained: boolean, limit: string | undefined): void {
    const isPast = position <= (this.#restarts.get(node) ?? -1);
    const isSettledLater =
      isExplained && item.kind !== "gap" && item.isCut && this.context.matcher.logsAllVariables(this.#nodes[node]!);
    if (limit !== undefined && !isSettledLater) this.limits.add(limit);
    else if (limit !== undefined && !isPast) this.#interruptedLimits.set(node, limit);
    const earlier = this.#interruptedLimits.get(node);
    if (item.kind !== "fault" || item.fault.fault !== "restart" || item.isCut || isPast) return;
    const text = `${earlier} (for the step that a crash interrupted before ${this.#nodes[node]} restarted after its event ${item.fault.i})`;
    if (isExplained && item.fault.set) {
      this.#restarts.set(node, position);
      this.#interruptedLimits.delete(node);
      this.limits.delete(text);
    } else if (earlier !== undefined) this.limits.add(text);
  }

  #distinct<T extends { readonly target: State }>(explanations: readonly T[]): readonly T[] {
    if (explanations.length < 2) return explanations;
    const known = new Map(explanations.map((one) => [this.stateKey(one.target), one]));
    return [...known.values()];
  }

  /**
   * Orders explanations by preference, then by message: the one that the vector clock indicates, or else the oldest.
   */
  #inOrder<T extends { readonly steps: readonly Step[]; readonly target: State }>(
    explanations: readonly T[],
    searchNode: SearchNode,
    { event }: Extract<Item, { readonly kind: "event" }>,
    preference: Preference,
  ): readonly T[] {
    const { messages, matcher } = this.context;
    const owner = matcher.member(event.node);
    const own =
      preference === "likeliest"
        ? []
        : this.machine.model.variables.filter(({ process }) => process?.members.includes(owner));
    const isIdle = ({ target }: T) =>
      own.every((variable) => equal(target.get(variable, owner), searchNode.state.get(variable, owner)));
    const isLater = (explanation: T) =>
      preference !== "likeliest" && isIdle(explanation) === (preference === "changing");
    const rank = ({ steps }: T): number => {
      const envelope = steps.find(({ label }) => label.envelope)?.label.envelope;
      const sender = envelope && this.#nodeOf.get(envelope.from);
      if (!envelope || sender === undefined) return 0;
      const known = event.vc?.[sender];
      const lost = messages.probablyLost(envelope, searchNode) ? 1_000_000_000 : 0;
      return known === undefined
        ? lost + messages.earliest(envelope, searchNode.sends)
        : lost + known - messages.latest(envelope, searchNode.sends, known);
    };
    return explanations
      .map((explanation) => ({ explanation, rank: rank(explanation), later: Number(isLater(explanation)) }))
      .sort((one, other) => one.later - other.later || one.rank - other.rank)
      .map(({ explanation }) => explanation);
  }

  // ------------------------------------------------------------------------------------------------------- gaps

  #passGap(searchNode: SearchNode, node: number, gap: Extract<Item, { readonly kind: "gap" }>): readonly SearchNode[] {
    const done = searchNode.within[node] ?? 0;
    const wanted = gap.to === undefined ? undefined : gap.to - gap.from + 1;
    const leave = wanted === undefined || done === wanted ? [this.#leaveGap(searchNode, node, gap, done)] : [];
    if (done === (wanted ?? this.context.maxGapEvents)) {
      if (wanted === undefined)
        this.limits.add(`an open-ended gap is limited to ${this.context.maxGapEvents} missing events`);
      return leave;
    }
    const self = this.context.matcher.member(this.#nodes[node] ?? "");
    const actions = this.context.matcher.actionsOf(this.#nodes[node] ?? "", null);
    const steps = actions.flatMap((action) => this.take(searchNode, action, self));
    // An open-ended gap may hold more events than numbers. A clock that knows of the item after it knows of them all.
    const following = this.context.items.at(node, (searchNode.positions[node] ?? 0) + 1);
    const number = Math.min(gap.from + done, following ? firstNumberOf(following) : Infinity);
    const inside = steps.map((step) => {
      const move: Move = { kind: "gap", node, item: gap, steps: [step] };
      const after = this.#after(searchNode, move, step.target, number, false);
      return {
        ...after,
        within: searchNode.within.with(node, done + 1),
        reached: searchNode.reached.with(node, Math.max(searchNode.reached[node] ?? 0, gap.from + done)),
      };
    });
    return [...leave, ...inside];
  }

  #leaveGap(
    searchNode: SearchNode,
    node: number,
    gap: Extract<Item, { readonly kind: "gap" }>,
    done: number,
  ): SearchNode {
    const after = this.#after(
      searchNode,
      { kind: "gap", node, item: gap, steps: [] },
      searchNode.state,
      gap.from + done,
      true,
    );
    const following = this.context.items.at(node, (searchNode.positions[node] ?? 0) + 1);
    const number = following ? firstNumberOf(following) - Number(following.kind !== "fault") : (gap.to ?? gap.from);
    return {
      ...after,
      within: searchNode.within.with(node, 0),
      reached: searchNode.reached.with(node, Math.max(searchNode.reached[node] ?? 0, number)),
    };
  }

  // ------------------------------------------------------------------------------------------------ silent steps

  get hasSilent(): boolean {
    const { actions, faults, logged } = this.context.silent;
    return actions.length > 0 || faults.size > 0 || logged.size > 0;
  }

  /**
   * Returns the search nodes reached by one unlogged step. If `node` is given and silent steps send nothing, the steps
   * of other nodes are omitted.
   */
  silent(searchNode: SearchNode, node?: number, allowed = this.context.silent): readonly SearchNode[] {
    const { actions, atMost, faults, perNode, logged } = allowed;
    const self =
      node === undefined || this.#silentSends ? undefined : this.context.matcher.member(this.#nodes[node] ?? "");
    const found: SearchNode[] = [];
    const bodies = this.machine.model.actions.filter(
      (action) => actions.includes(action) || faults.has(action.kind) || logged.has(action.kind),
    );
    for (const action of bodies) {
      if (self !== undefined && action.process && !action.process.members.includes(self)) continue;
      const fault = !actions.includes(action);
      const all =
        action.kind === "loss" && this.#defersLosses
          ? this.#losses(searchNode, action)
          : this.take(searchNode, action, self);
      const withLine = logged.has(action.kind)
        ? all.filter((step) => this.context.messages.isLogged(step, searchNode))
        : [];
      for (const step of withLine) {
        const move: Move = { kind: "silent", node: undefined, steps: [step], isLogged: true };
        found.push(this.#after(searchNode, move, step.target, 0, false));
      }
      if (fault && !faults.has(action.kind)) continue;
      const coverageOf = ({ label }: Step): FaultCoverage =>
        fault && perNode.has(action.kind)
          ? faultCoverageOf(action.kind, this.context.header, this.#nodeOf.get(label.self ?? "") ?? "")
          : "nowhere";
      const mayBeUnlogged = (step: Step): boolean => {
        const coverage = coverageOf(step);
        return coverage === "outsideGaps" ? this.#isInOpenGap(searchNode, step.label.self) : coverage === "nowhere";
      };
      const steps = all.filter(
        (step) => !withLine.includes(step) && step.target !== searchNode.state && mayBeUnlogged(step),
      );
      if (steps.length === 0) continue;
      const budget = fault ? faults.get(action.kind) : undefined;
      if (budget !== undefined && searchNode.faults.get(action.kind, 0) >= budget) {
        this.hasSpentBudget = true;
        const where = steps.every((step) => coverageOf(step) === "outsideGaps")
          ? "inside gaps"
          : "without being logged";
        this.limits.add(
          `${action.kind} may ${budget === 0 ? "not happen again" : `happen at most ${times(budget)}`} ${where}; --fault ${action.kind}.total=N allows more`,
        );
        continue;
      }
      if (!fault && searchNode.silent >= atMost) {
        this.limits.add(
          `at most ${atMost} silent steps are allowed between two events; raise \`silentAtMost\` in the mapping to allow more`,
        );
        continue;
      }
      for (const step of steps) {
        const actor =
          step.label.self === undefined ? undefined : this.#nodes.indexOf(this.#nodeOf.get(step.label.self) ?? "");
        const number = actor === undefined ? 0 : (searchNode.reached[actor] ?? 0);
        const after = this.#after(
          searchNode,
          { kind: "silent", node: actor, steps: [step], isLogged: this.context.messages.isLogged(step, searchNode) },
          step.target,
          number,
          false,
        );
        const used = budget === undefined ? after.faults : after.faults.update(action.kind, 0, (count) => count + 1);
        found.push({ ...after, silent: searchNode.silent + (fault ? 0 : 1), faults: used });
      }
    }
    return found;
  }

  /**
   * Returns the loss of a message that blocks a ready event's queue. All such messages must be lost, so one order
   * suffices.
   */
  #losses(searchNode: SearchNode, action: Action): readonly Step[] {
    const found = this.ready(searchNode).map((node) =>
      blockingMessage(this.next(searchNode, node), searchNode.state, this.context.matcher.views),
    );
    const head = found.find((one) => typeof one === "object");
    if (!head) return found.includes("any") ? this.take(searchNode, action, undefined) : [];
    return this.machine
      .take(searchNode.state, { action, envelope: (other) => isSameEnvelope(other, head) })
      .steps.slice(0, 1);
  }

  #isInOpenGap(searchNode: SearchNode, self: string | undefined): boolean {
    const item = this.next(searchNode, this.#nodes.indexOf(this.#nodeOf.get(self ?? "") ?? ""));
    return item?.kind === "gap" && item.to === undefined;
  }

  /** Returns the steps of an action that the log omits. */
  take({ state }: Pick<SearchNode, "state">, action: Action, self: string | undefined): readonly Step[] {
    const attempt = this.#withinLimit(
      () => this.machine.take(state, { action, ...(self === undefined || !action.process ? {} : { self }) }),
      () => ({ steps: [], refusals: [], cut: 0 }),
    );
    const refusals = this.#withoutRules(attempt.refusals);
    checkBounds(refusals, this.context.genuineErrors, false);
    for (const { failure } of refusals)
      if (failure && exceedsSize(failure, this.machine.model))
        this.limits.add(`in a step that the log omits, ${overflowText(this.context.source, failure)}`);
    this.#recordEvaluatorLimits(attempt.refusals);
    return attempt.steps;
  }

  /** Throws `OutOfBounds` if a logged step needs a larger model, and records the limits of the evaluator. */
  checkLimits(refusals: Matches["refusals"]): void {
    if (refusals.length === 0) return;
    checkBounds(this.#withoutRules(refusals), this.context.genuineErrors);
    this.#recordEvaluatorLimits(refusals);
  }

  #withoutRules(refusals: Matches["refusals"]): Matches["refusals"] {
    return refusals.filter(({ failure }) => failure && !breaksDeclaredRule(failure, this.machine.model));
  }

  #recordEvaluatorLimits(refusals: Matches["refusals"]): void {
    for (const { failure } of refusals) if (failure && isEvaluatorLimit(failure)) this.limits.add(failure.message);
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

  #after(searchNode: SearchNode, move: Move, target: State, number: number, passes: boolean): SearchNode {
    const { item } = move;
    const first = item && item.kind !== "gap" ? firstNumberOf(item) : number;
    const followed = this.context.messages.follow(searchNode, move.steps, target, first);
    const { node } = move;
    const steps = followed.copied.length > 0 ? [...move.steps, ...followed.copied] : move.steps;
    const moved = passes && node !== undefined;
    return {
      state: followed.state,
      positions: moved ? searchNode.positions.with(node, (searchNode.positions[node] ?? 0) + 1) : searchNode.positions,
      reached: moved
        ? searchNode.reached.with(node, Math.max(searchNode.reached[node] ?? 0, number))
        : searchNode.reached,
      within: searchNode.within,
      silent: passes ? 0 : searchNode.silent,
      faults: followed.faults,
      sends: followed.sends,
      resets: searchNode.resets,
      depth: searchNode.depth + 1,
      explained: searchNode.explained + (passes && item ? eventCountOf(item) : 0),
      via: { ...move, steps },
      before: searchNode,
    };
  }
}

const times = (count: number): string => (count === 1 ? "once" : `${count} times`);
