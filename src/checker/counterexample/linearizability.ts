/**
 * Explains why the history of a trace is not linearizable: the first response that no order explains, the operation
 * that conflicts with it, and the last valid order. It tries orders by brute force, because traces are short.
 */

import { spanText } from "../../base/source/index.ts";
import {
  type Model,
  type ModelHistory,
  type Property,
  propertyUsesHistory,
  type TemporalProperty,
  withoutLimits,
} from "../../language/ir/index.ts";
import {
  equal,
  type Failure,
  type ImmutableMap,
  type Machine,
  type State,
  type Value,
  type Variant,
} from "../interpreter/index.ts";
import type { Trace } from "./behaviours/trace.ts";
import { eventsOf, type Invocation, type TracedEvent } from "./client-events.ts";
import { sameValue } from "./match.ts";
import { overwrites } from "./overwrites.ts";
import { valueFormatter } from "./text/show.ts";
import type { Finding } from "./verdict.ts";

export interface LinearizabilityViolation {
  readonly why: string;
  readonly before: string;
  /** For a read of an earlier state: the operations that wrote and overwrote its result. */
  readonly stale?: string;
  /** Indices into the trace's events: of the failing response, and of the invocations in the last valid order. */
  readonly answer: number;
  readonly order: readonly number[];
}

/** An operation with the event indices of its invocation and response. A pending operation ends at Infinity. */
interface Interval extends Invocation {
  readonly begin: number;
  readonly end: number;
  readonly answer?: TracedEvent["answer"];
}

interface Linearization {
  readonly order: readonly Interval[];
  readonly holds: Value;
}

type Linearize = (operations: readonly Interval[]) => Linearization | undefined;

/** Explains the first history that the property refers to and that is not linearizable. */
export function explainLinearizability(
  property: Property | TemporalProperty,
  trace: Trace,
  machine: Machine,
): LinearizabilityViolation | undefined {
  const { model } = machine;
  for (const history of model.histories.filter((one) => propertyUsesHistory(property, one, model))) {
    const all = eventsOf(trace, machine);
    const events = all.filter(({ invocation }) => invocation.history === history);
    const linearize = linearizer(history, machine, trace.initial);
    const last = events.findIndex(
      ({ kind }, at) => kind === "respond" && !linearize(intervals(events.slice(0, at + 1))),
    );
    if (last < 0) continue;
    const { order, holds } = linearize(intervals(events.slice(0, last)))!;
    const fields = history.object.fields.map(
      ({ name, type }) =>
        `${name} = ${valueFormatter(machine)((holds as ImmutableMap<string, Value>).get(name)!, type)}`,
    );
    const worked =
      order.length === 0
        ? "no operation needed to have taken effect"
        : `this order was valid: ${order.map(operationText).join(", ")}`;
    return {
      why: blame(events.slice(0, last + 1), linearize),
      stale: staleText(events.slice(0, last + 1), order, machine, trace.initial),
      before: `${worked} · then ${history.object.name} has ${fields.join(", ")}`,
      answer: all.indexOf(events[last]!),
      order: order.map(({ begin }) => all.indexOf(events[begin]!)),
    };
  }
  return undefined;
}

/** Whether a violation has histories that are not linearizable, but would be if their objects had no limits. */
export function exceedsOnlyObjects(finding: Finding, machine: Machine): boolean {
  if (finding.kind !== "violated") return false;
  const { property, trace } = finding;
  const { model } = machine;
  const isLinearizable = (history: ModelHistory, perform = history.perform): boolean => {
    const events = eventsOf(trace, machine).filter(({ invocation }) => invocation.history === history);
    return linearizer({ ...history, perform }, machine, trace.initial)(intervals(events)) !== undefined;
  };
  const failing = model.histories.filter((one) => propertyUsesHistory(property, one, model) && !isLinearizable(one));
  return failing.length > 0 && failing.every((one) => isLinearizable(one, withoutLimits(one.perform)));
}

function intervals(events: readonly TracedEvent[]): readonly Interval[] {
  return events.flatMap(({ kind, invocation }, begin) => {
    if (kind !== "invoke") return [];
    const end = events.findIndex((event) => event.kind === "respond" && event.invocation === invocation);
    return [{ ...invocation, begin, end: end < 0 ? Number.POSITIVE_INFINITY : end, answer: events[end]?.answer }];
  });
}

const operationText = ({ text, answer, client }: Interval): string =>
  `${text}${answer ? ` → ${answer.text}` : ""} by ${client}`;

function withSteps(one: Interval, events: readonly TracedEvent[]): string {
  const first = events[one.begin]!.step;
  const last = events[one.end]?.step;
  if (last === undefined) return `${operationText(one)} (pending since step ${first})`;
  return `${operationText(one)} (${first === last ? `step ${first}` : `steps ${first}–${last}`})`;
}

