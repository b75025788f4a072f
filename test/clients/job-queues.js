/** Two job queues with their default options. `work` adds a job, works for `duration` ms, and returns the jobs it has run. */
import { setTimeout as sleep } from "node:timers/promises";

export const pgBoss = {
  async migrate(url) {
    const { PgBoss } = await import("pg-boss");
    const boss = await new PgBoss(url).start();
    await boss.createQueue("bill");
    await boss.stop();
  },
  async work(url, duration) {
    const { PgBoss } = await import("pg-boss");
    const done = [];
    const boss = await new PgBoss(url).start();
    await boss.work("bill", ([job]) => void done.push(job.data));
    await boss.send("bill", { order: 1 });
    await sleep(duration);
    await boss.stop();
    return done;
  },
};

export const graphileWorker = {
  migrate: async (connectionString) => (await import("graphile-worker")).runMigrations({ connectionString }),
  async work(connectionString, duration) {
    const { run } = await import("graphile-worker");
    const done = [];
    const runner = await run({ connectionString, taskList: { bill: (payload) => void done.push(payload) } });
    await runner.addJob("bill", { order: 1 });
    await sleep(duration);
    await runner.stop();
    return done;
  },
};
