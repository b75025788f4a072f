/**
 * Matches a single event in a given state, outside any log. Returns the model steps that explain the event, or the
 * reasons why none does.
 */

import type { EventLine, HeaderLine, MessageView, Variables } from "../../base/log/index.ts";
import type { Machine, State } from "../../checker/interpreter/index.ts";
import { Matcher, type Matches } from "./matcher.ts";
import { type BlockedEvent, selectReasons } from "./rejection.ts";
import { ValueReader } from "./values.ts";

/** A logged event without its sequence number and clocks. An omitted field matches anything. */
export interface ModelEvent {
  readonly node: string;
  /** The step label, such as `timeout`, `on Vote` or `crash`. If omitted, any step of the node matches. */
  readonly action?: string;
  readonly args?: Variables;
  /** The values of variables after the event. */
  readonly set?: Variables;
  readonly msg?: { readonly received?: MessageView; readonly sent?: readonly MessageView[] };
}

type EventExplanation = Pick<Matches, "explanations"> &
  Pick<BlockedEvent, "problem" | "nearest" | "refusals" | "mismatches">;

/** Explains one event. Members of symmetric types must use the names that the model gives them. */
export function explainEvent(machine: Machine, state: State, modelEvent: ModelEvent): EventExplanation {
  const { model } = machine;
  const nodes = model.processes.flatMap(({ members }) => members);
  const header: HeaderLine = {
    trace: "lockstep/1",
    model: model.name,
    constants: {},
    nodes,
    logged: { variables: [], args: false, msg: false, pre: false, faults: false },
    order: [],
  };
  const matcher = new Matcher(machine, header, {}, new ValueReader(new Map(), "model"));
  const event: EventLine = { ...modelEvent, action: modelEvent.action ?? null, i: 1 };
  const found = matcher.match({ kind: "event", line: 1, event }, state, () => true, true);
  return { ...found, ...selectReasons(found.refusals, found.mismatches) };
}
