/**
 * Makes the order of the server's list of tables repeatable. A reset truncates tables, which moves their rows in `pg_class`.
 * Sorting that catalog is slow, so it is done only once a request could have shown the order.
 */
import type { Reply } from "../core/server.ts";
import { messagesIn } from "./messages.ts";
import type { WorkingCopy } from "./working-copy.ts";

/** Matches code that reads `pg_class`, or a view of it. */
const listsRelations = /\b(?:information_schema|pg_(?:class|tables|indexes|views|matviews|sequences|stat\w+))\b/;
/** Matches code in which the order of rows can decide a single value. */
const foldsRows = /(?:_agg|\barray) ?\(|\b(?:limit|loop)\b/;

export class CatalogOrder {
  #isNeeded = false;

  /** Marks the first reply that may depend on the order, so that its request runs again after a reset. */
  check(reply: Reply, code: string): Reply {
    if (this.#isNeeded || !listsRelations.test(code)) return reply;
    this.#isNeeded = foldsRows.test(code) || messagesIn(reply.bytes).filter(({ type }) => type === "D").length > 1;
    return this.#isNeeded ? { ...reply, isIncomplete: true } : reply;
  }

  /** Puts the relations in the order of their creation. Call it after a reset. */
  async restore({ admin }: WorkingCopy): Promise<void> {
    // An idle backend locks the catalog briefly when it updates its caches.
    if (this.#isNeeded) await admin.query("set local lock_timeout = 0; cluster pg_class using pg_class_oid_index");
  }
}
