// Applies the files in migrations/ that DATABASE_URL has not had yet.
import { readdirSync, readFileSync } from "node:fs";
import pg from "pg";

const folder = new URL("migrations/", import.meta.url);
const client = new pg.Client(process.env.DATABASE_URL);
await client.connect();
await client.query("begin; create table if not exists migrations (name text primary key)");
for (const name of readdirSync(folder).sort()) {
  const { rowCount } = await client.query("insert into migrations values ($1) on conflict do nothing", [name]);
  if (rowCount > 0) await client.query(readFileSync(new URL(name, folder), "utf8"));
}
await client.query("commit");
await client.end();
