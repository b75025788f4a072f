import { Redis } from "ioredis";
import pg from "pg";

export const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });
export const cache = new Redis(process.env.REDIS_URL);
// ioredis reconnects by itself. Without a listener, it prints each error of its connection.
cache.on("error", () => {});
