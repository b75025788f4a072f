/** Three job queues behind one interface, with their default options. `start` runs a worker, and returns how to add a job. */

export const bullmq = {
  async start(handle) {
    const { Queue, Worker } = await import("bullmq");
    const connection = { url: process.env.REDIS_URL };
    new Worker("bill", (job) => handle(job.data.order), { connection });
    const queue = new Queue("bill", { connection });
    return (order) => queue.add("charge", { order });
  },
};

export const pgBoss = {
  async start(handle) {
    const { PgBoss } = await import("pg-boss");
    const boss = await new PgBoss(process.env.DATABASE_URL).start();
    await boss.work("bill", ([job]) => handle(job.data.order));
    return (order) => boss.send("bill", { order }, { expireInSeconds: 30 });
  },
};

export const graphileWorker = {
  async start(handle) {
    const { run } = await import("graphile-worker");
    const runner = await run({ taskList: { bill: ({ order }) => handle(order) } });
    return (order) => runner.addJob("bill", { order });
  },
};
