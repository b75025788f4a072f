/** The shop of `app.js` on each queue, with one crash. Tests and benchmarks share these systems. */
import pg from "pg";
import { graphileWorker, pgBoss } from "../job-queues.js";

/** `until` is a little later than the time at which the queue gives the job of a dead worker to another. */
export const queues = {
  bullmq: { until: 70_000, usesRedis: true },
  pgBoss: { until: 70_000, migrate: pgBoss.migrate },
  graphileWorker: { until: 4.25 * 3_600_000, migrate: graphileWorker.migrate },
};

const always = ({ bank }) => bank.charges <= 1;
const atUntil = ({ db, bank }) => bank.charges === db.orders.length;

/** The double charge has no outbox, which could add the job twice. So it needs the queue to deliver the job again. */
export const variants = {
  "double charge": { handler: "checksFirst", placement: "afterCommit", conditions: { always } },
  "lost job": { handler: "idempotent", placement: "afterCommit", conditions: { atUntil } },
  fixed: { handler: "idempotent", placement: "outbox", conditions: { always, atUntil } },
};

const bank = {
  charges: 0,
  keys: [],
  has(key) {
    return this.keys.includes(key);
  },
  record(key) {
    this.keys.push(key);
  },
  charge(key) {
    if (key && this.has(key)) return;
    if (key) this.record(key);
    this.charges++;
  },
};

/** `postgres` and `redis` start a private server. */
export async function jobSystem(queue, variant, { postgres, redis }) {
  const { until, usesRedis, migrate } = queues[queue];
  const { handler, placement, conditions } = variants[variant];
  const db = await postgres(async (url) => {
    await migrate?.(url);
    const client = new pg.Client(url);
    await client.connect();
    await client.query("create table orders (id text primary key, is_queued boolean default false)");
    await client.end();
  });
  const cache = usesRedis ? await redis() : undefined;
  const file = `${import.meta.dirname}/app.js`;
  return {
    stores: { db, bank, ...(cache && { cache }) },
    env: { DATABASE_URL: db.url, REDIS_URL: cache?.url, NO_LOG_SUCCESS: "1" },
    nodes: { shop: ({ load, bank }) => load(file).run(bank, { queue, handler, placement }) },
    faults: { crash: 1 },
    delays: 0,
    until,
    ...conditions,
  };
}
