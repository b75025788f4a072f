/**
 * A job queue in this process, for comparing queued runs with local ones. Everything passes through JSON text, and the
 * outcomes arrive out of order and twice.
 */
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createExecutor } from "../../../../../src/apps/cli/jobs/execute.ts";
import { main } from "../../../../../src/apps/cli/main.ts";
import type { Host } from "../../../../../src/host/host.ts";
import {
  type Batch,
  type BatchRequest,
  type JobOutcome,
  type JobQueue,
  QueueError,
} from "../../../../../src/queue/job-queue.ts";
import { createFakeHost, type FakeHost } from "../../../../unit/apps/cli/fake-host.ts";

const throughJson = <T>(value: T): T => JSON.parse(JSON.stringify(value));

/** The number of jobs that are read ahead, and then run in reverse. */
const window = 3;

export interface FakeWorker {
  /** By default, a host that has no files. */
  readonly host?: Host;
  readonly folders?: readonly string[];
  /** The progress that a job which is held back keeps reporting. */
  readonly heldProgress?: object;
  /** Replaces the outcome of a job, or holds it back for ever by returning undefined. */
  tamper?(outcome: JobOutcome): JobOutcome | undefined;
}

export class FakeQueue implements JobQueue {
  /** The JSON of everything that was submitted. */
  readonly shared: unknown[] = [];
  readonly jobs: unknown[] = [];
  isClosed = false;
  readonly #worker: FakeWorker;

  constructor(worker: FakeWorker = {}) {
    this.#worker = worker;
  }

  submit(request: BatchRequest): Batch {
    const {
      host = createFakeHost(new Map()),
      folders = [],
      heldProgress,
      tamper = (outcome) => outcome,
    } = this.#worker;
    const execute = createExecutor(host);
    const shared = throughJson(request.shared);
    this.shared.push(shared);
    const context = { folders, cores: 1, memoryShare: 1, progress() {} };
    const cancelled = new Set<number>();
    let last = Number.POSITIVE_INFINITY;
    const run = async (job: unknown, index: number): Promise<JobOutcome> => {
      this.jobs.push(job);
      const answer = await execute(shared, job, context).catch((error: Error) => ({ failure: error.message }));
      const refused = "result" in answer ? request.refusalOf?.(throughJson(answer.result)) : Object(answer).refused;
      if (refused !== undefined) throw new QueueError({ rule: "queue", message: `the worker refused: ${refused}` });
      return throughJson({ index, ...answer } as JobOutcome);
    };
    async function* outcomes(): AsyncGenerator<JobOutcome> {
      const jobs = request.jobs[Symbol.iterator]();
      const running: { index: number; progress: unknown }[] = [];
      for (let first = 0; first <= last; first += window) {
        const read = Array.from({ length: window }, () => jobs.next()).filter(({ done }) => !done);
        if (read.length === 0) break;
        for (const [at, { value }] of [...read.entries()].reverse()) {
          if (first + at > last || cancelled.has(first + at)) continue;
          const outcome = tamper(await run(throughJson(value), first + at));
          if (!outcome) running.push({ index: first + at, progress: heldProgress });
          request.onProgress?.({ workers: 1, finished: first + window - at - running.length, running });
          if (outcome) yield* [outcome, outcome];
        }
        if (running.length > 0) await new Promise(() => {});
      }
    }
    return {
      [Symbol.asyncIterator]: outcomes,
      cancel: (index) => void cancelled.add(index),
      cancelAfter(index) {
        last = Math.min(last, index);
      },
    };
  }

  async close(): Promise<void> {
    this.isClosed = true;
  }
}

/** Creates a temporary package folder whose HTML report consists of its data alone. */
export function packageWithPage(): string {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-jobs-"));
  mkdirSync(join(folder, "dist/page"), { recursive: true });
  writeFileSync(join(folder, "dist/page/standalone.html"), '<script id="data"></script>');
  return folder;
}

/** Everything that a user can observe of a command. */
export async function observe(args: readonly string[], host: FakeHost, queue?: JobQueue) {
  const before = new Set(host.files.keys());
  const exit = queue
    ? await main([...args, "--queue", "redis://queue.invalid"], { ...host, connectToQueue: async () => queue })
    : await main(args, host);
  const textOf = (name: string) => host.written.flatMap(({ stream, text }) => (stream === name ? [text] : [])).join("");
  const saved = Object.fromEntries([...host.files].filter(([path]) => !before.has(path)));
  return { exit, output: textOf("output"), errors: textOf("errors"), saved };
}
