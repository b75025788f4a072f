/** Withdraws 10 from account 1 with Drizzle. Without `locks`, an update can be lost. */
import { drizzle } from "drizzle-orm/node-postgres";
import { integer, pgTable } from "drizzle-orm/pg-core";

const account = pgTable("account", { id: integer().primaryKey(), balance: integer().notNull() });
const db = drizzle(process.env.DATABASE_URL!);

export const withdraw = (locks: boolean) =>
  db.transaction(async (tx) => {
    const query = tx.select().from(account);
    const [{ balance }] = await (locks ? query.for("update") : query);
    await tx.update(account).set({ balance: balance - 10 }); // writes
  });
