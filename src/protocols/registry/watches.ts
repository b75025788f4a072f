/** The server's side of a watch, which is a blocking query as in Consul. Followers serve watches too. */
import { compactedOf, eventsAfter, membersOf, revisionOf } from "./machine.ts";
import type { Input, Turn } from "./types.ts";

export const watchRules = {
  Watch({ state, update }: Turn, { from: watcher, after }: Input<"Watch">): void {
    update({ waiting: { ...state.waiting, [watcher]: after } });
  },
};

/** Answers the watchers that are behind this server. One whose next event has been discarded gets all members. */
export function notifyWatchers(turn: Turn): void {
  const { store, waiting } = turn.state;
  const revision = revisionOf(store);
  for (const to of turn.me.nodes.Watcher!) {
    const after = waiting[to]!;
    if (after === null || after >= revision) continue;
    turn.update({ waiting: { ...turn.state.waiting, [to]: null } });
    if (after >= compactedOf(store)) turn.send({ type: "Changes", to, after, events: eventsAfter(store, after) });
    else turn.send({ type: "Reset", to, revision, members: membersOf(store, turn.me.nodes.Agent!) });
  }
}
