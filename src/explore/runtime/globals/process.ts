/** Gives each node its own `process.env`, listeners and async contexts, and keeps it from affecting the real process. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { CallSite } from "../../../instrumentation/interception/index.ts";
import { timerSite } from "../errors/source-lines.ts";
import { beforeEachEnd, currentActivity, outsideActivity } from "../step/activity.ts";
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
  for (const key of ["on", "once", "addListener", "prependListener", "prependOnceListener"] as const)
    patches.hook(process, key, ({ activity, self, original }, event: string, listener: () => void) => {
      const name = String(event);
      if (name === "beforeExit") assumptions.add("listeners for `beforeExit` do not run");
      if (realEvents.test(name)) return self;
      if (!/^SIG[A-Z\d]+$/.test(name)) {
        if (!activity.node) return original();
        if (name === "message") assumptions.add("no `message` arrives from a parent process");
        activity.node.process.requireEvents()[key](event, listener);
        return self;
      }
      const site = activity.isReplay ? undefined : outsideActivity(timerSite);
      if (site && !listeners.has(`${name} ${site.file}`))
        listeners.set(`${name} ${site.file}`, { who: activity.who, signal: name, site });
      return self;
    });
  for (const key of ["off", "removeListener", "removeAllListeners"] as const)
    patches.hook(process, key, ({ activity: { node }, self, original }, ...given: unknown[]) => {
      if (!node) return original();
      const { events } = node.process;
      if (events) Reflect.apply(events[key], events, given);
      return self;
    });
  // Node itself emits events during a step, such as `unhandledRejection`, and those belong to the real process.
  for (const key of ["emit", "listeners", "rawListeners", "listenerCount"] as const)
    patches.hook(process, key, ({ activity, original }, event: string, ...rest: unknown[]) => {
      const events = activity.node?.process.events;
      return events?.listenerCount(event) ? Reflect.apply(events[key], events, [event, ...rest]) : original();
    });
  const { env } = process;
  const noticeRedefinition = patches.intercept(
    process,
    "env",
    (readReal) => currentActivity()?.node?.process.envOver(env) ?? readReal(),
    (value, writeReal) => {
      const node = currentActivity()?.node;
      if (node) node.process.replaceEnv(Object(value));
      else writeReal();
    },
  );
  beforeEachEnd.add(noticeRedefinition);
  patches.hook(AsyncLocalStorage.prototype, "_enable", ({ activity, self, original }) => {
    activity.node?.process.adoptStorage(self as AsyncLocalStorage<unknown>);
    return original();
  });
}
