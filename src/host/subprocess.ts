/**
 * Runs command lines in child processes (`apps/cli/child.ts`), for long-running commands: `--watch` and the servers. A
 * child can be killed at any time and releases all its memory, and the parent survives if it runs out of memory or user
 * code exits.
 */
import { type ChildProcess, fork } from "node:child_process";
import type { Socket } from "node:net";
import { join } from "node:path";
import type { Variables } from "../base/support/index.ts";
import { stampOf } from "./file-watcher.ts";
import type { Host } from "./host.ts";

export interface SubprocessOptions {
  /** Contents that override the files at these absolute paths, which need not exist. */
  readonly texts?: ReadonlyMap<string, string>;
  /** Kills the child when aborted. */
  readonly signal?: AbortSignal;
  /** Receives the progress line that a terminal would show. */
  onProgress?(line: string): void;
  /** Receives each file or folder that the result depends on, with its `stampOf` from before it was read. */
  onInput?(path: string, stamp: string): void;
  /** An MCP tool call. The command then prints nothing and sends drafts of the response instead. */
  readonly toolCall?: object;
  onDraft?(draft: object): void;
  /** Receives the environment variables that a tool call records, whose values its output may contain. */
  onVariables?(variables: Variables): void;
}

export interface SubprocessResult {
  /** The exit code. Absent if the process was killed or could not start. */
  readonly code?: number;
  readonly output: string;
  readonly errors: string;
}

/** The last message that the parent sends to the child. */
export interface ChildRequest extends Pick<SubprocessOptions, "texts" | "toolCall"> {
  readonly args: readonly string[];
  readonly command: string;
  readonly reportsProgress: boolean;
  readonly reportsInputs: boolean;
}

/** A child that is started ahead first gets a command line that its request will probably resemble. */
export type ParentMessage = { readonly expected: readonly string[] } | ChildRequest;

export type ChildMessage =
  | { readonly progress: string }
  | { readonly input: string; readonly stamp: string }
  | { readonly draft: object }
  | { readonly variables: Variables };

/** The limit on each collected stream, since user code may print forever. */
const maxCharacters = 64 * 1024 * 1024;

type Parent = Pick<Host, "packageFolder" | "command" | "environment">;

/**
 * Gives each command line its own child, and keeps the next child waiting. That child neither keeps this process alive nor
 * survives it.
 */
export class Subprocesses {
  readonly #parent: Parent;
  readonly #sharesOutput: boolean;
  /** `build` identifies the files that it was started from. */
  #waiting: { readonly child: Child; readonly build: string } | undefined;
  #running = 0;
  #isClosed = false;

  /** With `sharesOutput`, children inherit stdout and stderr. Otherwise these are collected, without colours. */
  constructor(parent: Parent, { sharesOutput = false } = {}) {
    this.#parent = parent;
    this.#sharesOutput = sharesOutput;
  }

  /** Starts a child for a command line like `expected`, unless one is waiting or would compete with a running one. */
  prepare(expected: readonly string[] = ["model.spec"]): void {
    if (this.#waiting || this.#running > 0 || this.#isClosed) return;
    this.#waiting = { build: this.#build(), child: new Child(this.#parent, this.#sharesOutput) };
    this.#waiting.child.prepare(expected);
  }

  /** Never rejects, and resolves only after the child has exited. */
  async run(args: readonly string[], options: SubprocessOptions = {}): Promise<SubprocessResult> {
    if (!this.#waiting?.child.isAlive || this.#waiting.build !== this.#build()) this.#discard();
    const child = this.#waiting?.child ?? new Child(this.#parent, this.#sharesOutput);
    this.#waiting = undefined;
    this.#running++;
    const result = await child.serve(args, this.#parent.command, options);
    this.#running--;
    // The caller first handles the result, and may close or run again.
    setImmediate(() => this.prepare(args)).unref();
    return result;
  }

  /** Kills the waiting child, and starts no more. */
  close(): void {
    this.#isClosed = true;
    this.#discard();
  }

  #discard(): void {
    this.#waiting?.child.kill();
    this.#waiting = undefined;
  }

  /** Changes when the package is upgraded or rebuilt. */
  #build(): string {
    return ["child.js", "child-check.js"].map((name) => stampOf(join(this.#parent.packageFolder, "dist", name))).join();
  }
}

class Child {
  readonly #process: ChildProcess;
  readonly #written = { output: "", errors: "" };
  readonly #closed: Promise<number | null>;

  constructor({ packageFolder, environment }: Parent, sharesOutput: boolean) {
    const stream = sharesOutput ? "inherit" : "pipe";
    const child = fork(join(packageFolder, "dist", "child.js"), [String(process.pid)], {
      env: sharesOutput ? environment : { ...environment, NO_COLOR: "1", FORCE_COLOR: undefined },
      execArgv: [],
      stdio: ["ignore", stream, stream, "ipc"],
      serialization: "advanced",
    });
    const collect = (name: "output" | "errors") => (text: string) => {
      if (this.#written[name].length < maxCharacters) this.#written[name] += text;
    };
    child.stdout?.setEncoding("utf8").on("data", collect("output"));
    child.stderr?.setEncoding("utf8").on("data", collect("errors"));
    child.on("error", (error) => {
      this.#written.errors += `${error.message}\n`;
      this.kill();
    });
    this.#process = child;
    this.#closed = new Promise((resolve) => child.on("close", resolve));
  }

  get isAlive(): boolean {
    const { connected, killed, exitCode, signalCode } = this.#process;
    return connected && !killed && exitCode === null && signalCode === null;
  }

  prepare(expected: readonly string[]): void {
    this.#send({ expected });
    for (const handle of this.#handles()) handle?.unref();
  }

  async serve(
    args: readonly string[],
    command: string,
    { texts, signal, onProgress, onInput, toolCall, onDraft, onVariables }: SubprocessOptions,
  ): Promise<SubprocessResult> {
    for (const handle of this.#handles()) handle?.ref();
    this.#process.on("message", (message) => {
      // User code can send messages too, so the message may have any shape.
      const received: ChildMessage = Object(message);
      if ("progress" in received) onProgress?.(received.progress);
      else if ("input" in received) onInput?.(received.input, received.stamp);
      else if ("draft" in received) onDraft?.(received.draft);
      else if ("variables" in received) onVariables?.(Object(received.variables));
    });
    signal?.addEventListener("abort", this.kill);
    if (signal?.aborted) this.kill();
    else this.#send({ args, command, texts, toolCall, reportsProgress: !!onProgress, reportsInputs: !!onInput });
    const code = await this.#closed;
    signal?.removeEventListener("abort", this.kill);
    return { ...this.#written, code: code === null || code < 0 ? undefined : code };
  }

  readonly kill = (): void => {
    // A process that could not start has no id.
    if (this.#process.pid !== undefined && !this.#process.killed) this.#process.kill("SIGKILL");
    // A program that the child started may keep the pipes open.
    this.#process.stdout?.destroy();
    this.#process.stderr?.destroy();
  };

  #send(message: ParentMessage): void {
    if (this.#process.connected) this.#process.send(message);
  }

  /** Each of these keeps this process alive. */
  #handles() {
    const { channel, stdout, stderr } = this.#process;
    return [this.#process, channel, stdout as Socket | null, stderr as Socket | null];
  }
}
