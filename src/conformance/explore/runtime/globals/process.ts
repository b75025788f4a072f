/** Gives each node its own `process.env` and async contexts, and keeps it from affecting the real process. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { CallSite } from "../../../interception/index.ts";
import { callerSite } from "../errors/source-lines.ts";
import { currentActivity, outsideActivity } from "../step/activity.ts";
import type { Realm } from "../values/realm.ts";
import type { Patches } from "./patches.ts";

/** The first listener for a signal that each file has added. None of them ever runs, which the verdict says. */
export type SignalListeners = Map<
  string | undefined,
  { readonly who: string; readonly signal: string; readonly site: CallSite }
>;

/** The real process emits these, so a node's listener would run outside the node and outlive the search. */
const realEvents =
  /^(?:exit|beforeExit|uncaughtException\w*|unhandledRejection|rejectionHandled|multipleResolves|warning)$/;

export function hookProcess(
  patches: Patches,
  { process }: Realm,
  listeners: SignalListeners,
  assumptions: Set<string>,
): void {
  for (const key of ["exit", "abort", "kill"])
    patches.hook(process, key, ({ activity }) => {
      const advice = "That would affect the test. Throw an error or return instead.";
      throw activity.refuse("io", `calls \`process.${key}\``, advice);
    });
  // A node gets no signal, and a crash runs no exit handler.
  for (const key of ["on", "once", "addListener", "prependListener", "prependOnceListener"])
    patches.hook(process, key, ({ activity, self, original }, event: unknown) => {
      const name = String(event);
      if (name === "beforeExit") assumptions.add("listeners for `beforeExit` do not run");
      if (realEvents.test(name)) return self;
      if (!/^SIG[A-Z\d]+$/.test(name)) return original();
      const site = activity.isReplay ? undefined : outsideActivity(callerSite);
      if (site && !listeners.has(site.file)) listeners.set(site.file, { who: activity.who, signal: name, site });
      return self;
    });
  patches.interceptReads(process, "env", (real) => currentActivity()?.node?.process.envOver(real as object) ?? real);
  patches.hook(AsyncLocalStorage.prototype, "_enable", ({ activity, self, original }) => {
    activity.node?.process.adoptStorage(self as AsyncLocalStorage<unknown>);
    return original();
  });
}
