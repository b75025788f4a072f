/**
 * The named lock-step searches of Raft with membership changes. Each adjusts `small`: two servers, one election, two
 * entries and one single-server change.
 */
import type { Protocol } from "lockstep";
import {
  allOf,
  appliesNothing,
  type Constraint,
  inTurn,
  isFollower,
  neverVotes,
  noFaults,
  onlyStores,
  onlyVotes,
  perServer,
  s2ElectsS1,
  skipsTerm,
} from "../raft/scenarios.ts";
import type { Entry } from "../raft/types.ts";

/** Returns `command`, `blank`, or the members that the entry changes to, such as `s1,s2`. */
const contentOf = ({ value, configuration }: Entry): string =>
  configuration?.at(-1)?.join() ?? (value ? "command" : "blank");

/** The log is a prefix of one of `logs`, each written as the contents of its entries. No entry is applied. */
const grows = (...logs: readonly string[]): Constraint =>
  allOf(appliesNothing, ({ log }) =>
    logs.some((contents) => log.every((entry, at) => contentOf(entry) === contents.split(" ")[at])),
  );

const follower = allOf(isFollower, appliesNothing);
const joint = { method: "JointConsensus" };

export const searches: Protocol["searches"] = {
  small: { within: s2ElectsS1 },
  /** The only member elects itself, commits alone, and adds a server. */
  "sole-member": { set: { Founders: 1, ...noFaults } },
  /** A new leader inherits an uncommitted change, or must commit an entry of its own term before it starts one. */
  "second-leader": {
    set: { MaxElections: 2, ...noFaults },
    within: perServer(allOf(inTurn, grows("command s1", "command s2", "command blank"))),
  },
  /** A server recovers a joint or a new configuration from its log. */
  restart: { set: { ...joint, "restart.total": 1 }, within: perServer(grows("s1 s1", "s2 s2"), follower) },
  /** The second change waits for the first, and adds a server before it removes one. */
  "two-changes": {
    set: { Servers: 3, Founders: 3, MaxLog: 3, MaxChanges: 2, ...noFaults },
    within: perServer(grows("command s1,s2 s1,s2,s3", "command s2,s3"), follower, allOf(follower, neverVotes)),
  },
  /** A commit needs majorities of the old and the new members, which may be disjoint. */
  "joint-commit": {
    set: { ...joint, Servers: 3, ...noFaults },
    within: perServer(grows("s3 s3", "s2,s3 s2,s3"), follower),
  },
  /** An election needs both majorities, and a configuration that the next leader overwrites no longer applies. */
  "joint-election": {
    set: { ...joint, Servers: 3, Founders: 3, MaxLog: 1, MaxElections: 2, ...noFaults },
    within: perServer(
      allOf(inTurn, grows("s2", "s3")),
      allOf(inTurn, grows("s2", "s3", "command")),
      allOf(onlyStores, skipsTerm(1)),
    ),
  },
  /** The quorum shrinks from three to two when the fourth member is removed. */
  "four-servers": {
    set: { Servers: 4, Founders: 4, ...noFaults },
    within: perServer(grows("command s1,s2,s3"), follower, follower, allOf(onlyVotes, skipsTerm(1))),
  },
};
