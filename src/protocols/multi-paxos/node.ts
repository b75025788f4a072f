/**
 * A node that is proposer, acceptor and learner (§3). After a restart it is not the leader, and it rebuilds the store
 * by replaying its log.
 */
import { persistentMap, rules } from "lockstep";
import { acceptor } from "./acceptor.ts";
import { executeLog, learner } from "./learner.ts";
import { noBallot, proposer } from "./proposer.ts";
import type { Node } from "./state.ts";
import { emptyStore } from "./store.ts";

export const node: Node = {
  also: ["Acceptor"],
  recover({ round = 0, promised = 0, ...records }, { nodes }) {
    const quorum = Math.floor(nodes.Acceptor.length / 2) + 1;
    const accepted = persistentMap(records.accepted);
    const log = persistentMap(records.log);
    const { executed, store } = executeLog({ log, executed: 0, store: emptyStore });
    return { ...noBallot, quorum, round, promised, accepted, log, tallies: persistentMap(), executed, store };
  },
  step: rules({ ...proposer, ...acceptor, ...learner }),
};
