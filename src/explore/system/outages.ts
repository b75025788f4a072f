/**
 * The fault `outage`. It ends all sessions of a server at once, and each node notices the end of each of its
 * connections in a later step. Only an attempt to connect can tell whether the server is back, so recovery is no move
 * of its own: while the server is down, each attempt is either refused, or accepted as the first one after the outage.
 * An attempt that fails in its handshake is the last one that an outage turns away, which keeps the number of histories
 * low. Its length is bounded in rejected connections, and not in time, since retry delays range from none to minutes.
 * Without a bound, a client that always reconnects would have no last state.
 */

import type { TraceEvent } from "../outcome/outcome.ts";
import { partsOfConnection } from "../runtime/index.ts";
import type { ServerTable } from "../servers/index.ts";
import { Move } from "./moves.ts";
import type { ColumnValue, NodeColumn, NodeMove } from "./node-column.ts";
import { columns, type Row } from "./rows.ts";

/** The number of attempts of one node that are refused at one instant. It ends a loop that retries without waiting. */
const maxRefusalsAtOnce = 10;

export class Outages {
  /** By store, a node whose attempt to connect was accepted only because the outage had reached its limit. */
  readonly outlasted = new Map<string, string>();
  readonly #servers: readonly (ServerTable | undefined)[];
  readonly #nodes: readonly NodeColumn[];
  readonly #maxRefusals: number;
  readonly #moves: readonly NodeMove[];

  /** `servers` has an item for each store. `maxRefusals` is the option `refusals`. */
  constructor(servers: readonly (ServerTable | undefined)[], nodes: readonly NodeColumn[], maxRefusals: number) {
    this.#servers = servers;
    this.#nodes = nodes;
    this.#maxRefusals = maxRefusals;
    this.#moves = servers.flatMap((server, at) =>
      server ? new Move<NodeColumn>("outage", undefined, undefined, at) : [],
    );
  }

  /** The outages that can begin. One that no node could notice yet is left for the step in which a node connects. */
  movesIn(row: Row): readonly NodeMove[] {
    return this.#moves.filter(({ argument: store }) => {
      const { name } = this.#servers[store]!;
      const isClient = ({ state, calls }: ColumnValue): boolean =>
        calls.some(({ target }) => target === store) || state.resets.some(({ target }) => target === name);
      return !this.#isDown(row, store) && this.#nodes.some((node) => isClient(node.valueIn(row)));
    });
  }

  #isDown(row: Row, store: number): boolean {
    return this.#servers[store]!.refusalsIn(row[columns.actors + store]!) !== undefined;
  }

  /** Whether a `refuse` move is enabled. The attempts that a node makes at the same time count as one refusal. */
  mayRefuse(row: Row, { call, owner, ending }: NodeMove, now: number): boolean {
    const server = this.#servers[call!.target]!;
    const refusals = server.refusalsIn(row[columns.actors + call!.target]!);
    if (!refusals) return false;
    // A server stops before it refuses connections, and starts afterwards.
    if (ending && (ending.handshake === "starting") !== refusals.length > 0) return false;
    const times = refusals.flatMap(({ node, time }) => (node === owner!.index ? time : []));
    const isWithinLimits =
      new Set([...times, now]).size <= this.#maxRefusals &&
      times.filter((time) => time === now).length < maxRefusalsAtOnce;
    if (!isWithinLimits) this.outlasted.set(server.name, owner!.name);
    return isWithinLimits;
  }

  /** Describes a `connect`, `refuse` or `disconnect` move that leaves this row. */
  eventOf(row: Row, move: NodeMove): Extract<TraceEvent, { kind: "connection" }> {
    const { state, calls } = move.owner!.valueIn(row);
    const connection = move.owner!.connectionOf(move);
    const store = [...state.calls, ...state.resets].find((call) => call.connection === connection)!.target;
    const event = { kind: "connection", store, number: partsOfConnection(connection, store)[2] } as const;
    const handshake = move.ending?.handshake;
    if (move.kind === "refuse") return { ...event, status: "refused", ...(handshake && { handshake }) };
    if (move.call) return { ...event, status: this.#isDown(row, move.call.target) ? "recovered" : "accepted" };
    return { ...event, status: calls.some(({ request }) => request.connection === connection) ? "cut" : "ended" };
  }

  /** Applies an `outage` move to a row. */
  begin(row: Row, { argument: store }: NodeMove, now: number): void {
    const server = this.#servers[store]!;
    row[columns.outage]!++;
    row[columns.actors + store] = server.afterOutage(row[columns.actors + store]!, now);
    for (const node of this.#nodes) row[columns.actors + node.index] = node.afterOutage(node.valueIn(row), server.name);
  }

  /** Applies the server's part of a `connect` or `refuse` move to a row. */
  answerAttempt(row: Row, { kind, call, owner, ending }: NodeMove, time: number): void {
    const server = this.#servers[call!.target]!;
    const column = columns.actors + call!.target;
    row[column] =
      kind === "refuse" && !ending
        ? server.afterRefusal(row[column]!, { node: owner!.index, time })
        : server.afterRecovery(row[column]!);
  }
}
