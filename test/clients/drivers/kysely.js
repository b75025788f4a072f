/** Withdraws 10 from account 1 with Kysely. Without `locks`, an update can be lost. */
import { Kysely, PostgresDialect } from "kysely";
import pg from "pg";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const db = new Kysely({ dialect: new PostgresDialect({ pool }) });

export const withdraw = (locks) =>
  db.transaction().execute(async (tx) => {
    const query = tx.selectFrom("account").selectAll();
    const balance = (await (locks ? query.forUpdate() : query).executeTakeFirst()).balance - 10;
    await tx.updateTable("account").set({ balance }).execute(); // writes
  });
