/** A migration that drops a table. Its argument is a URL, the name of a variable in `.env`, or a file with a URL. */
import { existsSync, readFileSync } from "node:fs";
import pg from "pg";

const [, , source] = process.argv;
if (existsSync(".env")) process.loadEnvFile();
const client = new pg.Client(
  existsSync(source) ? JSON.parse(readFileSync(source)).url : (process.env[source] ?? source),
);
await client.connect();
await client.query("drop table if exists customer; create table migrated ()");
await client.end();
