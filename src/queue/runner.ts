/**
 * The worker's handle on a runner: a child process that runs jobs of one batch, one at a time. Jobs run there so that
 * they cannot block the renewal of locks, can be killed at any time, and cannot crash the worker.
 */
import { type ChildProcess, fork } from "node:child_process";
import { SecretMask, secretsIn, type Variables } from "../base/support/index.ts";
import { passwordVariables } from "./address.ts";
import type { JobContext } from "./job-queue.ts";

export interface RunnerSettings extends Omit<JobContext, "progress"> {
  /** The path of a script that calls `serveJobs`, and exits with the process whose id is its argument. */
  readonly script: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
}

/** A message to the runner. Only the first has `setup`, in which `shared` is JSON. */
export interface RunnerRequest {
  readonly setup?: { readonly shared: string; readonly context: Omit<JobContext, "progress"> };
  readonly job: unknown;
}

/** `outcome` is the JSON of `{ result }` or `{ failure }`. */
export type RunnerAnswer = { readonly outcome: string } | { readonly refused: string };

/** A message from the runner. User code can send messages too, which lack the key. */
export interface RunnerMessage {
  readonly lockstep?: RunnerAnswer | { readonly progress: unknown } | { readonly variables: Variables };
}

export type JobEnding = RunnerAnswer | { readonly crash: string };

/** A process group of its own shields a runner from the terminal's Ctrl-C, and lets its children be killed with it. */
const hasGroups = process.platform !== "win32";

export class Runner {
  /** The environment variables that its jobs have recorded, whose values their results and errors may contain. */
  readonly variables: Variables[] = [];
  readonly #child: ChildProcess;
  readonly #environment: Variables;
  #setup: RunnerRequest["setup"];
  #job?: { end(ending: JobEnding): void; onProgress(value: unknown): void };
  #errors = "";
  #isAlive = true;

  constructor({ script, environment, ...context }: RunnerSettings, shared: string) {
    this.#setup = { shared, context };
    this.#environment = environment;
    this.#child = fork(script, [String(process.pid)], {
      env: { ...environment, ...Object.fromEntries(passwordVariables.map((name) => [name, undefined])) },
      execArgv: [],
      stdio: ["ignore", "ignore", "pipe", "ipc"],
      detached: hasGroups,
    });
    this.#child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      this.#errors = (this.#errors + text).slice(-16_384);
    });
    this.#child.on("message", (message) => {
      const { lockstep: received }: RunnerMessage = Object(message);
      if (!received) return;
      if ("progress" in received) this.#job?.onProgress(received.progress);
      else if ("variables" in received) this.variables.push(received.variables);
      else this.#job?.end(received);
    });
    this.#child.on("error", (error) => this.#onExit(`could not be started (${error.message})`));
    // Programs that the job started may keep the pipes open.
    this.#child.on("exit", () => this.kill());
    this.#child.on("close", (code, signal) =>
      this.#onExit(signal ? `was killed by ${signal}` : `exited with code ${code}`),
    );
  }

  get isAlive(): boolean {
    return this.#isAlive;
  }

  /** Never rejects. */
  run(job: unknown, onProgress: (value: unknown) => void): Promise<JobEnding> {
    this.#errors = "";
    return new Promise((end) => {
      this.#job = { end, onProgress };
      // If sending fails, the process has exited, which ends the job.
      this.#child.send({ setup: this.#setup, job } satisfies RunnerRequest, () => {});
      this.#setup = undefined;
    });
  }

  kill(): void {
    if (!this.#isAlive) return;
    this.#isAlive = false;
    const { pid } = this.#child;
    try {
      if (pid !== undefined) process.kill(hasGroups ? -pid : pid, "SIGKILL");
    } catch {
      // No process of the group is left.
    }
    setTimeout(() => this.#child.stderr?.destroy(), 200).unref();
  }

  #onExit(how: string): void {
    this.#isAlive = false;
    const mask = new SecretMask(secretsIn([this.#environment, ...this.variables], process.cwd()));
    const cause = /^(?:FATAL ERROR|\w*Error)\b.*/m.exec(mask.text(this.#errors))?.[0].slice(0, 200);
    this.#job?.end({ crash: cause ? `${how} (${cause})` : how });
  }
}
