/** Finds the event at which a rejected key fails, and names the cause by which failing keys are grouped. */

import { type Span, spanText } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import { readsBeyondVariables, variablesOf } from "../../matching/index.ts";
import { fixedLimitOf } from "../fixed-limit.ts";
import type { RejectedSearch } from "../other-sizes.ts";
import { describeOrRaise } from "../refitter.ts";
import { type BlockedEvent, explainBlocked } from "../rejection.ts";
import type { SearchNode } from "../search-node.ts";
import { isLate, unfinishedSinceOf } from "./deadline.ts";
import { contentOf, type KeyEvent } from "./key-event.ts";
import { type EventItem, KeyModel, type Violation } from "./key-model.ts";
import { KeySearch } from "./key-search.ts";
import { earlierChange } from "./lost-update.ts";
import { mayStillBeSent } from "./pending-sends.ts";
import { lacksMessage, missingMessageText } from "./received-message.ts";

export interface Cause {
  readonly kind: "rejected" | "invariant" | "assertion";
  /** A description without the values of any one key: "`ship` is not enabled: status = Paid is false". */
  readonly text: string;
  readonly span: Span | undefined;
}

export interface KeyFailure {
  readonly search: KeySearch;
  /** The search node after the longest explained prefix. */
  readonly from: SearchNode;
  readonly event: KeyEvent;
  readonly blocked: BlockedEvent;
  /** Set if the model can take the event, but only by violating a property. */
  readonly violation?: Violation | undefined;
  /** Set if the message that the event received is not in flight. It says which messages are. */
  readonly missing?: string;
  /** Set if the event is possible, except that this one has already changed the state at the same version. */
  readonly lostUpdate?: KeyEvent;
  /**
   * Set if the key does not finish in time. `event` is then its first late event, or else its last, which `from`
   * includes. `duration` is how many milliseconds the key is known to have been unfinished.
   */
  readonly overdue?: { readonly duration: number | undefined; readonly isAtEnd: boolean };
  readonly cause: Cause;
  /** The next events of the other nodes, if they are blocked too, and a blocked event may only wait for another. */
  readonly alsoBlocked: readonly { readonly event: KeyEvent; readonly cause: Cause }[];
  /** The logged value that each member of a symmetric type stands for. */
  readonly loggedNames: ReadonlyMap<string, string>;
}

/**
 * Of the deepest dead ends, uses the first, whose order is closest to that of the log. A key that began earlier has many
 * starts, so its first event is explained in the one from which it gets furthest through the action.
 */
export function failureOf(search: KeySearch): KeyFailure {
  const { stuck } = search.result;
  const hasManyStarts = search.allowance.partialStart === "unknown" && stuck[0]!.explained === 0;
  const placeOf = ({ violation, blocked: { mismatches, refusals } }: KeyFailure): number =>
    violation || mismatches.length > 0 ? Infinity : Math.max(...refusals.map(({ span }) => span.start));
  return (hasManyStarts ? stuck : stuck.slice(0, 1))
    .map((from) => failureAt(search, from))
    .reduce((best, one) => (placeOf(one) > placeOf(best) ? one : best));
}

function failureAt(search: KeySearch, from: SearchNode): KeyFailure {
  const { model, order, allowance } = search;
  const next = order.next(from.within, allowance).map((index) => order.events[index]!);
  const [first = order.events.at(-1)!] = next;
  const isOverdue = next.length === 0 || isLate(model, from, first.time);
  const [culprit, ...alsoBlocked] = isOverdue
    ? [overdueReason(search, from, first)]
    : blockedEvents(search, from, next);
  return { search, from, ...culprit!, alsoBlocked, loggedNames: model.values.loggedNames() };
}

type Reason = Omit<KeyFailure, "search" | "from" | "alsoBlocked" | "loggedNames">;

/**
 * Explains the first of the events that may come next. If it waits for a message, the cause may be that another node
 * cannot go on, so this explains the next event of each node, and puts the likeliest cause first: one that does not
 * wait, or else one whose message no remaining event can send.
 */
function blockedEvents(search: KeySearch, from: SearchNode, next: readonly KeyEvent[]): readonly Reason[] {
  const { model } = search;
  const first = blockedReason(search, from, next[0]!);
  if (!isWaiting(first)) return [first];
  const byNode = new Map([[contentOf(first.event).node, first]]);
  for (const event of next.filter(({ time }) => !isLate(model, from, time)))
    cached(byNode, contentOf(event).node, () => blockedReason(search, from, event));
  const rankOf = (reason: Reason) => (isWaiting(reason) ? 1 + Number(mayStillBeSent(search, from, reason.event)) : 0);
  return [...byNode.values()].sort((one, other) => rankOf(one) - rankOf(other));
}

/** Whether only the messages that have been sent so far block an event. */
const isWaiting = ({ missing, violation, lostUpdate, blocked: { problem, mismatches, refusals } }: Reason): boolean =>
  missing !== undefined ||
  (!violation &&
    !lostUpdate &&
    problem === undefined &&
    mismatches.length === 0 &&
    refusals.every(({ formula, failure, label }) =>
      formula ? readsBeyondVariables(formula) : !failure && label.action.receives,
    ));

