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
