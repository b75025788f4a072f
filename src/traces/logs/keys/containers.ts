/** Tells identical lines apart by the prefix that a container tool has added. */

import { cached } from "../../../base/support/index.ts";
import { hash } from "../fingerprint.ts";
import type { KeyEvent } from "./key-event.ts";

/**
 * Gives different identities to lines whose prefixes differ in `part`. A line whose prefix lacks that part may still be
 * a copy of the first.
 */
export function separateByPrefix(events: KeyEvent[], part: "container" | "stamp"): void {
  const firsts = new Map<number, KeyEvent>();
  for (const [at, event] of events.entries()) {
    const { identity, time, [part]: value } = event;
    if (identity === undefined || !value) continue;
    const first = cached(firsts, identity, () => event);
    if (first[part] === value) continue;
    const mayBeRedelivered = part === "stamp" && time !== undefined && time === first.time;
    events[at] = { ...event, identity: hash(`${identity} ${value}`, 0), mayBeRedelivered };
  }
}
