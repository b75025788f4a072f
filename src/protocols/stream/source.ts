/**
 * A source: a durable log of events that clients append to, like a Kafka partition, and a reader that sends the log to
 * the operator from any offset. The reader puts checkpoint barriers between the events. The node also runs a reducer.
 */
import { type Process, pageOf, rules, type Turn } from "lockstep";
import type { Source } from "./model.ts";
import { ownerOf, type PartialSums, type Route, reduced, reportOf } from "./reducer.ts";
import { type Predicate, satisfies, weightOf } from "./stages.ts";
import { abstractPanes, type Pane, type StreamEvent, windowOf } from "./windows.ts";

interface Disk {
  readonly log: readonly StreamEvent[];
  /** The sequence number of each producer's last batch, so that a retried batch is not appended twice. */
  readonly producers: readonly (readonly [producer: string, sequence: number])[];
  readonly isClosed: boolean;
}

export interface SourceState extends Disk, Omit<Source["state"], "length" | "route" | "partial" | "stored"> {
  readonly route: Route | null;
  readonly partial: PartialSums | null;
  /** Whether the model follows `match`. The source then exposes its values, and its first answer as `selection`. */
  readonly hasPredicates: boolean;
  /** Whether nothing has been appended for the idle timeout. */
  readonly isQuiet: boolean;
}

interface Append {
  readonly type: "append";
  readonly producer: string;
  readonly sequence: number;
  readonly events: readonly StreamEvent[];
}

/** The matching events from index `first` on. `next` is where to continue, or null at the end of the log. */
export interface Matches {
  readonly type: "matches";
  readonly source: string;
  readonly first: number;
  readonly predicate: Predicate;
  readonly events: readonly StreamEvent[];
  readonly next: number | null;
}

interface Own {
  readonly state: SourceState;
  readonly disk: Disk;
  readonly inputs:
    | Append
    | { readonly type: "idle" | "describe" }
    | { readonly type: "match"; readonly first: number; readonly predicate: Predicate };
  readonly sends:
    | { readonly type: "Reduced"; readonly to: "operator"; readonly partial: PartialSums<Pane> }
    | (Matches & { readonly to: string })
    | {
        readonly type: "appended" | "refused";
        readonly to: string;
        readonly sequence: number;
        readonly reason?: string;
      }
    | {
        readonly type: "described";
        readonly to: string;
        readonly source: string;
        readonly length: number;
        readonly isClosed: boolean;
      }
    | (Extract<Source["sends"], { readonly type: "Record" }> & StreamEvent & { readonly isValueUsed: boolean });
}

const stopped = { attempt: 0, offset: 0, hasCredit: true, triggered: 0, isPaused: false, reported: "Active" } as const;

export const source: Process<Source, Own> = {
  recover: (disk, { parameters }) => ({
    ...{ log: [], producers: [], isClosed: false, isQuiet: false, ...stopped, ...disk },
    ...{ route: null, partial: null, selection: null, hasPredicates: parameters.Predicates },
  }),

  shows: {
    length: ({ log }) => log.length,
    partial: ({ partial }) => partial && { ...partial, panes: abstractPanes(partial.panes) },
    stored: ({ log, hasPredicates }) => (hasPredicates ? log.map(({ value = 1 }) => value) : null),
  },

  status: ({ log, offset, isClosed, isQuiet }) => ({
    events: log.length,
    sent: offset,
    closed: isClosed,
    idle: isQuiet,
  }),

  step: rules<Source, Own>({
    start: watchForIdleness,

    restart(turn) {
      turn.send({ type: "Failed", to: "coordinator" });
      watchForIdleness(turn);
    },

    append(turn, input) {
      const { from: to, producer, sequence, events } = input as Append & { readonly from: string };
      const { log, producers, isClosed } = turn.state;
      const isNew = !producers.some(([other, last]) => other === producer && last >= sequence);
      const reason = !isValid(events) ? "the events are invalid" : isNew && isClosed ? "it is closed" : undefined;
      if (reason) return turn.send({ type: "refused", to, sequence, reason });
      if (isNew) {
        turn.keep({ producers: [...producers.filter(([other]) => other !== producer), [producer, sequence]] });
        turn.append({ log: events });
        turn.update({ log: log.concat(events), isQuiet: false });
        watchForIdleness(turn);
      }
      turn.send({ type: "appended", to, sequence });
      pump(turn);
    },

    close(turn, { from }) {
      if (!turn.state.isClosed) turn.keep({ isClosed: true });
      describe(turn, from);
      pump(turn);
    },

    match({ state: { log, hasPredicates, selection }, me, update, send }, { from: to, first, predicate }) {
      const page = pageOf(log, first);
      const offsets = page.flatMap((event, at) => (satisfies(event, predicate) ? first + at + 1 : []));
      const events = offsets.map((offset) => log[offset - 1]!);
      const next = log[first + page.length] ? first + page.length : null;
      send({ type: "matches", to, source: me.name, first, predicate, events, next });
      if (!hasPredicates || selection || predicate.field !== "value" || page.length < log.length) return;
      const accepted = (["Below", "Same", "Above"] as const).filter((_, at) => predicate.relation.includes("<=>"[at]!));
      update({ selection: { accepted, operand: Number(predicate.operand), offsets } });
    },

    describe: (turn, { from }) => describe(turn, from),
    idle: (turn) => pump(turn, { isQuiet: true }),

    Start: (turn, { attempt, offset, route }) =>
      pump(turn, { ...stopped, attempt, offset, route, triggered: turn.state.triggered }),
    Trigger: (turn, { attempt }) => pump(turn, { triggered: attempt }),
    Credit: (turn) => pump(turn, { hasCredit: true }),
    // A reducer's credit may have been lost, but now none of the source's events is in flight.
    Resume: (turn, { route }) => pump(turn, { isPaused: false, route, ...(route && { hasCredit: true }) }),

    Record({ state: { partial }, me: { parameters }, update, send }, message) {
      const record = message as typeof message & Required<StreamEvent>;
      if (partial && partial.attempt > record.attempt) return;
      update({ partial: reduced(partial, record, weightOf(record.value, parameters)) });
      if (record.offset % parameters.Buffer === 0) send({ type: "Credit", to: record.from });
    },

    Flush({ state: { partial }, update, send }) {
      if (!partial) return;
      send({ type: "Reduced", to: "operator", partial: reportOf(partial) });
      update({ partial: null });
    },
  }),
};

