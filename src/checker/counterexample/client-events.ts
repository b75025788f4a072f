/** Extracts the invocations and responses of clients from a trace. */

import type { ClientEvent, ModelHistory, TypedOperation } from "../../language/ir/index.ts";
import type { Machine, Value, Variant } from "../interpreter/index.ts";
import type { Trace } from "./behaviours/trace.ts";
import { executedOn } from "./executed.ts";
import { valueFormatter } from "./text/show.ts";

export interface Invocation {
  readonly history: ModelHistory;
  readonly client: string;
  readonly operation: TypedOperation;
  readonly call: Value;
  /** For example, `write(1)`. */
  readonly text: string;
}

export interface TracedEvent {
  readonly kind: ClientEvent["kind"];
  readonly invocation: Invocation;
  /** Present for the response to an operation that has a result. */
  readonly answer?: { readonly value: Value; readonly text: string };
  /** The 1-based number of the step. */
  readonly step: number;
  /** For example, `c1 gets 0`. */
  readonly text: string;
}

export function eventsOf(trace: Trace, machine: Machine): readonly TracedEvent[] {
  const { histories } = machine.model;
  const sites = new Map(
    histories.flatMap((history) => [...history.events].map(([statement, event]) => [statement, { history, ...event }])),
  );
  if (sites.size === 0) return [];
  const executed = executedOn(trace, machine.model, (statement) => {
    const site = sites.get(statement);
    return site && [site.client, ...site.values.map(({ value }) => value)];
  });
  const show = valueFormatter(machine);
  const open = new Map<string, Invocation>();
  return executed.flatMap((notes, index) =>
    notes.flatMap(({ statement, values: [who, ...values] }): TracedEvent[] => {
      const client = show(who!);
      const { history, kind, values: meant } = sites.get(statement)!;
      const key = `${history.name} ${client}`;
      const step = index + 1;
      if (kind === "invoke") {
        const { operation } = meant[0]!;
        const call = values[0] as Variant;
        const given = operation.parameters.map(({ type }, at) => show(call.arguments.get(at)!, type));
        const text = `${histories.length > 1 ? `${history.name}.` : ""}${operation.name}(${given.join(", ")})`;
        const invocation = { history, client, operation, call, text };
        open.set(key, invocation);
        return [{ kind, invocation, step, text: `${client} calls ${text}` }];
      }
      const invocation = open.get(key);
      if (!invocation) return [];
      const value = values[meant.findIndex(({ operation }) => operation === invocation.operation)];
      if (value === undefined) return [{ kind, invocation, step, text: `${client} gets a response` }];
      const answer = { value, text: show(value, invocation.operation.result?.type) };
      return [{ kind, invocation, answer, step, text: `${client} gets ${answer.text}` }];
    }),
  );
}
