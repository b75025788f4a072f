/**
 * A crash at a chosen moment, for tests: between two effects, or an effect and a message. The process kills itself as
 * `kill -9` would, so that nothing is flushed, closed or said. Where several nodes are in one process, `true` ends this one.
 */
export type CrashPoint = () => boolean;

export const never: CrashPoint = () => false;

/** Performs so many effects and messages, and dies before the next one. */
export function dieAfter(performed: number): CrashPoint {
  let left = performed;
  return () => {
    if (left-- === 0) process.kill(process.pid, "SIGKILL");
    return false;
  };
}
