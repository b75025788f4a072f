/** Withdraws 10 from account 1 with pg. Without `locks`, an update can be lost. */
import pg from "pg";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });

export async function withdraw(locks) {
  const client = await pool.connect();
  await client.query("begin");
  const { rows } = await client.query(`select balance from account where id = $1${locks ? " for update" : ""}`, [1]);
  await client.query("update account set balance = $1 where id = 1", [rows[0].balance - 10]); // writes
  await client.query("commit");
  client.release();
}
