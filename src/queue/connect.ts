/** Opens the job queue on Redis or Valkey for a command with `--queue`. */
import { buildIdentity } from "./build-identity.ts";
import { ClientBatch } from "./client-batch.ts";
import { openConnection, type QueueHost } from "./connection.ts";
import { type JobQueue, queueError } from "./job-queue.ts";

/** How long to wait for workers and for the server, in seconds. */
function waitsIn({ LOCKSTEP_QUEUE_WAIT: text }: QueueHost["environment"]) {
  if (!text) return { firstWait: 15, laterWait: 30 };
  const seconds = Number(text);
  if (!(seconds > 0)) throw queueError("LOCKSTEP_QUEUE_WAIT must be a positive number of seconds");
  return { firstWait: seconds, laterWait: seconds };
}

/** Throws a `QueueError` if the URL is malformed, a package is missing, or the server cannot be used. */
export async function connectToQueue(url: string, host: QueueHost, signal?: AbortSignal): Promise<JobQueue> {
  const settings = { ...waitsIn(host.environment), build: buildIdentity(host), command: host.command };
  const connection = await openConnection(url, host, signal);
  const batches = new Set<ClientBatch>();
  return {
    submit(request) {
      const batch = new ClientBatch(connection, settings, request);
      batches.add(batch);
      batch.closed.then(() => batches.delete(batch));
      return batch;
    },
    async close() {
      for (const batch of batches) batch.cancelAfter(-1);
      await Promise.all([...batches].map((batch) => batch.closed));
      connection.redis.disconnect();
    },
  };
}
