/** Waits on the real clock. A system may install a fake one, which also replaces the functions of `node:timers`. */
import timers from "node:timers";

const { setTimeout, clearTimeout } = timers;

/** Ends early if `other` settles, and rejects if that does. */
export async function sleep(milliseconds: number, other?: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const elapsed = new Promise((resolve) => (timer = setTimeout(resolve, milliseconds)));
  await Promise.race(other ? [elapsed, other] : [elapsed]).finally(() => clearTimeout(timer));
}

export const now = (): number => process.uptime() * 1000;
