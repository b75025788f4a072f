/** Reads the tenant after a query. A callback runs in the context of the request that has opened the connection. */
import { AsyncLocalStorage } from "node:async_hooks";
import pg from "pg";

const tenant = new AsyncLocalStorage();
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, allowExitOnIdle: true });

export const withCallback = (name) =>
  new Promise((resolve) => tenant.run(name, () => pool.query("select 1", () => resolve(tenant.getStore()))));

export const withPromise = (name) => tenant.run(name, () => pool.query("select 1").then(() => tenant.getStore()));
