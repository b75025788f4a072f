/** The queries of `server.js`, with a pool of `POOL_SIZE` connections of pg. */
import pg from "pg";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: Number(process.env.POOL_SIZE ?? 10) });

export async function inTransaction(work) {
  const client = await pool.connect();
  await client.query("begin");
  await work(client);
  await client.query("commit");
  client.release();
}
export const read = (client = pool) => client.query("select * from account").then(({ rows }) => rows);
export const write = (client, balance) => client.query("update account set balance = $1", [balance]);
