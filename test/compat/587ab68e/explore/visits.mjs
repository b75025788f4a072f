import Redis from "ioredis";

const cache = new Redis(process.env.REDIS_URL).on("error", () => {});

export const readAndWrite = async () => cache.set("visits", Number(await cache.get("visits")) + 1);
export const increment = () => cache.incr("visits");
