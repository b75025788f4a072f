/** Ends a child process when its parent has been killed. */
import { Worker } from "node:worker_threads";

/** The program of a thread that kills `target`, an expression, once `parent` has gone. */
export const parentWatchdog = (parent: number, target: string): string => `setInterval(() => {
    try { if (process.ppid === ${parent}) return process.kill(process.ppid, 0); } catch {}
    process.kill(${target}, "SIGKILL");
  }, 500)`;

/**
 * Kills this process once `parent` has gone, and with `withGroup` also the process group that it leads. The watchdog has
 * its own thread, because a search may never yield to the event loop.
 */
export function exitWithParent(parent: number, { withGroup = false } = {}): void {
  const target = withGroup && process.platform !== "win32" ? -process.pid : process.pid;
  new Worker(parentWatchdog(parent, String(target)), { eval: true }).unref();
}
