import Redis from "ioredis";
import pg from "pg";

export async function query(text, holdFor = 0) {
  const client = new pg.Client({ connectionString: process.env.DATABASE_URL }).on("error", () => {});
  await client.connect();
  const { rows } = await client.query(text);
  if (holdFor > 0) await new Promise((resolve) => setTimeout(resolve, holdFor));
  await client.end();
  return rows[0];
}

export const lock = () => new Redis(process.env.REDIS_URL).on("error", () => {}).set("lock", 1, "PX", 1000, "NX");
