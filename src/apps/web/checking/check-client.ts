/**
 * The main thread's client for the checker worker. A busy worker is asked to stop and is terminated if it does not; a
 * spare worker starts in the meantime.
 */
import { signal } from "@preact/signals";
import { proxy, type Remote } from "comlink";
import { type StartedWorker, startService } from "../host/workers.ts";
import type { CheckService } from "./check-service.ts";
import { Connection } from "./connection.ts";
import type { CheckRequest, CheckUpdate } from "./protocol.ts";

/** Milliseconds that an interrupted search gets to report how far it got. */
const stopGraceMs = 1000;
/**
 * Seconds that a worker may run without yielding when limits apply, before it is terminated. A search enforces its own
 * limits, but a single evaluation cannot, and browsers neither limit nor report a worker's memory.
 */
const maxSecondsWithoutYield = 5;

type ServiceCall<T> = (service: Remote<CheckService>, id: number) => Promise<T>;
export type CheckClient = ReturnType<typeof createCheckClient>;
export type StartedCheck = ReturnType<CheckClient["start"]>;

export function createCheckClient(first: StartedWorker) {
  let current = new Connection<CheckService>(first);
  let spare: typeof current | undefined;
  let checks = 0;

  function start(order: CheckRequest, shown: number, listener: (update: CheckUpdate) => void) {
    if (current.isBusy || current.isEnded) {
      current.end();
      current = spare && !spare.isEnded ? spare : new Connection(startService("checker"));
      spare = undefined;
    }
    const connection = current;
    const id = ++checks;
    const { limits } = order;
    /** The number of pending calls that may run until they are stopped. */
    const longCalls = signal(0);
    const endIn = (seconds: number, why: string) => setTimeout(() => connection.end(why), seconds * 1000);

    let calls = 0;
    let watchdog: ReturnType<typeof endIn> | undefined;
    function expectPause(): void {
      clearTimeout(watchdog);
      if (limits && calls > 0)
        watchdog = endIn(
          maxSecondsWithoutYield,
          `A single evaluation took more than ${maxSecondsWithoutYield} seconds.`,
        );
    }

    function ask<T>(question: ServiceCall<T>): Promise<T> {
      if (calls++ === 0) expectPause();
      const deadline = limits && endIn(limits.maxTime + maxSecondsWithoutYield, "The time limit was reached.");
      return connection
        .call((service) => question(service, id))
        .finally(() => {
          calls--;
          clearTimeout(deadline);
          expectPause();
        });
    }

    function askLongRunning<T>(question: ServiceCall<T>): Promise<T> {
      longCalls.value = longCalls.peek() + 1;
      return ask(question).finally(() => longCalls.value--);
    }

    function onUpdate(update: CheckUpdate): void {
      if ("survey" in update || update.hasPaused) expectPause();
      listener(update);
    }

    const answer = askLongRunning(async (service) => service.check(id, shown, order, proxy(onUpdate)));
    // The worker may still be loading, so the watchdog starts only with its first message.
    clearTimeout(watchdog);
    return { id, answer, longCalls, ask, askAtLength: askLongRunning, abandon: () => connection.end() };
  }

  function stop(): void {
    if (!current.isBusy) return;
    spare ??= new Connection(startService("checker"));
    current.endUnlessAnsweredIn(stopGraceMs);
    current.call((service) => service.interrupt()).catch(() => {});
  }

  return { start, stop };
}
