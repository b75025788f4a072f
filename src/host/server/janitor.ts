/**
 * A process that outlives a check, to end its servers and remove their folder. Each line of its input lists the running
 * servers. The input closes however the check ends, also if a test runner kills its worker or terminates its thread.
 */
import { rmSync } from "node:fs";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { signalTrees } from "./process-tree.ts";

/** A server gets this long after SIGTERM, to remove what it has created outside its folder. */
const graceMilliseconds = 10_000;

async function cleanUp(home: string): Promise<void> {
  for (const signal of ["SIGHUP", "SIGINT", "SIGTERM"]) process.on(signal, () => {});
  let leaders: readonly number[] = [];
  for await (const line of createInterface(process.stdin)) leaders = JSON.parse(line);
  const send = (signal: NodeJS.Signals | 0): boolean => signalTrees(leaders, signal, home);
  send("SIGTERM");
  send("SIGCONT");
  for (const end = Date.now() + graceMilliseconds; Date.now() < end && send(0); ) await setTimeout(10);
  for (const end = Date.now() + graceMilliseconds; send("SIGKILL") && Date.now() < end; ) await setTimeout(10);
  rmSync(home, { recursive: true, force: true, maxRetries: 5 });
}

void cleanUp(process.argv[2]!);
