/** A shop that stores an order, and charges for it in a job. */
import pg from "pg";
import { bullmq, graphileWorker, pgBoss } from "./queues.js";

const queues = { bullmq, graphileWorker, pgBoss };

const handlers = {
  /** Charges twice if the job is delivered again between the last two calls. */
  async checksFirst(bank, order) {
    if (await bank.has(order)) return;
    await bank.charge();
    await bank.record(order);
  },
  idempotent: (bank, order) => bank.charge(order),
};

const placements = {
  /** Loses the job if the process dies after the commit. */
  async afterCommit(pool, enqueue) {
    const { rowCount } = await pool.query("insert into orders values ('o1') on conflict do nothing");
    if (rowCount > 0) await enqueue("o1");
  },
  /** The row is its own outbox entry until its job is in the queue. */
  async outbox(pool, enqueue) {
    await pool.query("insert into orders values ('o1') on conflict do nothing");
    for (const { id } of (await pool.query("select id from orders where not is_queued")).rows) {
      await enqueue(id);
      await pool.query("update orders set is_queued = true where id = $1", [id]);
    }
  },
};

export async function run(bank, { queue, handler, placement }) {
  const enqueue = await queues[queue].start((order) => handlers[handler](bank, order));
  await placements[placement](new pg.Pool({ connectionString: process.env.DATABASE_URL }), enqueue);
}
