/** Notices that a key which the operations left in a server has expired and was dropped, so that no outcome shows it. */
import { cached } from "../../base/support/index.ts";
import type { ServerTable } from "../servers/index.ts";
import { columns, type Row } from "./rows.ts";

export class LeftExpiries {
  readonly #servers: readonly (ServerTable | undefined)[];
  /** The expiry times of the recorded rows, by the index of the server. */
  readonly #times = new Map<number, Set<number>>();

  constructor(servers: readonly (ServerTable | undefined)[]) {
    this.#servers = servers;
  }

  /** The caller passes each row without faults in which all operations have returned. */
  record(row: Row): void {
    for (const index of this.#servers.keys())
      for (const time of this.#expiriesIn(row, index)) cached(this.#times, index, () => new Set()).add(time);
  }

  /** The servers that have dropped such a key in `row`, whose virtual time is `now`. */
  serversWithExpiredKeys(row: Row, now: number): readonly string[] {
    return [...this.#times].flatMap(([index, times]) => {
      const { name, search } = this.#servers[index]!;
      const kept = this.#expiriesIn(row, index);
      return [...times].some((time) => time <= search.startTime + now && !kept.includes(time)) ? name : [];
    });
  }

  #expiriesIn(row: Row, index: number): readonly number[] {
    return this.#servers[index]?.stateOf(row[columns.actors + index]!).expiries ?? [];
  }
}
