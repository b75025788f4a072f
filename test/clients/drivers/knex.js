/** Withdraws 10 from account 1 with Knex. Without `locks`, an update can be lost. */
import knex from "knex";

const db = knex({ client: "pg", connection: process.env.DATABASE_URL });

export const withdraw = (locks) =>
  db.transaction(async (tx) => {
    const [{ balance }] = await (locks ? tx("account").forUpdate() : tx("account"));
    await tx("account").update({ balance: balance - 10 }); // writes
  });
