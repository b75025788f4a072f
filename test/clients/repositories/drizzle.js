/** The queries of `server.js`, with Drizzle. */
import { drizzle } from "drizzle-orm/node-postgres";
import { integer, pgTable } from "drizzle-orm/pg-core";

const account = pgTable("account", { id: integer().primaryKey(), balance: integer().notNull() });
const db = drizzle(process.env.DATABASE_URL);

export const inTransaction = (work) => db.transaction(work);
export const read = async (tx = db) => tx.select().from(account);
export async function write(tx, balance) {
  const change = { balance };
  return tx.update(account).set(change);
}
