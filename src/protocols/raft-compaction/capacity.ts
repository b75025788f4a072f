/** What a cluster limits: the snapshot that a server will take once it has applied its whole log. */
import type { Capacity } from "lockstep";
import { entryAt, lastIndexOf } from "../raft/log.ts";
import { applyCommand } from "../raft/store.ts";
import type { Entry, ServerState } from "../raft/types.ts";

/** The result of applying the log up to an entry. It is kept only for the last entry, so that each is applied once. */
const finalStores = new WeakMap<Entry, unknown>();

/** The store after the entries that are not applied yet. */
export function finalStore<Store>(state: ServerState, apply: (store: Store, entry: Entry) => Store): Store {
  const last = lastIndexOf(state);
  let index = last;
  while (index > state.lastApplied && !finalStores.has(entryAt(state, index)!)) index--;
  let store = (index > state.lastApplied ? finalStores.get(entryAt(state, index)!) : state.store) as Store;
  const known = entryAt(state, index);
  if (known) finalStores.delete(known);
  while (index < last) store = apply(store, entryAt(state, ++index)!);
  if (last > state.lastApplied) finalStores.set(entryAt(state, last)!, store);
  return store;
}

const applyEntry = (store: ServerState["store"], { value }: Entry) => (value ? applyCommand(store, value) : store);

export const capacity: Capacity = {
  data: (state: ServerState) => ({ "the snapshot": finalStore(state, applyEntry) }),
  // The result of a read stays in its client's session.
  mayUseReserve: ({ value }) => value?.operation?.kind === "get" || value?.operation?.value === null,
  timeouts: ["election"],
  remedy: "delete keys",
};
