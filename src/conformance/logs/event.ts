/** One event in one state, without a log around it: the steps of the model that explain it, or why there are none. */

import type { EventLine, HeaderLine, MessageView, Variables } from "../../base/log/index.ts";
import type { Machine, State } from "../../checker/interpreter/index.ts";
import { Matcher, type Matches } from "./matcher.ts";
import { type BlockedEvent, worthShowing } from "./rejection.ts";
import { ValueReader } from "./values.ts";

/** What a line of a log tells of an event, without its number and clocks. What is left out may be anything. */
export interface ModelEvent {
  readonly node: string;
  /** `timeout`, `on Vote`, `crash`; any step of the node without. */
  readonly action?: string;
  readonly args?: Variables;
  /** Variables afterwards. */
  readonly set?: Variables;
  readonly msg?: { readonly received?: MessageView; readonly sent?: readonly MessageView[] };
}

type EventExplanation = Pick<Matches, "explanations"> &
  Pick<BlockedEvent, "problem" | "nearest" | "refusals" | "mismatches">;

/** Members of interchangeable types have the names that the model gives them. */
export function explainEvent(machine: Machine, state: State, told: ModelEvent): EventExplanation {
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
  const matcher = new Matcher(machine, header, {}, new ValueReader(new Map(), true));
  const event: EventLine = { ...told, action: told.action ?? null, i: 1 };
  const found = matcher.match({ kind: "event", line: 1, event }, state, () => true, true);
  return { ...found, ...worthShowing(found.refusals, found.mismatches) };
}
