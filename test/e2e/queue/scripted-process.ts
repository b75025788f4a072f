/**
 * A worker, runner and client for jobs that do what a test tells them to, such as block or crash.
 *
 *     worker URL SLOTS VERSION [FOLDER]
 *     client URL JOBS
 */
import { appendFileSync, existsSync } from "node:fs";
import { exitWithParent } from "../../../src/host/exit-with-parent.ts";
import { connectToQueue } from "../../../src/queue/connect.ts";
import type { JobExecutor } from "../../../src/queue/job-queue.ts";
import { runWorker } from "../../../src/queue/queue-worker.ts";
import { serveJobs } from "../../../src/queue/serve-jobs.ts";

export interface ScriptedJob {
  readonly value?: unknown;
  /** Blocks the event loop until this file exists. Each run appends its process id to the file `GATE.pids`. */
  readonly gate?: string;
  readonly fault?: "throw" | "exit" | "kill" | "hang";
}

const execute: JobExecutor = async (shared, job, { folders, progress }) => {
  const { needs } = Object(shared);
  if (needs && !folders.includes(needs)) return { refused: `it lacks ${needs}` };
  const { value, gate, fault } = job as ScriptedJob;
  if (gate) appendFileSync(`${gate}.pids`, `${process.pid}\n`);
  while (gate && !existsSync(gate)) {
    progress("blocked");
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
  }
  if (fault === "throw") throw new Error("thrown\nsecond line");
  if (fault === "exit") process.exit(0);
  if (fault === "kill") process.kill(process.pid, "SIGKILL");
  if (fault === "hang") await new Promise(() => {});
  return { result: value === "password" ? (process.env.LOCKSTEP_QUEUE_PASSWORD ?? "none") : value };
};

const [role, url = "", ...rest] = process.argv.slice(2);
const host = {
  environment: process.env,
  packageFolder: import.meta.dirname,
  version: "1.0.0",
  command: "check",
  errors: { write: (text: string) => process.stderr.write(text) },
};
try {
  if (role === "worker") {
    const [slots, version = "", ...folders] = rest;
    const stopping = new AbortController();
    process.on("SIGINT", () => stopping.abort());
    const runner = { script: import.meta.filename, environment: process.env, folders, cores: 1, memoryShare: 1 };
    const options = { slots: Number(slots), runner, signal: stopping.signal, log: console.log };
    await runWorker(url, { ...host, version }, options);
  } else if (role === "client") {
    const queue = await connectToQueue(url, host);
    for await (const outcome of queue.submit({ shared: {}, jobs: JSON.parse(rest[0]!) }))
      console.log(JSON.stringify(outcome));
    await queue.close();
  } else {
    exitWithParent(Number(role), { withGroup: true });
    await serveJobs(execute);
  }
} catch (error) {
  console.error((error as Error).message);
  process.exit(1);
}
