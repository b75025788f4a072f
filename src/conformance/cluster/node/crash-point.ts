/**
 * Injects a crash for tests, between two effects or between an effect and a message. The process kills itself like
 * `kill -9`, so nothing is flushed, closed or printed. If several nodes share a process, the crash point returns `true`
 * to stop only this node.
 */
export type CrashPoint = () => boolean;

export const never: CrashPoint = () => false;

/** Allows `performed` effects and messages, and kills the process before the next one. */
export function dieAfter(performed: number): CrashPoint {
  let left = performed;
  return () => {
    if (left-- === 0) process.kill(process.pid, "SIGKILL");
    return false;
  };
}
