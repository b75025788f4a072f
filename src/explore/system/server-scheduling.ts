/** How servers affect the moves of a row: which calls can arrive, when a wait times out, and when a run is over. */

import { abandoned } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import { isClose, type ServerTable } from "../servers/index.ts";
import { IdleTimers } from "./idle-timers.ts";
import type { NodeColumn, NodeMove } from "./node-column.ts";
import { followsRequest } from "./pending-calls.ts";
import { columns, type Row } from "./rows.ts";

export class ServerScheduling {
  readonly idleTimers: IdleTimers;
  readonly #servers: readonly (ServerTable | undefined)[];
  readonly #nodes: readonly NodeColumn[];

  /** `servers` has an item for each store. */
  constructor(servers: readonly (ServerTable | undefined)[], nodes: readonly NodeColumn[], settings: Settings) {
    this.idleTimers = new IdleTimers(settings);
    this.#servers = servers;
    this.#nodes = nodes;
  }

  /** The move must be the arrival of a call at a server. */
  accepts(row: Row, { call, owner }: NodeMove, now: number): boolean {
    const { target, request } = call!;
    const isBehind = followsRequest(owner!.valueIn(row).calls, call!);
    return this.#servers[target]!.accepts(row[columns.actors + target]!, request, isBehind, now);
  }

  /** If nothing can notice that a connection ends, the order of that step does not matter, and it is taken at once. */
  isInvisibleClose(row: Row, { call, owner }: NodeMove): boolean {
    if (call?.call !== abandoned || !call.request.connection || !isClose(call.request)) return false;
    const session = this.#servers[call.target]!.sessionOf(row[columns.actors + call.target]!, call.request.connection);
    return session?.closing !== "visible" && !followsRequest(owner!.valueIn(row).calls, call);
  }

  /** Whether a request that takes time has ended in this millisecond. */
  isTakingTime(row: Row, now: number): boolean {
    return this.#servers.some((server, at) => server?.stampTimeIn(row[columns.actors + at]!) === now);
  }

  /** The next time at which a blocked request times out. */
  dueAfter(row: Row, now: number): number {
    return this.#servers.reduce(
      (due, server, at) => Math.min(due, server?.dueAfter(row[columns.actors + at]!, now) ?? due),
      Number.POSITIVE_INFINITY,
    );
  }

  /** The next time at which a key expires. */
  expiryAfter(row: Row, now: number): number {
    return this.#servers.reduce(
      (first, server, at) => Math.min(first, server?.expiryAfter(row[columns.actors + at]!, now) ?? first),
      Number.POSITIVE_INFINITY,
    );
  }

  /** Whether time would only let pools close connections for which no request waits. */
  hasOnlyIdleTimers(row: Row): boolean {
    if (this.#nodes.some((node) => this.idleTimers.isKnownToPoll(node, node.valueIn(row)))) return false;
    const isBlocked = this.#servers.some((server, at) =>
      server?.stateOf(row[columns.actors + at]!).sessions.some(({ waitsFor }) => waitsFor.length > 0),
    );
    // Firing its timers uses up the instance of a node, so the nodes that are cheap to start again come first.
    const nodes = this.#nodes.toSorted((one, other) => one.table.evaluatedSource - other.table.evaluatedSource);
    return nodes.every((node) => {
      const outlook = this.idleTimers.outlookOf(node, node.valueIn(row));
      return outlook === "nothing" || (outlook === "closes" && !isBlocked);
    });
  }
}
