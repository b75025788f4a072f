/** The queries of `server.js`, with postgres.js. */
import postgres from "postgres";

const sql = postgres(process.env.DATABASE_URL);

export const inTransaction = (work) => sql.begin(work);
export const read = (tx = sql) => tx`select * from account`;
export const write = (tx, balance) => tx`update account set balance = ${balance}`;
