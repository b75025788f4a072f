/** Describes a server's requests and data for people. */
import { type StatementText, wireProtocols } from "../databases/index.ts";
import { type PendingCall, partsOfConnection } from "../runtime/index.ts";
import { bytesOf, isClose, isConnect, type ServerTable } from "./server-table.ts";

/** A larger table is shown by its new and changed rows. */
const maxRows = 20;

/** `earlier` are the previous requests of the connection. */
export function statementOf({ search }: ServerTable, call: PendingCall, earlier: readonly string[]): StatementText {
  if (isConnect(call)) return { text: "(connects)", parameters: [] };
  if (call.method !== "send") return { text: isClose(call) ? "(disconnects)" : "(listens)", parameters: [] };
  return wireProtocols[search.server.kind].describe(bytesOf(call), earlier);
}

/** Completes "NODE waits for". */
export function awaitedStatement(server: ServerTable, value: number, call: PendingCall): string {
  if (call.method === "receive") return `a message from ${call.target}`;
  const holders = server.holdersFor(value, call.connection!).map((one) => partsOfConnection(one, call.target)[0]);
  return `\`${statementOf(server, call, []).text}\`${holders.length > 0 ? `, which needs a lock that ${holders.join(" and ")} holds` : ""}`;
}

/** The tables or keys that a run has changed, or all that have data if it has changed none. */
export function changedEntries(
  server: ServerTable,
  value: number,
  now: number,
): readonly (readonly [string, unknown])[] {
  const initial = new Map(server.search.entries(server.stateOf(0), 0).map(({ name, json }) => [name, json]));
  const entries = server.search.entries(server.stateOf(value), now);
  const changed = entries.filter(({ name, json }) => initial.get(name) !== json);
  const view = server.view(value, now);
  return (changed.length > 0 ? changed : entries.filter(({ json }) => json !== "[]")).map(({ name }) => {
    const data: unknown[] = Reflect.get(view, name);
    if (server.search.server.kind !== "postgres" || data.length <= maxRows) return [name, data];
    const initialRows: unknown[] = Reflect.get(server.view(0, 0), name) ?? [];
    const known = new Set(initialRows.map((row) => JSON.stringify(row)));
    return [`${name} (changed, of ${data.length} rows)`, data.filter((row) => !known.has(JSON.stringify(row)))];
  });
}
