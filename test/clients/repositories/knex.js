/** The queries of `server.js`, with Knex. */
import knex from "knex";

const db = knex({ client: "pg", connection: process.env.DATABASE_URL });

export const inTransaction = (work) => db.transaction(work);
export const read = async (tx = db) => tx("account");
export const write = async (tx, balance) => tx("account").update({ balance });
