/**
 * The `Host` interface to files, terminal, clock and signals, and its implementation for Node. Commands receive a
 * `Host`, so tests can run the whole program in-process with a fake one.
 */

import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { availableParallelism } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Diagnostic } from "../base/source/index.ts";
import type { CancellableResult } from "../base/support/index.ts";
import { isError } from "../base/support/index.ts";
import type { CheckerEnvironment } from "../checker/driver/index.ts";
import { codeOf, destinationOf, reasonOf, type WriteKind } from "../files/index.ts";
import type { Output } from "../output/report/index.ts";
import type { JobQueue } from "../queue/job-queue.ts";
import { cancellable } from "./cancellable.ts";
import { filterUserOutput } from "./ci-commands.ts";
import { collectGarbage } from "./collect-garbage.ts";
import { commandAsStarted } from "./command-name.ts";
import { withDeadline } from "./deadline.ts";
import { freeMemory } from "./free-memory.ts";
import { onInterrupt } from "./interrupts.ts";
import { addressSpaceLimit, cpuQuota } from "./kernel-limits.ts";
import { containLeftovers } from "./leftovers.ts";
import type { Snapshot } from "./spool.ts";
import { reserveOutput, standardStream } from "./standard-stream.ts";
import { tuneForConformance } from "./startup/inlining-budget.ts";
import { withTermination } from "./termination.ts";
import { readWhole } from "./text-limit.ts";
import { createWorkerStarter } from "./workers.ts";
import { writeAll } from "./write-files.ts";

/** The checker's environment, plus what the command line needs. */

export interface Host extends Omit<CheckerEnvironment, "showProgress"> {
  /** The command with which the user started this program, for hints: `npx lockstep`, `check`, `node dist/cli.js`. */
  readonly command: string;
  readonly version: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly output: Output;
  readonly errors: Output;
  /** The root of the package, whose `spec/` holds the bundled theories. */
  readonly packageFolder: string;
  /** The type of the entry at `path`, or `undefined` if there is none. */
  kind(path: string): "file" | "folder" | undefined;
  /** Returns the bytes of a file, or the reason why it cannot be read. */
  read(path: string): Uint8Array | ReadFailure;
  /**
   * Reads a log or history once from a file, a pipe or `-`, and decompresses it. Rejects with `InputError` or
   * `ReadingStopped`. Absent in hosts whose files are all small and uncompressed.
   */
  snapshot?(path: string, stop?: () => string | undefined): Promise<Snapshot | ReadFailure>;
  /** Awaits `work`, and abandons it after `milliseconds`, which may be infinite. Absent in hosts with a fake clock. */
  withDeadline?<T>(work: () => Promise<T>, milliseconds: number): Promise<CancellableResult<T>>;
  /** Ends the process after the verdict, even if the user's code has left sockets or timers open, and reports their errors. */
  containLeftovers?(): void;
  /** Sends what the user's code prints to `errors`, so that `output` has only the command's own text. */
  reserveOutput?(): void;
  /** Escapes CI commands in what the user's code prints. */
  filterUserOutput?(): void;
  /** Makes SIGTERM an interrupt; it otherwise ends the process. Absent in hosts without signals. */
  readonly withTermination?: typeof withTermination;
  /** Reports a warning about a loaded module, such as an outdated build. It may get the same warning repeatedly. */
  readonly onWarning?: ((warning: Diagnostic) => void) | undefined;
  /** The script of the processes that use the other cores, and how often to consider starting them. If absent, there are none. */
  readonly localWorkers?: { readonly script: string; readonly intervalMilliseconds: number } | undefined;
  /** Tunes V8 for a conformance check. Call it after loading, because it makes Node's own modules slower to load. */
  tuneForConformance?(options?: { readonly delaysOptimizer?: boolean }): void;
  /** Replaces the connection to Redis for `--queue`. */
  connectToQueue?(url: string): Promise<JobQueue>;
  /** The names in a folder, sorted. If it cannot be read, there are none, and `onFailure` receives the reason. */
  list(path: string, onFailure?: (reason: string) => void): readonly string[];
  /** What a write to a path would replace. Absent in hosts without a real disk. */
  readonly destinationOf?: typeof destinationOf;
  /** Writes a file, by default as an `output`, and creates its parent folders. A failure changes nothing. */
  write(path: string, text: string, kind?: WriteKind): { readonly failure?: string };
  /** Writes several files, or none of them. Absent in hosts without a real disk. */
  readonly writeAll?: typeof writeAll;
}

