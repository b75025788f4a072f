/** `worker`: runs the jobs that commands with `--queue` submit. */
import { join, resolve } from "node:path";
import { processBytes, workerCount } from "../../../checker/driver/index.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import { QueueError } from "../../../queue/job-queue.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";

interface WorkerRequest {
  readonly protocols: readonly string[];
  readonly concurrency?: number;
}

const help = `
Models arrive as data. Code never does: the worker runs the bundled protocols
and those in --protocols. It refuses jobs from another build of Lockstep, or if
a module, file or environment variable that the protocol reads differs from the
client's. Ctrl-C returns the running jobs to the queue.
The packages bullmq and ioredis must be installed.

Environment:
  LOCKSTEP_QUEUE_PASSWORD  the server's password (or REDIS_PASSWORD)
  NODE_EXTRA_CA_CERTS      for rediss://, a private certificate authority
  LOCKSTEP_QUEUE_CERT      for rediss://, a client certificate
  LOCKSTEP_QUEUE_KEY       the key of that certificate`;

export const worker: Subcommand = {
  declare(command, call) {
    command
      .description("Run the jobs that commands with --queue submit to Redis or Valkey")
      .argument("<url>", "the queue: redis://[USER@]HOST[:PORT][/DATABASE], or rediss://… for TLS")
      .addHelpText("after", help)
      .action((url: string, request: WorkerRequest) => call((context) => work(url, request, context)));
  },
};

async function work(url: string, request: WorkerRequest, context: CommandContext): Promise<ExitCode> {
  const { host } = context;
  const missing = request.protocols.find((folder) => host.kind(folder) !== "folder");
  if (missing !== undefined) {
    context.printDiagnostics([{ rule: "usage", message: `\`--protocols\`: there is no folder \`${missing}\`` }]);
    return exitCodes.usage;
  }
  const { runWorker } = await import("../../../queue/queue-worker.ts");
  const cores = host.computer?.cores ?? 1;
  const slots = request.concurrency ?? workerCount({ cores }, host.computer?.freeMemory() ?? 0, processBytes);
  const runner = {
    script: join(host.packageFolder, "dist", "job-runner.js"),
    environment: host.environment,
    folders: request.protocols.map((folder) => resolve(folder)),
    cores: Math.max(1, Math.floor(cores / slots)),
    memoryShare: 1 / slots,
  };
  const stopping = new AbortController();
  const stop = () => stopping.abort();
  const removeHandler = host.onInterrupt(stop);
  process.on("SIGTERM", stop);
  try {
    await runWorker(url, host, { slots, runner, signal: stopping.signal, log: context.printLine });
    return exitCodes.holds;
  } catch (error) {
    if (!(error instanceof QueueError)) throw error;
    context.printDiagnostics([error.diagnostic]);
    return exitCodes.usage;
  } finally {
    removeHandler();
    process.off("SIGTERM", stop);
  }
}