/** An invalid event must not reach the log, because every attempt would fail on it. */
const isValid = (events: readonly StreamEvent[]): boolean =>
  Array.isArray(events) &&
  events.length > 0 &&
  events.every((event) => Number.isSafeInteger(event?.time) && event.time >= 0 && typeof event.key === "string") &&
  events.every(({ value = 1 }) => Number.isSafeInteger(value) && value > 0);

function describe({ state: { log, isClosed }, me, send }: Turn<Source, Own>, to: string): void {
  send({ type: "described", to, source: me.name, length: log.length, isClosed });
}

function watchForIdleness({ me, later }: Turn<Source, Own>): void {
  if (me.parameters.DetectsIdle) later({ type: "idle", after: "idle" });
}

/** Applies `changes`, and sends everything that is due. Events go first, so that frequent barriers cannot starve them. */
function pump(turn: Turn<Source, Own>, changes: Partial<SourceState> = {}): void {
  const { update, send } = turn;
  update(changes);
  const { attempt, log, isPaused, isClosed, isQuiet, triggered } = turn.state;
  if (attempt === 0 || isPaused) return;
  let { offset, hasCredit, reported, route } = turn.state;
  while (hasCredit && offset < log.length) {
    route = sendEvent(turn, ++offset, route, reported !== "Active");
    hasCredit = offset % turn.me.parameters.Buffer !== 0;
    reported = "Active";
  }
  if (offset === log.length && isClosed && reported !== "Ended") {
    send({ type: "End", to: "operator", attempt });
    reported = "Ended";
  } else if (offset === log.length && isQuiet && reported === "Active") {
    send({ type: "Idle", to: "operator", attempt });
    reported = "Quiet";
  }
  update({ offset, hasCredit, reported, route });
  if (triggered !== attempt) return;
  update({ triggered: 0, isPaused: true });
  send({ type: "Barrier", to: "operator", attempt, offset });
  if (route) send({ type: "Flush", to: route.used });
}

/** Sends the event that ends at `offset` to the reducer of its key, or else to the operator. Returns the updated route. */
function sendEvent(turn: Turn<Source, Own>, offset: number, route: Route | null, wasIdle: boolean): Route | null {
  const { attempt, log } = turn.state;
  const { WindowSize, Delay, Sums, MinValue } = turn.me.parameters;
  const { time, key, value = 1 } = log[offset - 1]!;
  const window = windowOf(time, WindowSize);
  const to = route && window >= route.floor ? ownerOf(key, route) : "operator";
  turn.send({ type: "Record", to, attempt, offset, window, time, key, value, isValueUsed: Sums || MinValue > 1 });
  if (!route || to === "operator") return route;
  const floor = Math.max(route.floor, window - Delay);
  if (floor > route.floor || wasIdle) turn.send({ type: "Mark", to: "operator", attempt, window });
  return { ...route, floor, used: route.reducers.filter((name) => name === to || route.used.includes(name)) };
}
