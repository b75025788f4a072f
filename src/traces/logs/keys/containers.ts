/** Tells identical lines of different containers apart. */

import { cached } from "../../../base/support/index.ts";
import { hash } from "../fingerprint.ts";
import type { KeyEvent } from "./key-event.ts";

/** Gives such lines different identities. A line without a prefix may still be a copy of the first container's. */
export function separateContainers(events: KeyEvent[]): void {
  const firstWriters = new Map<number, string>();
  for (const [at, event] of events.entries()) {
    const { identity, container } = event;
    if (identity !== undefined && container && cached(firstWriters, identity, () => container) !== container)
      events[at] = { ...event, identity: hash(`${identity} ${container}`, 0) };
  }
}