const withoutRefusals = (item: EventItem): BlockedEvent => ({
  node: item.event.node,
  item,
  refusals: [],
  mismatches: [],
});

function overdueReason({ model, order, allowance }: KeySearch, from: SearchNode, event: KeyEvent): Reason {
  const { deadline } = model.settings.mapping;
  const isAtEnd = from.explained === order.events.length;
  const until = isAtEnd ? allowance.logEnd : event.time;
  const since = unfinishedSinceOf(from);
  const text = `not finished ${isLate(model, from, until) ? `within the \`deadline\` of ${deadline} ms` : "at the end of a `complete` log"}`;
  return {
    event,
    blocked: withoutRefusals(model.itemsOf(event.content)[0]!),
    overdue: { duration: since === undefined ? undefined : until! - since, isAtEnd },
    cause: { kind: "rejected", text, span: model.machine.model.terminal[0]!.span },
  };
}

function blockedReason({ model, order }: KeySearch, from: SearchNode, event: KeyEvent): Reason {
  const items = model.itemsOf(event.content);
  const { matcher } = model.moves.context;
  const { action } = items[0]!.event;
  const span = model.machine.model.actions.find(({ name }) => name === action)?.span;
  const lostUpdate = earlierChange(order, from, event);
  const isPossible = (item: EventItem) =>
    model.match(from, item, false).explanations.some(({ steps }) => !model.violationAlong(from.state, steps));
  if (lostUpdate && items.some(isPossible)) {
    const text = `\`${action}\` is a second change with the same version`;
    return { event, blocked: withoutRefusals(items[0]!), lostUpdate, cause: { kind: "rejected", text, span } };
  }
  const possible = items.filter(
    (item) => model.partial.has(from.state) || !lacksMessage(matcher, item, from.state, model.hasAdversary),
  );
  if (possible.length === 0) {
    return {
      event,
      blocked: withoutRefusals(items[0]!),
      missing: missingMessageText(matcher, items, from.state),
      cause: { kind: "rejected", text: `\`${action}\` receives a message that is not in flight`, span },
    };
  }
  const candidates = possible.map((item) => {
    const { nearest, ...blocked } = explainBlocked(model, from, item.event.node, item);
    const [explanation] = model.match(from, item, false).explanations;
    const violation = explanation && model.violationAlong(from.state, explanation.steps);
    return { event, blocked, violation, cause: causeOf(item, blocked, violation) };
  });
  return candidates.find(({ cause }) => cause.kind !== "rejected") ?? candidates[0]!;
}

function causeOf({ event }: EventItem, blocked: BlockedEvent, violation: Violation | undefined): Cause {
  const action = `\`${event.action}\``;
  if (violation) {
    const { kind, name, span } = violation.property;
    const problem = violation.failure ? "cannot be evaluated" : "is violated";
    return { kind: "invariant", text: `${kind} ${name} ${problem} after ${action}`, span };
  }
  const { problem, mismatches, refusals, source } = blocked;
  const rejected = (text: string, span = source): Cause => ({ kind: "rejected", text: `${action} ${text}`, span });
  if (problem !== undefined) return rejected("has a value that does not fit its type in the model");
  const names = mismatches[0]?.differences.map(({ name }) => name);
  if (names) return rejected(`logs another value of ${names.join(", ")} than the model computes`);
  const refusal = refusals.find(({ failure }) => failure) ?? refusals[0];
  if (!refusal) return rejected("is not enabled");
  const { failure, formula, reason, span } = refusal;
  const code = spanText(span).replace(/\s+/g, " ").slice(0, 200);
  if (failure?.kind === "assertion") return { kind: "assertion", text: `${action} fails an assertion: ${code}`, span };
  if (failure) return rejected(`cannot execute ${code}`, span);
  return rejected(`is not enabled: ${formula ? reason : reason.replace(/-?\b\d+\b/g, "…")}`, span);
}

/** Whether the event is impossible by itself, as `create(cents: 0)` is if the guard requires `cents > 0`. */
export const failsInAnyState = ({ blocked: { problem, refusals }, violation }: KeyFailure): boolean =>
  problem !== undefined ||
  (!violation &&
    refusals.length > 0 &&
    refusals.every(({ formula }) => formula && variablesOf(formula).size === 0 && !readsBeyondVariables(formula)));

/** Describes the limit of the model that caused a failure, if any. Throws `OutOfBounds` if it may still be raised. */
export function limitBehind({ search, from, blocked, violation }: KeyFailure): string | undefined {
  const { model, order, allowance, result } = search;
  const { fitted, machine, settings, genuineErrors } = model;
  const prefixes = [{ from, blocked: [blocked], onward: [], explained: from.explained, reached: [], held: [] }];
  const isDetermined = allowance.partialStart || order.events.every(({ content }) => model.isDetermined(content));
  const searchWith: RejectedSearch["searchWith"] = (other, errors) =>
    new KeySearch(new KeyModel({ ...other, budgets: fitted.budgets }, settings, errors), order, {
      ...allowance,
      isTrial: true,
    }).result;
  const limit = fixedLimitOf(
    { fitted, machine, result, searchWith, genuineErrors },
    { prefixes },
    Boolean(isDetermined),
    violation,
  );
  return limit ? describeOrRaise(limit, genuineErrors, fitted.bounds.source) : search.doubt;
}
