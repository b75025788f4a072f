/**
 * Runs a command line in a child process (`apps/cli/child.ts`), for long-running commands: `--watch` and the servers. A
 * child can be killed at any time and releases all its memory, and the parent survives if it runs out of memory or user
 * code exits.
 */
import { fork } from "node:child_process";
import { join } from "node:path";
import type { Host } from "./host.ts";

export interface SubprocessOptions {
  /** The working folder. */
  readonly folder?: string;
  /** Contents that override the files at these absolute paths, which need not exist. */
  readonly texts?: ReadonlyMap<string, string>;
  /** Whether the child inherits stdout and stderr. Otherwise they are collected, without colours. */
  readonly sharesOutput?: boolean;
  /** Kills the child when aborted. */
  readonly signal?: AbortSignal;
  /** Receives the progress line that a terminal would show. */
  onProgress?(line: string): void;
  /** Receives each file or folder that the result depends on, with its `stampOf` from before it was read. */
  onInput?(path: string, stamp: string): void;
  /** An MCP tool call. The command then prints nothing and sends drafts of the response instead. */
  readonly toolCall?: object;
  onDraft?(draft: object): void;
}

export interface SubprocessResult {
  /** The exit code. Absent if the process was killed or could not start. */
  readonly code?: number;
  readonly output: string;
  readonly errors: string;
}

/** The only message that the parent sends to the child. */
export interface ChildRequest extends Pick<SubprocessOptions, "texts" | "toolCall"> {
  readonly args: readonly string[];
  readonly command: string;
  readonly reportsProgress: boolean;
  readonly reportsInputs: boolean;
}

export type ChildMessage =
  | { readonly progress: string }
  | { readonly input: string; readonly stamp: string }
  | { readonly draft: object };

/** The limit on each collected stream, since user code may print forever. */
const maxCharacters = 64 * 1024 * 1024;

/** Never rejects, and resolves only after the child has exited. */
export function runInSubprocess(
  args: readonly string[],
  { packageFolder, command, environment }: Pick<Host, "packageFolder" | "command" | "environment">,
  { folder, texts, sharesOutput, signal, onProgress, onInput, toolCall, onDraft }: SubprocessOptions = {},
): Promise<SubprocessResult> {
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
    if (written[name].length < maxCharacters) written[name] += text;
  };
  child.stdout?.setEncoding("utf8").on("data", collect("output"));
  child.stderr?.setEncoding("utf8").on("data", collect("errors"));
  child.on("message", (message) => {
    // User code can send messages too, so the message may have any shape.
    const received: ChildMessage = Object(message);
    if ("progress" in received) onProgress?.(received.progress);
    else if ("input" in received) onInput?.(received.input, received.stamp);
    else if ("draft" in received) onDraft?.(received.draft);
  });
  child.on("error", (error) => {
    if (!signal?.aborted) written.errors += `${error.message}\n`;
    // A program that the child started may keep the pipes open.
    child.stdout?.destroy();
    child.stderr?.destroy();
  });
  child.send({
    args,
    command,
    texts,
    toolCall,
    reportsProgress: !!onProgress,
    reportsInputs: !!onInput,
  } satisfies ChildRequest);
  return new Promise((resolve) =>
    child.on("close", (code) => resolve({ ...written, code: code === null || code < 0 ? undefined : code })),
  );
}
