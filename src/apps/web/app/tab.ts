/** What this tab remembers over a reload. Not in `history.state`, which is lost when the reload isolates the page. */
import type { ReadonlySignal } from "@preact/signals";
import type { NoVerdict } from "../checking/protocol.ts";
import type { OpenModel } from "./workspace.ts";

interface Remembered {
  /** The last one that the page has written itself. */
  readonly address: { readonly href: string; readonly model?: OpenModel };
  readonly isChecking: boolean;
}

export const tab = {
  get<Key extends keyof Remembered>(key: Key): Remembered[Key] | null {
    try {
      return JSON.parse(sessionStorage.getItem(`lockstep ${key}`) ?? "null");
    } catch {
      return null;
    }
  },
  set<Key extends keyof Remembered>(key: Key, value: Remembered[Key]): void {
    try {
      sessionStorage.setItem(`lockstep ${key}`, JSON.stringify(value));
    } catch {
      // Without storage, a reload opens the address as anybody's link.
    }
  },
};

/**
 * A model that takes all memory ends its tab, and must not do so again at every reload, with the only copy of its text inside.
 * Says whether that has happened, and keeps track from now on.
 */
export function guardAgainstCrashes(isWorking: ReadonlySignal<boolean>): NoVerdict | undefined {
  const hasCrashed = tab.get("isChecking");
  const unsubscribe = isWorking.subscribe((value) => tab.set("isChecking", value));
  const leave = () => {
    unsubscribe();
    tab.set("isChecking", false);
  };
  // A page in another process may start before this one is hidden; phones send no `beforeunload`.
  for (const leaving of ["beforeunload", "pagehide"]) addEventListener(leaving, leave);
  if (!hasCrashed) return undefined;
  return { title: "The last check did not end", detail: "It may have run out of memory: try smaller parameters." };
}
