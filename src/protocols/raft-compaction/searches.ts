/**
 * The named lock-step searches of Raft with snapshots. Each adjusts `small`: three servers, one election, one entry and
 * message loss.
 */
import type { Protocol } from "lockstep";
import {
  allOf,
  anything,
  type Constraint,
  hasLog,
  inTurn,
  isFollower,
  neverVotes,
  noFaults,
  onlyStores,
  perServer,
  s2ElectsS1,
  skipsTerm,
} from "../raft/scenarios.ts";

/** A leader that never learns what s3 has, and so sends it the same entries or snapshots again. */
const ignoresS3: Constraint = ({ matchIndex }) => matchIndex.s3 === 0;

export const searches: Protocol["searches"] = {
  small: { within: s2ElectsS1 },
  /** A server with a snapshot votes, is elected, and takes a second snapshot that spans two terms. */
  "two-terms": { set: { Servers: 2, MaxLog: 2, MaxElections: 2, ...noFaults }, within: perServer(inTurn) },
  /** A server crashes while it takes or installs a snapshot, and recovers from it with or without a log. */
  restart: {
    set: { MaxLog: 2, "restart.total": 1 },
    within: perServer(anything, allOf(onlyStores, hasLog("1")), neverVotes),
  },
  /** The follower already has the snapshot's entries and more, in its log, its state machine or its own snapshot. */
  "follower-ahead": {
    set: { MaxLog: 3 },
    within: perServer(ignoresS3, allOf(onlyStores, hasLog("1", "1 1")), neverVotes),
  },
  /** A snapshot overtakes an older one, and responses arrive late. */
  reordering: {
    set: { MaxLog: 2, InFlight: 2, ...noFaults },
    within: perServer(anything, onlyStores, allOf(neverVotes, hasLog())),
  },
  /** A snapshot or its acknowledgement arrives in a later term, also at a candidate. */
  "stale-snapshot": {
    set: { MaxElections: 2, ...noFaults },
    within: perServer(anything, onlyStores, (s3) => s3.currentTerm === 2 || neverVotes(s3)),
  },
  /** The second leader's entries or snapshot replace a conflicting log, which may itself follow a snapshot. */
  conflicts: {
    set: { MaxLog: 2, MaxElections: 2, ...noFaults },
    within: perServer((s1) => inTurn(s1) && s1.votedFor !== "s2", inTurn, allOf(onlyStores, skipsTerm(1))),
  },
  /** Half of the servers are not a majority, and the fourth catches up from a snapshot. */
  "four-servers": { set: { Servers: 4, ...noFaults }, within: perServer(anything, onlyStores, onlyStores, isFollower) },
  /** A follower gets a snapshot, and the entries after it in batches. */
  batches: {
    set: { MaxLog: 3, BatchSize: 1, ...noFaults },
    within: perServer(
      (s1) => (s1.snapshot?.lastIndex ?? 0) <= 1,
      allOf(onlyStores, hasLog("1")),
      allOf(neverVotes, isFollower),
    ),
  },
};
