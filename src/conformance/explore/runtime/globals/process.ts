/** Gives each node its own `process.env` and async contexts, and keeps it from affecting the real process. */
import { AsyncLocalStorage } from "node:async_hooks";
import { currentActivity } from "../step/activity.ts";
import type { Realm } from "../values/realm.ts";
import type { Patches } from "./patches.ts";

export function hookProcess(patches: Patches, { process }: Realm): void {
  for (const key of ["exit", "abort", "kill"])
    patches.hook(process, key, ({ activity }) => {
      const advice = "That would affect the test. Throw an error or return instead.";
      throw activity.refuse("io", `calls \`process.${key}\``, advice);
    });
  // A node gets no signal, and a crash runs no exit handler.
  for (const key of ["on", "once", "addListener", "prependListener", "prependOnceListener"])
    patches.hook(process, key, ({ self, original }, event: unknown) =>
      /^(?:SIG[A-Z\d]+|exit|beforeExit|uncaughtException\w*|unhandledRejection|warning)$/.test(String(event))
        ? self
        : original(),
    );
  patches.interceptReads(process, "env", (real) => currentActivity()?.node?.process.envOver(real as object) ?? real);
  patches.hook(AsyncLocalStorage.prototype, "_enable", ({ activity, self, original }) => {
    activity.node?.process.adoptStorage(self as AsyncLocalStorage<unknown>);
    return original();
  });
}
