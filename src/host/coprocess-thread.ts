/**
 * The worker thread that owns a coprocess and reads its output while the calling thread is blocked. Each request gets
 * one reply. The thread is started from the source text of `runCoprocess`, so that no file has to be located at run
 * time; that function must not refer to anything outside itself.
 */
import type { spawn } from "node:child_process";
import type { Writable } from "node:stream";
import type { Reply } from "../conformance/compare/index.ts";
import type { NumberedRequest, sendReply, ThreadEnd } from "../threads/index.ts";

export interface CoprocessData {
  readonly words: readonly [file: string, ...given: string[]];
  readonly folder: string;
  readonly end: ThreadEnd;
  /** The most characters in one answer. */
  readonly maxLineLength: number;
}

/**
 * Lines to send to the program, or a request to end it, to reply with the answers received so far, or to kill it. The
 * last gets no reply.
 */
export type CoprocessRequest = { readonly lines: readonly string[] } | "end" | "flush" | "kill";

export function runCoprocess(
  start: typeof spawn,
  send: typeof sendReply,
  escapeCommands: (chunk: Uint8Array) => Buffer,
  { words, folder, end, maxLineLength }: CoprocessData,
): void {
  const maxRecentErrors = 2 ** 16;
  // The program runs in its own process group, next to a watchdog shell. The watchdog kills the group when its pipe
  // closes, which also happens if this thread or this process is killed.
  const script = '(read -r _; kill -s KILL 0) <&3 >/dev/null 2>&1 & exec "$@" 3<&-';
  const { existsSync, writeSync } = process.getBuiltinModule("node:fs");
  const hasShell = process.platform !== "win32" && existsSync("/bin/sh");
  // Without a shell the program is started directly. Windows ends it together with this process.
  const child = hasShell
    ? start("/bin/sh", ["-c", script, "sh", ...words], {
        cwd: folder,
        stdio: ["pipe", "pipe", "pipe", "pipe"],
        detached: true,
      })
    : start(words[0], words.slice(1), { cwd: folder, stdio: "pipe", windowsHide: true });
  const [input, output, watchdogPipe] = [child.stdin!, child.stdout!, child.stdio[3] as Writable | undefined];
  let request: CoprocessRequest | undefined;
  let call = 0;
  /** Why the program can no longer answer. */
  let failure: Reply | undefined;
  /** Unexpected lines printed since the last answer, and the current incomplete line. */
  let surplus: string[] = [];
  let unfinished = "";
  /** The answers to the current request. */
  let answers: string[] = [];
  /** The end of standard error since the program last printed a line, which may have the message of a panic. */
  let recentErrors = "";
  let hasPrinted = false;
  /** Standard error that waits for the first line or for a second, so that a failure to start can be reported in brief. */
  let held: Buffer[] | undefined = [];

  // This thread's `process.stderr` would wait for the calling thread, which is blocked.
  const passThrough = (chunk: Buffer) => {
    const bytes = escapeCommands(chunk);
    for (let at = 0; at < bytes.length; )
      try {
        at += writeSync(2, bytes, at);
      } catch (problem) {
        if ((problem as NodeJS.ErrnoException).code !== "EAGAIN") return;
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
      }
  };
  const release = () => {
    held?.forEach(passThrough);
    held = undefined;
  };
  const stderr = (): Reply => (recentErrors ? { stderr: recentErrors } : {});
  const reply = (found: Reply) => {
    if (request === undefined) return;
    request = undefined;
    send(end, call, answers.length === 0 ? found : { answer: answers.join("\n"), ...found });
    answers = [];
  };
  const printed = (): Reply => {
    const text = surplus.map((line) => `${line}\n`).join("") + unfinished;
    return text === "" ? {} : { surplus: text };
  };
  const reportFailure = () => {
    if (request === "end") reply(printed());
    else reply({ ...failure, ...printed(), ...stderr() });
  };
  const fail = (problem: string, traits?: Pick<Reply, "cannotStart">) => {
    failure ??= { problem, ...traits };
    reportFailure();
  };
  const failToStart = (reason: string) => fail(`cannot be started: ${reason}`, { cannotStart: true });

  child.on("error", ({ code, message }: NodeJS.ErrnoException) =>
    failToStart(code === "ENOENT" ? "command not found" : message),
  );
  child.on("exit", () => watchdogPipe?.end());
  const reportEnd = () => {
    const { exitCode: code, signalCode: by } = child;
    if (by) return fail(`was killed by ${by}`);
    // The program itself may exit with the same codes as the shell that fails to start it.
    const isFromShell = hasShell && !hasPrinted && recentErrors.startsWith("sh: ");
    if (isFromShell && code === 127) return failToStart("command not found");
    if (isFromShell && code === 126) return failToStart("it is not executable");
    return fail(code === null ? "closed its standard output" : `exited with code ${code}`);
  };
  child.on("close", reportEnd);
  // If the program is exiting, its exit code arrives shortly and gives a better message.
  output.on("end", () => setTimeout(reportEnd, 500));
  child.stderr!.on("data", (bytes: Buffer) => {
    recentErrors += bytes;
    if (recentErrors.length > maxRecentErrors) recentErrors = `…${recentErrors.slice(1 - maxRecentErrors)}`;
    if (!held) passThrough(bytes);
    else if (held.push(bytes) === 1) setTimeout(() => failure ?? release(), 1000).unref();
  });
  // Ignore broken pipes: the program's exit reports the problem.
  for (const pipe of [input, watchdogPipe]) pipe?.on("error", () => {});

  output.setEncoding("utf8").on("data", (text: string) => {
    const lines = text.split("\n");
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop() ?? "";
    if (unfinished.length > maxLineLength) {
      unfinished = unfinished.slice(0, 1000);
      output.destroy();
      fail(`printed a line longer than the limit of ${maxLineLength / 2 ** 20} MB`);
    }
    if (lines.length > 0) {
      release();
      [recentErrors, hasPrinted] = ["", true];
    }
    const wanted = typeof request === "object" ? request.lines.length : 0;
    const added = lines.splice(0, wanted - answers.length);
    answers = answers.concat(added);
    // The timeout applies to each answer.
    if (added.length > 0) Atomics.add(end.signal, 0, 1);
    surplus = [...surplus, ...lines].slice(0, 10);
    if (wanted > 0 && answers.length === wanted) reply(printed());
  });

  end.port.on("message", ([number, given]: NumberedRequest<CoprocessRequest>) => {
    call = number;
    if (given === "kill") {
      child.kill("SIGKILL");
      for (const pipe of [input, output, child.stderr, watchdogPipe]) pipe?.destroy();
      end.port.close();
      return;
    }
    if (given === "flush") return reply(stderr());
    request = given;
    if (failure !== undefined) reportFailure();
    else if (given === "end") {
      input.end();
      setTimeout(() => reply(printed()), 1000);
    } else if (surplus.length > 0 || unfinished !== "") reply(printed());
    else input.write(`${given.lines.join("\n")}\n`);
  });
}
