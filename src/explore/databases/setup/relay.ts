/** Runs a database client for its wrapper in `PATH`, after checking its final arguments. It checks the input as it passes. */
import { spawn } from "node:child_process";
import { basename } from "node:path";
import { clientRun } from "./clients.ts";
import type { GuardedSetup } from "./guard.ts";
import { ProgramCheck } from "./program-check.ts";

export function relayClient(setup: GuardedSetup, file: string, args: readonly string[]): void {
  const name = basename(file);
  const readInput = !setup.policy.allowed.includes(name) && clientRun(name, args, process.env, ".").readInput;
  const client = spawn(file, args, { stdio: [readInput ? "pipe" : "inherit", "inherit", "inherit"] });
  client.on("exit", (code) => process.exit(code ?? 1));
  const input = client.stdin?.on("error", () => {});
  if (!input || !readInput) return;
  const pass = (lines: string) => {
    const check = new ProgramCheck(setup.policy, process.env, ".");
    const [refusal] = check.effects(name, readInput(lines));
    if (refusal) throw setup.refuse(refusal);
    if (!input.write(lines, "latin1")) process.stdin.pause();
  };
  let unfinished = "";
  input.on("drain", () => process.stdin.resume());
  process.stdin.setEncoding("latin1");
  process.stdin.on("data", (text: string) => {
    const end = text.lastIndexOf("\n") + 1;
    if (end > 0) pass(unfinished + text.slice(0, end));
    unfinished = (end > 0 ? "" : unfinished) + text.slice(end);
  });
  process.stdin.on("end", () => {
    pass(unfinished);
    input.end();
  });
}
