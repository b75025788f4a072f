/** What the moves of one system have shown, for the warnings and assumptions of the verdict. No move depends on it. */
import { resemblesAssertion } from "../outcome/violations.ts";
import type { ServerTable } from "../servers/index.ts";
import { type StoreStep, StoreTable } from "../stores/index.ts";
import { OwnTimers } from "./own-timers.ts";

export class SystemFacts {
  /** The first node that could get another input during a short wait. */
  overtakenNode: string | undefined;
  /** The kinds of moves that were made. */
  readonly made = { arrive: false, timer: false, crash: false, fail: false, late: false, outage: false, pause: false };
  readonly ownTimers = new OwnTimers();
  hasStoreReadClock = false;
  hasStoreDrawn = false;
  /** The errors of stores that look like bugs, by method. */
  readonly suspectErrors = new Map<string, unknown>();
  /** For each store and service, an error of a method that only resembles a failed assertion. */
  readonly caughtAssertions = new Map<string, unknown>();

  addStoreStep(store: StoreTable | ServerTable, method: string, step: StoreStep): void {
    this.hasStoreReadClock ||= step.readsClock && store instanceof StoreTable;
    this.hasStoreDrawn ||= step.hasOwnDraw === true;
    if (resemblesAssertion(step.error)) this.caughtAssertions.set(store.name, step.error);
    if (/^(?:Type|Reference)Error$/.test(Object(step.error).name))
      this.suspectErrors.set(`${store.name}.${method}`, step.error);
  }
}
