/** Operations on Redis keys that have a time to live. */
import { randomUUID } from "node:crypto";
import { Redis } from "ioredis";

const redis = new Redis(process.env.REDIS_URL, { enableReadyCheck: false });

export async function release() {
  if ((await redis.get("owner")) === "a") await redis.del("owner");
}

export const takeOver = async () => void (await redis.set("owner", "b", "EX", 100));

export async function create() {
  const key = randomUUID();
  await redis.set(key, "a", "EX", 100);
  return key;
}

export const touch = async (key) => void (await redis.expire(key, 100));
export const extend = async (key) => void (await redis.expire(key, (await redis.ttl(key)) + 100));

export async function hit() {
  await redis.set("hits", Number(await redis.get("hits")) + 1, "EX", 1);
}

/** The timer outlives the key. */
export const hitWithTimeout = () => Promise.race([hit(), new Promise((done) => setTimeout(done, 5000))]);

export const poll = () => void setInterval(() => redis.get("jobs"), 2000);
