/**
 * On the first use of `Response` or a related class, Node instantiates an HTTP parser in WebAssembly. Under `ulimit -v` that
 * fails, and the unhandled rejection ends the process. Simulated requests do not need the parser.
 */
import v8 from "node:v8";
import { addressSpaceLimit } from "./kernel-limits.ts";

/** If the address space is limited, loads the classes and handles the rejection. A real `fetch` still reports it. */
export function preloadFetchClasses(): void {
  if (addressSpaceLimit() === undefined) return;
  const created: Promise<unknown>[] = [];
  const stop = v8.promiseHooks.onInit((promise) => void created.push(promise));
  void globalThis.Response;
  stop();
  for (const promise of created) promise.catch(() => {});
}
