/**
 * Serial equivalence, including page contents: transactions behave as if executed one at a time in commit order (§3.1).
 */
import { isSame } from "lockstep";
import type { CoordinatorState } from "./coordinator.ts";
import type { StoreState } from "./store.ts";

export type States = ReadonlyMap<string, CoordinatorState | StoreState>;

export function properties() {
  /** The database that the serial execution produces. */
  const versions = new Map<string, number>();
  const values = new Map<string, unknown>();
  const last = new Map<string, CoordinatorState>();
  return {
    SerialEquivalence(states: States) {
      for (const [name, state] of states) {
        if ("pages" in state) continue;
        const { committed, copies, writes } = last.get(name) ?? state;
        last.set(name, state);
        if (committed === state.committed || isSame(committed, state.committed)) continue;
        const stale = Object.entries(copies).find(
          ([page, { version, entries }]) =>
            version !== (versions.get(page) ?? 0) ||
            entries?.some(([key, value]) => !isSame(value, values.get(key) ?? null)),
        );
        if (stale) return `${name} commits with a stale copy of ${stale[0]}`;
        for (const [page, { version, changes }] of Object.entries(writes)) {
          versions.set(page, version);
          for (const [key, value] of changes) values.set(key, value);
        }
      }
      return undefined;
    },
  };
}
