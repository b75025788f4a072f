/** A model that takes all memory ends its tab. It must not do so again at every reload, with the only copy of its text inside. */
import type { ReadonlySignal } from "@preact/signals";
import type { Notice } from "../checking/protocol.ts";

const key = "lockstep is checking";

/** Says so if this tab has died in a check, and keeps track from now on. */
export function guardAgainstCrashes(isWorking: ReadonlySignal<boolean>): Notice | undefined {
  try {
    const hasCrashed = sessionStorage.getItem(key) === "true";
    isWorking.subscribe((value) => sessionStorage.setItem(key, String(value)));
    addEventListener("pagehide", () => sessionStorage.removeItem(key));
    if (!hasCrashed) return undefined;
    return { title: "The last check did not end", detail: "It may have run out of memory: try smaller parameters." };
  } catch {
    return undefined; // without storage there is no draft to come back either
  }
}
