/** Runs one synchronous phase of a command under its time limit and Ctrl-C. */

import { Supervisor } from "../base/support/index.ts";
import type { Host } from "../host/host.ts";

/** Throws `Cancelled` if `work` is stopped. */
export function withinLimit<T>(host: Host, limit: { readonly maxTime?: number }, work: () => T): T {
  const watch = new Supervisor(host, limit);
  try {
    return watch.cancellable(work);
  } finally {
    watch.end();
  }
}
