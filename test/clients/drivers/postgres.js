/** Withdraws 10 from account 1 with postgres.js. Without `locks`, an update can be lost. */
import postgres from "postgres";

const sql = postgres(process.env.DATABASE_URL);

export const withdraw = (locks) =>
  sql.begin(async (tx) => {
    const [{ balance }] = await tx`select balance from account where id = ${1} ${locks ? tx`for update` : tx``}`;
    await tx`update account set balance = ${balance - 10}`; // writes
  });
