/**
 * Runs a command line in a process of its own (`apps/cli/child.ts`), for commands that stay: `--watch`, and the servers. A process
 * can be ended at any moment, gives all its memory back, and takes nobody with it when it runs out of that or a user's code exits.
 */
import { fork } from "node:child_process";
import { join } from "node:path";
import type { Host } from "./host.ts";

export interface ApartOptions {
  /** The working folder. */
  readonly folder?: string;
  /** Read in place of the files at these absolute paths, which need not exist. */
  readonly texts?: ReadonlyMap<string, string>;
  /** It writes to this process' own output and errors; otherwise they are collected, without colours. */
  readonly sharesOutput?: boolean;
  /** Ends it at once. */
  readonly signal?: AbortSignal;
  /** The line in which a terminal would show how far it is. */
  onProgress?(line: string): void;
  /** A file or folder that the result depends on, with its `stampOf` from before it was read. */
  onInput?(path: string, stamp: string): void;
  /** Of `cli/mcp`: the command prints nothing, and drafts of an answer come instead. */
  readonly toolCall?: object;
  onDraft?(draft: object): void;
}

export interface ApartResult {
  /** Absent when the process was ended from outside, by `signal` or by the system, or could not start. */
  readonly code?: number;
  readonly output: string;
  readonly errors: string;
}

/** The one message to the child. */
export interface ChildOrder extends Pick<ApartOptions, "texts" | "toolCall"> {
  readonly args: readonly string[];
  readonly command: string;
  readonly tellsProgress: boolean;
  readonly tellsInputs: boolean;
}

export type ChildNews =
  | { readonly progress: string }
  | { readonly input: string; readonly stamp: string }
  | { readonly draft: object };

/** Of each output: a user's code may print without end. */
const mostCharacters = 64 * 1024 * 1024;

/** Never rejects, and resolves only when the process is gone. */
export function runApart(
  args: readonly string[],
  { packageFolder, command, environment }: Pick<Host, "packageFolder" | "command" | "environment">,
  { folder, texts, sharesOutput, signal, onProgress, onInput, toolCall, onDraft }: ApartOptions = {},
): Promise<ApartResult> {
  const stream = sharesOutput ? "inherit" : "pipe";
  const child = fork(join(packageFolder, "dist", "child.js"), {
    cwd: folder,
    env: sharesOutput ? environment : { ...environment, NO_COLOR: "1", FORCE_COLOR: undefined },
    execArgv: [],
    stdio: ["ignore", stream, stream, "ipc"],
    serialization: "advanced",
    signal,
    killSignal: "SIGKILL",
  });
  const written = { output: "", errors: "" };
  const collect = (name: keyof typeof written) => (text: string) => {
    if (written[name].length < mostCharacters) written[name] += text;
  };
  child.stdout?.setEncoding("utf8").on("data", collect("output"));
  child.stderr?.setEncoding("utf8").on("data", collect("errors"));
  child.on("message", (message) => {
    // A user's code can send messages too.
    const news: ChildNews = Object(message);
    if ("progress" in news) onProgress?.(news.progress);
    else if ("input" in news) onInput?.(news.input, news.stamp);
    else if ("draft" in news) onDraft?.(news.draft);
  });
  child.on("error", (error) => {
    if (!signal?.aborted) written.errors += `${error.message}\n`;
    // A program that the child has started may hold them open.
    child.stdout?.destroy();
    child.stderr?.destroy();
  });
  child.send({
    args,
    command,
    texts,
    toolCall,
    tellsProgress: !!onProgress,
    tellsInputs: !!onInput,
  } satisfies ChildOrder);
  return new Promise((resolve) =>
    child.on("close", (code) => resolve({ ...written, code: code === null || code < 0 ? undefined : code })),
  );
}
