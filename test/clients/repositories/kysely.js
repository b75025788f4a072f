/** The queries of `server.js`, with Kysely. */
import { Kysely, PostgresDialect } from "kysely";
import pg from "pg";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const db = new Kysely({ dialect: new PostgresDialect({ pool }) });

export const inTransaction = (work) => db.transaction().execute(work);
export const read = (tx = db) => tx.selectFrom("account").selectAll().execute();
export const write = (tx, balance) => tx.updateTable("account").set({ balance }).execute();