/** The user's code may install a fake clock later. */
const { setImmediate, setTimeout } = globalThis;

const reason = (error: unknown): string => (codeOf(error) === "ENOENT" ? "there is no such file" : reasonOf(error));

/** Why a file cannot be read. */
interface ReadFailure {
  readonly failure: string;
  /** Whether it does not exist. */
  readonly isMissing?: boolean;
}

const readFailure = (error: unknown): ReadFailure => ({
  failure: reason(error),
  isMissing: codeOf(error) === "ENOENT",
});

/** The real file system. */
export const disk: Pick<Host, "kind" | "read" | "snapshot" | "list" | "destinationOf" | "write" | "writeAll"> = {
  kind(path) {
    try {
      return statSync(path).isDirectory() ? "folder" : "file";
    } catch {
      return undefined; // Missing or inaccessible; reading it reports the reason.
    }
  },
  read(path) {
    try {
      return readWhole(path);
    } catch (error) {
      return readFailure(error);
    }
  },
  async snapshot(path, stop) {
    const { takeSnapshot } = await import("./snapshot.ts");
    try {
      return await takeSnapshot(path, stop);
    } catch (error) {
      if (isError(error) && "syscall" in error) return readFailure(error);
      throw error;
    }
  },
  list(path, onFailure) {
    try {
      return readdirSync(path).sort();
    } catch (error) {
      onFailure?.(reason(error));
      return [];
    }
  },
  destinationOf,
  write: (path, text, kind) => writeAll(new Map([[path, text]]), kind) ?? {},
  writeAll,
};

/** Creates the real host. `entry` is the URL of `dist/cli.js`. */
export function createHost(
  entry: string,
  output = standardStream(process.stdout),
  errors = standardStream(process.stderr),
): Host {
  const packageFolder = dirname(dirname(fileURLToPath(entry)));
  const isClone = existsSync(join(packageFolder, "src/cli.ts"));
  const script = process.argv[1] ?? fileURLToPath(entry);
  return {
    command: commandAsStarted({
      script,
      workingFolder: process.cwd(),
      packageFolder,
      isClone,
      environment: process.env,
    }),
    version: packageVersion(packageFolder),
    environment: process.env,
    output,
    errors,
    packageFolder,
    ...disk,
    // Monotonic like `performance.now()`, whose module takes milliseconds to load.
    now: () => process.uptime() * 1000,
    onInterrupt,
    withTermination,
    yieldToEventLoop: () => new Promise((resolve) => setImmediate(resolve)),
    cancellable,
    withDeadline,
    containLeftovers,
    reserveOutput,
    filterUserOutput,
    tuneForConformance,
    // Node's options may change how code loads, or attach a debugger.
    localWorkers:
      process.execArgv.length > 0
        ? undefined
        : { script: join(packageFolder, "dist/job-runner.js"), intervalMilliseconds: 1000 },
    computer: createComputer(new URL("./worker.js", entry)),
  };
}

/** The machine's resources for a search. `worker` is the script that its threads run. */
export const createComputer = (worker: URL): NonNullable<CheckerEnvironment["computer"]> => ({
  cores: Math.min(availableParallelism(), cpuQuota()),
  freeMemory,
  collectGarbage,
  addressSpaceLimit,
  cpuSeconds: () => (process.cpuUsage().user + process.cpuUsage().system) / 1e6,
  peakMemory: () => process.resourceUsage().maxRSS * 1024,
  sleep: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
  startWorker: createWorkerStarter(worker),
});

export function packageVersion(folder: string): string {
  const path = join(folder, "package.json");
  if (!existsSync(path)) return "unknown";
  const described = JSON.parse(readFileSync(path, "utf8")) as { version?: string };
  return described.version ?? "unknown";
}
