/**
 * The thread that owns a coprocess and reads what it says, while the thread that has asked waits. There is one reply to each
 * question. It is started from the text of this function, which therefore mentions nothing outside of itself: so there is no
 * file that has to be found, in the sources, in the package, and in whatever it is bundled into.
 */
import type { spawn } from "node:child_process";
import type { Writable } from "node:stream";
import type { MessagePort } from "node:worker_threads";
import type { Reply } from "../conformance/lockstep/index.ts";

export interface CoprocessData {
  readonly words: readonly [file: string, ...given: string[]];
  readonly folder: string;
  /** Brings questions, and takes replies. */
  readonly port: MessagePort;
  /** One number: 1 when there is a reply. */
  readonly signal: Int32Array;
}

/** A line for the program; or that it is to end; or that it is to be killed, which has no reply. */
export type Question = { readonly line: string } | "end" | "kill";

export function runCoprocess(start: typeof spawn, { words, folder, port, signal }: CoprocessData): void {
  const longestLine = 16 * 2 ** 20;
  // The program has a group of processes to itself. A second one in it waits until the last pipe is closed, which also happens
  // when this thread, or all of this process, is killed; then it ends them all.
  const script = '(read -r _; kill -s KILL 0) <&3 >/dev/null 2>&1 & exec "$@" 3<&-';
  const hasShell = process.platform !== "win32" && process.getBuiltinModule("node:fs").existsSync("/bin/sh");
  // Without a shell the program is started directly. Windows ends it together with this process.
  const child = hasShell
    ? start("/bin/sh", ["-c", script, "sh", ...words], {
        cwd: folder,
        stdio: ["pipe", "pipe", "inherit", "pipe"],
        detached: true,
      })
    : start(words[0], words.slice(1), { cwd: folder, stdio: ["pipe", "pipe", "inherit"], windowsHide: true });
  const [input, output, lifeline] = [child.stdin!, child.stdout!, child.stdio[3] as Writable | undefined];
  let question: Question | undefined;
  /** Why nothing can be expected of the program any more. */
  let failure: string | undefined;
  /** What it has printed since the last answer, and the line that it has not finished. */
  let surplus: string[] = [];
  let unfinished = "";

  const reply = (found: Reply) => {
    if (question === undefined) return;
    question = undefined;
    port.postMessage(found);
    Atomics.store(signal, 0, 1);
    Atomics.notify(signal, 0);
  };
  const printed = (): Reply => {
    const text = surplus.map((line) => `${line}\n`).join("") + unfinished;
    return text === "" ? {} : { surplus: text };
  };
  const fail = (problem: string) => {
    failure ??= problem;
    if (question === "end") reply(printed());
    else reply({ problem: failure, ...printed() });
  };

  child.on("error", ({ code, message }: NodeJS.ErrnoException) =>
    fail(`can't be started: ${code === "ENOENT" ? "there is no such program" : message}`),
  );
  child.on("exit", () => lifeline?.end());
  child.on("close", (code, by) => {
    if (by) fail(`was ended by ${by}`);
    else fail(code === 127 ? "can't be started: there is no such program" : `has ended, with exit code ${code}`);
  });
  // Who ends says why a moment later.
  output.on("end", () => setTimeout(() => fail("has closed its standard output"), 500));
  // That nobody reads any more is told by the end of the program.
  for (const pipe of [input, lifeline]) pipe?.on("error", () => {});

  output.setEncoding("utf8").on("data", (text: string) => {
    const lines = text.split("\n");
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop() ?? "";
    if (unfinished.length > longestLine) {
      unfinished = unfinished.slice(0, 1000);
      output.destroy();
      fail("prints a line of more than 16 MB");
    }
    const answer = typeof question === "object" ? lines.shift() : undefined;
    surplus = [...surplus, ...lines].slice(0, 10);
    if (answer !== undefined) reply({ answer, ...printed() });
  });

  port.on("message", (given: Question) => {
    if (given === "kill") {
      child.kill("SIGKILL");
      for (const pipe of [input, output, lifeline]) pipe?.destroy();
      port.close();
      return;
    }
    question = given;
    if (failure !== undefined) fail(failure);
    else if (given === "end") {
      input.end();
      setTimeout(() => reply(printed()), 1000);
    } else if (surplus.length > 0 || unfinished !== "") reply(printed());
    else input.write(`${given.line}\n`);
  });
}
