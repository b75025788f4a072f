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

/**
 * Like `exitWithParent`, for a child that waits for a message: it uses no CPU until `beforeWork` is called. Until then, the closing
 * of the IPC channel ends the process. `started` resolves once the watchdog's thread has loaded.
 */
export function exitWithParentWhileIdle(parent: number): { readonly started: Promise<void>; beforeWork(): void } {
  // `process.exit` would reset the terminal's modes, which by then belong to the shell.
  const kill = () => process.kill(process.pid, "SIGKILL");
  process.on("disconnect", kill);
  if (!process.connected) kill();
  const program = `require("node:worker_threads").parentPort.once("message", () => ${parentWatchdog(parent, "process.pid")})`;
  const thread = new Worker(program, { eval: true });
  thread.unref();
  return {
    started: new Promise((resolve) => thread.once("online", resolve)),
    beforeWork() {
      // This listener would keep the process alive.
      process.off("disconnect", kill);
      thread.postMessage(undefined);
    },
  };
}
