/**
 * Per-tab state that survives a reload. It is not kept in `history.state`, which is lost when a reload makes the page
 * cross-origin isolated.
 */
import type { ReadonlySignal } from "@preact/signals";
import type { NoVerdict } from "../checking/protocol.ts";
import type { OpenModel } from "./workspace.ts";

interface TabState {
  /** The last URL that the page itself wrote. */
  readonly address: { readonly href: string; readonly model?: OpenModel };
  readonly isChecking: boolean;
}

export const tab = {
  get<Key extends keyof TabState>(key: Key): TabState[Key] | null {
    try {
      return JSON.parse(sessionStorage.getItem(`lockstep ${key}`) ?? "null");
    } catch {
      return null;
    }
  },
  set<Key extends keyof TabState>(key: Key, value: TabState[Key]): void {
    try {
      sessionStorage.setItem(`lockstep ${key}`, JSON.stringify(value));
    } catch {
      // Without storage, a reload treats the URL as an untrusted link.
    }
  },
};

/**
 * Detects whether the previous check crashed the tab, and starts tracking the current one. A model that exhausts memory
 * must not crash the tab again on every reload, since the tab may hold the only copy of its text.
 */
export function guardAgainstCrashes(isWorking: ReadonlySignal<boolean>): NoVerdict | undefined {
  const hasCrashed = tab.get("isChecking");
  const unsubscribe = isWorking.subscribe((value) => tab.set("isChecking", value));
  const leave = () => {
    unsubscribe();
    tab.set("isChecking", false);
  };
  // Listen to both events: a page in another process may start before `pagehide` fires, and phones do not fire
  // `beforeunload`.
  for (const leaving of ["beforeunload", "pagehide"]) addEventListener(leaving, leave);
  if (!hasCrashed) return undefined;
  return { title: "The last check did not finish", detail: "It may have run out of memory. Try smaller parameters." };
}
