/**
 * Serial equivalence, including page contents: transactions behave as if executed one at a time in commit order (§3.1).
 */
import { isSame } from "lockstep";
import type { CoordinatorState } from "./coordinator.ts";
import { blank, type Page } from "./pages.ts";
import type { StoreState } from "./store.ts";

export type States = ReadonlyMap<string, CoordinatorState | StoreState>;

export function properties() {
  /** The database that the serial execution produces. */
  const serial = new Map<string, Page>();
  const last = new Map<string, CoordinatorState>();
  return {
    SerialEquivalence(states: States) {
      for (const [name, state] of states) {
        if ("pages" in state) continue;
        const { committed, copies, writes } = last.get(name) ?? state;
        last.set(name, state);
        if (committed === state.committed || isSame(committed, state.committed)) continue;
        const stale = Object.keys(copies).find((page) => !isSame(copies[page], serial.get(page) ?? blank));
        if (stale) return `${name} commits with a stale copy of ${stale}`;
        for (const [page, content] of Object.entries(writes)) serial.set(page, content);
      }
      return undefined;
    },
  };
}