/** Names the write that the last event returns, if it is a read that fits an earlier point of `order`. */
function staleText(
  events: readonly TracedEvent[],
  order: readonly Interval[],
  machine: Machine,
  state: State,
): string | undefined {
  const read = intervals(events).find(({ end }) => end === events.length - 1)!;
  const after = performer(read.history, machine, state);
  const states = [machine.value(read.history.initial, state)!];
  for (const one of order) states.push(after(states.at(-1)!, one)!);
  const fits = states.map((holds) => sameValue(after(holds, read), holds));
  const last = fits.lastIndexOf(true);
  const [write, overwrite] = [order[fits.lastIndexOf(false, last)], order[last]];
  if (!overwrite) return undefined;
  const operationOf = ({ history, call }: Interval) => history.object.operations[(call as Variant).index]!;
  if ([write, overwrite].some((one) => one && !overwrites(operationOf(one), operationOf(read)))) return undefined;
  const source = write ? `the value of ${withSteps(write, events)}` : "the initial value";
  const effect = Number.isFinite(overwrite.end) ? "replaced" : "replaces in the last valid order";
  return `it returned ${source}, which ${withSteps(overwrite, events)} ${effect}`;
}

/**
 * Describes why the last event cannot be linearized. It finds the conflicting operation by testing which change to the
 * history would make it linearizable.
 */
function blame(events: readonly TracedEvent[], linearize: Linearize): string {
  const all = intervals(events);
  const failing = all.find(({ end }) => end === events.length - 1)!;
  const others = all.filter((one) => one !== failing);
  const answered = others.filter(({ end }) => Number.isFinite(end)).sort((a, b) => b.end - a.end);
  const reason = (): string => {
    if (!linearize([...others, { ...failing, answer: undefined }]))
      return `${failing.history.object.name} cannot perform it in any order, because a \`require\` is false or a range or capacity is too small`;
    const earlier = answered.find(
      ({ end }) => end < failing.begin && linearize([...others, { ...failing, begin: end - 0.5 }]),
    );
    if (earlier)
      return `it began after ${operationText(earlier)} had completed (step ${events[earlier.end]!.step}), but would have to come before it`;
    const rival =
      answered.find((one) => linearize(all.filter((other) => other !== one))) ??
      answered.find(({ end }) =>
        linearize([...others.filter((other) => other.end < end || !answered.includes(other)), failing]),
      );
    return rival
      ? `it can come neither before nor after ${withSteps(rival, events)}`
      : "no sequence of the invoked operations produces this result";
  };
  return `no order explains ${withSteps(failing, events)}: ${reason()}`;
}

/** Returns a function that gives the object's state after an operation, or undefined if it cannot have its result. */
function performer(
  { perform }: ModelHistory,
  machine: Machine,
  state: State,
): (holds: Value, operation: Interval) => Value | undefined {
  return (holds, { call, answer }) => {
    const bindings = new Map(perform.parameters.map(({ id }, at) => [id, at === 0 ? holds : call]));
    const option = machine.value(perform.body, state, undefined, bindings) as Variant | undefined;
    const outcome = option?.arguments.get(0) as ImmutableMap<string, Value> | undefined;
    if (!outcome) return undefined;
    const isRight = !answer || equal(answer.value, (outcome.get("effect") as Variant).arguments.get(0)!);
    return isRight ? outcome.get("holds") : undefined;
  };
}

function linearizer(history: ModelHistory, machine: Machine, state: State): Linearize {
  const after = performer(history, machine, state);
  return (operations) => {
    const tried = new Set<string>();
    const search = (holds: Value, left: readonly Interval[]): Linearization | undefined => {
      const due = left[0]?.end ?? Number.POSITIVE_INFINITY;
      if (!Number.isFinite(due)) return { order: [], holds };
      const key = `${left.map(({ begin }) => begin)} ${machine.show(holds)}`;
      if (tried.has(key)) return undefined;
      tried.add(key);
      for (const one of left) {
        const next = one.begin < due ? after(holds, one) : undefined;
        const rest =
          next &&
          search(
            next,
            left.filter((other) => other !== one),
          );
        if (rest) return { ...rest, order: [one, ...rest.order] };
      }
      return undefined;
    };
    return search(
      machine.value(history.initial, state)!,
      operations.toSorted((a, b) => a.end - b.end || 0),
    );
  };
}

/**
 * Hides the generated linearizability monitor from a failure. The monitor's nodes have the span of the history
 * declaration, and no source text of their own.
 */
export function withoutMonitor(failure: Failure, { histories }: Model): Failure {
  const values = failure.values.filter(({ text }) => !histories.some(({ span }) => spanText(span) === text));
  const full = histories.find(({ span }) => span === failure.span && failure.rule === "capacity");
  if (!full) return { ...failure, values };
  const message = `too many possible linearizations of \`${full.object.name}\`; use fewer clients or values, or raise the capacity, for example \`with { ways = 100 }\``;
  return { ...failure, message, values: [] };
}
