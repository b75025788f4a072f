import { Queue, Worker } from "bullmq";

const connection = { url: process.env.REDIS_URL };

export async function runOneJob() {
  const queue = new Queue("mail", { connection });
  await queue.add("welcome", { to: "ada" });
  await queue.close();
  const worker = new Worker("mail", async (job) => `sent to ${job.data.to}`, { connection });
  await new Promise((resolve) => worker.on("completed", resolve));
  await worker.close();
}

/** BullMQ pages through a set in a script, and removes a queue's keys with SCAN. */
export async function readPages() {
  const queue = new Queue("mail", { connection });
  const { items } = await queue.getDependencies("parent", "pending", 0, 149);
  const removed = await queue.removeOrphanedJobs(5);
  await queue.close();
  return [new Set(items.map(({ id }) => id)).size, removed];
}
