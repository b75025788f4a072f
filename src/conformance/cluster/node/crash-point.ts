/**
 * Injects a crash for tests, between two effects or between an effect and a message. The process kills itself like
 * `kill -9`, so nothing is flushed, closed or printed. If several nodes share a process, the crash point returns `true`
 * to stop only this node. `settle` completes the effects so far, which group commit may still hold back.
 */
export type CrashPoint = (settle: () => void) => boolean;

export const never: CrashPoint = () => false;

/** Allows `performed` effects and messages, and kills the process before the next one. */
export function dieAfter(performed: number): CrashPoint {
  let left = performed;
  return (settle) => {
    if (left-- > 0) return false;
    settle();
    process.kill(process.pid, "SIGKILL");
    return false;
  };
}
