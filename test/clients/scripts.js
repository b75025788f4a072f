/** Small PostgreSQL clients for tests and benchmarks. */
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";

export async function withClient(work, config = {}) {
  const client = new pg.Client({ connectionString: process.env.DATABASE_URL, ...config }).on("error", () => {});
  await client.connect();
  try {
    return await work(client);
  } finally {
    await client.end();
  }
}

/** Runs statements, and sleeps for numbers. Returns the values of all rows and the codes of all errors, in order. */
export const script = (lines, config) =>
  withClient(async (client) => {
    const seen = [];
    client.on("notification", ({ payload }) => seen.push(payload));
    for (const line of lines)
      try {
        if (typeof line === "number") await sleep(line);
        else for (const { rows } of [await client.query(line)].flat()) seen.push(...rows.flatMap(Object.values));
      } catch (error) {
        seen.push(error.code);
        if (error.code === "ECONNRESET") break;
      }
    return seen;
  }, config);

/** Pays 10 from account 1, and tries again once. With a `key`, the payment is idempotent. */
export function pay(key) {
  const attempt = () =>
    withClient(async (client) => {
      await client.query("begin");
      const isNew = !key || (await client.query("insert into paid values ($1) on conflict do nothing", [key])).rowCount;
      if (isNew) await client.query("update account set balance = balance - 10 where id = 1");
      await client.query("commit");
    });
  return attempt().catch(attempt);
}

export const createPool = (config) => new pg.Pool({ connectionString: process.env.DATABASE_URL, ...config });
