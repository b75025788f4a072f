/** Creates supervisors for tests that call a search directly. */
import { setTimeout as sleep } from "node:timers/promises";
import { type Environment, idleEnvironment, type StopReason, Supervisor } from "../src/base/support/index.ts";

/** By default its clock stands still, and nothing stops it. */
export const supervised = (environment: Partial<Environment> = {}, limits?: Parameters<Supervisor["child"]>[0]) =>
  new Supervisor({ ...idleEnvironment, ...environment }, limits);

/** Lets a search poll while its workers are busy. */
export const realTime = { now: () => performance.now(), computer: { sleep } };

/**
 * An environment in which a pause is always due, and a limit is reached at the given poll. A poll is a pause or a piece of
 * cancellable work. An interrupt cancels such work just before it returns, and the time limit lets it finish.
 */
export function stoppingAt(poll: number, reason: StopReason) {
  const handlers = new Set<() => void>();
  const counter = { polls: 0 };
  let readings = 0;
  const isInterrupt = () => ++counter.polls === poll && reason === "interrupted";
  const environment: Environment = {
    // Each configuration has its own time limit, so every later poll exceeds one too.
    now: () => 100 * ++readings + (reason === "time" ? 1e9 * Math.max(0, counter.polls - poll + 1) : 0),
    onInterrupt(handler) {
      handlers.add(handler);
      return () => handlers.delete(handler);
    },
    async yieldToEventLoop() {
      if (isInterrupt()) for (const handler of handlers) handler();
    },
    cancellable(work) {
      const value = work();
      return isInterrupt() ? { ended: "interrupted" } : { value };
    },
  };
  return { environment, counter };
}
