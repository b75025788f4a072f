import { createServer } from "node:http";
import pg from "pg";

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL }).on("error", () => {});

export async function withdraw(amount) {
  const client = await pool.connect();
  await client.query("begin");
  const { rows } = await client.query("select balance from account");
  await client.query("update account set balance = $1", [rows[0].balance - amount]);
  await client.query("commit");
  client.release();
}

export const charge = async () => void (await pool.query("update account set balance = balance - 10"));
export const serve = () => createServer((_, response) => withdraw(15).then(() => response.end())).listen(3000);
