/** What the shell command `status` prints for a server. */
import { lastIndexOf } from "./log.ts";
import type { ServerMe, ServerState } from "./types.ts";

export const statusOf = (state: ServerState, { name }: ServerMe) => ({
  role: state.role.toLowerCase(),
  term: state.currentTerm,
  leader: state.role === "Leader" ? name : state.leader,
  entries: lastIndexOf(state),
  committed: state.commitIndex,
  applied: state.lastApplied,
  snapshot: state.snapshot?.lastIndex,
  members: state.configuration?.length === 1 ? state.configuration[0] : state.configuration,
});
