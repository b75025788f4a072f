/** Sends one message, by SQL or by commands of Redis. */
import { randomUUID } from "node:crypto";
import Redis from "ioredis";
import pg from "pg";

/** `steps` are statements, or commands in which `$uuid` and `$now` are generated. */
export async function send(steps) {
  if (typeof steps[0] === "string") {
    const client = new pg.Client(process.env.DATABASE_URL);
    await client.connect();
    for (const sql of steps) await client.query(sql).catch(() => {});
    return client.end();
  }
  const redis = new Redis(process.env.REDIS_URL);
  const filled = (word) => word.replace("$uuid", randomUUID).replace("$now", Date.now);
  for (const words of steps) await redis.call(...words.map(filled));
  redis.disconnect();
}
