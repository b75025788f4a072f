/** Describes a call that goes to a server. */
import { type StatementText, wireProtocols } from "../databases/index.ts";
import { columns, type Row } from "./rows.ts";
import { type PendingCall, partsOfConnection } from "./runtime/index.ts";
import { bytesOf, isClose, type ServerTable } from "./servers/index.ts";
import type { System } from "./system.ts";

/** `earlier` are the previous requests of the connection. */
export function textOf({ search }: ServerTable, call: PendingCall, earlier: readonly string[]): StatementText {
  if (call.method !== "send") return { text: isClose(call) ? "(disconnects)" : "(listens)", parameters: [] };
  return wireProtocols[search.server.kind].describe(bytesOf(call), earlier);
}

/** Completes "NODE waits for", if a call goes to a server. */
export function awaitedStatement(system: System, row: Row, call: PendingCall): string | undefined {
  const index = system.names.indexOf(call.target);
  const server = system.servers[index];
  if (!server || call.method === "receive") return server && `a message from ${call.target}`;
  const holders = server
    .holdersFor(row[columns.actors + index]!, call.connection!)
    .map((one) => partsOfConnection(one, call.target)[0]);
  return `\`${textOf(server, call, []).text}\`${holders.length > 0 ? `, which needs a lock that ${holders.join(" and ")} holds` : ""}`;
}
