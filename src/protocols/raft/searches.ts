/** Raft's named lock-step searches. Each adjusts `small`: two servers, two terms, one entry, a restart and loss. */
import type { Protocol } from "lockstep";
import {
  allOf,
  anything,
  appliesNothing,
  type Constraint,
  hasLog,
  inTurn,
  isFollower,
  noFaults,
  onlyStores,
  onlyVotes,
  perServer,
  s1Leads,
  skipsTerm,
} from "./scenarios.ts";

const threeTerms = { Servers: 3, MaxLog: 2, MaxTerm: 3, MaxElections: 3, ...noFaults };

/** Only s2 is a candidate in term 2, and only s1 in the other terms. */
const alternates: Constraint = ({ votedFor, currentTerm }) =>
  !votedFor || votedFor === (currentTerm === 2 ? "s2" : "s1");

/** The server reaches `term` only with this many entries. */
const entersWith =
  (term: number, entries: number): Constraint =>
  ({ currentTerm, log }) =>
    currentTerm < term || log.length >= entries;

const leadsWith = (...logs: readonly string[]) => allOf(inTurn, appliesNothing, hasLog(...logs));

export const searches: Protocol["searches"] = {
  small: {},
  /** Split votes, two leaders at once, and a log that the second leader truncates. */
  "three-servers": { set: { Servers: 3, ...noFaults } },
  /** A new leader backs up twice, and commits an entry of the previous term along with its own. */
  "two-entries": { set: { MaxLog: 2, "loss.total": 0 } },
  /** Several entries in one message, with different commands and repeated ones. */
  "three-entries": { set: { MaxLog: 3, Values: 2, MaxElections: 1, ...noFaults }, within: s1Leads },
  /** Requests and responses overtake each other and arrive twice. */
  reordering: { set: { MaxLog: 2, InFlight: 2, MaxElections: 1, ...noFaults } },
  /** A leader restarts, is elected again, and receives responses from its previous term. */
  "stale-messages": { set: { InFlight: 2, "loss.total": 0 }, within: s1Leads },
  /** Figure 8: the first leader returns, and its older entries overwrite those of the second. */
  "returning-leader": {
    set: threeTerms,
    within: perServer(
      allOf(alternates, appliesNothing, hasLog("1", "1 1", "2", "1 2")),
      allOf(alternates, appliesNothing, hasLog("1", "1 1", "2", "2 2", "1 2")),
      allOf(onlyVotes, skipsTerm(1)),
    ),
  },
  /** A candidate's log is shorter but newer than a voter's, and the consistency check fails on the term. */
  "third-leader": {
    set: threeTerms,
    within: perServer(
      leadsWith("1", "1 1", "2", "1 2"),
      leadsWith("1", "2", "1 2"),
      allOf(leadsWith("2", "1 2"), skipsTerm(1)),
    ),
  },
  /** Repeated rejections make a leader back up too far, so a message has a matching entry before a conflicting one. */
  backtracking: {
    set: { ...threeTerms, InFlight: 2 },
    within: perServer(
      allOf(leadsWith("1", "1 1"), skipsTerm(2), entersWith(3, 2)),
      allOf(leadsWith("1", "1 2"), entersWith(2, 1), skipsTerm(3)),
      allOf(leadsWith("1 2"), skipsTerm(1), entersWith(3, 2)),
    ),
  },
  /** A candidate that needs three votes receives one twice, or from its previous election. */
  "repeated-votes": {
    set: { Servers: 4, InFlight: 2, ...noFaults },
    within: perServer(({ role }) => role !== "Leader", isFollower),
  },
  /** Half of the servers are not a majority, and the followers' logs have different lengths. */
  "four-servers": {
    set: { Servers: 4, MaxLog: 2, MaxElections: 1, ...noFaults },
    within: perServer(anything, onlyStores),
  },
  /** Three of five are a majority. */
  "five-servers": { set: { Servers: 5, MaxElections: 1, ...noFaults }, within: perServer(anything, onlyStores) },
  /** A leader with five entries backs up by one entry twice and then by two, and sends its log in three batches. */
  batches: {
    set: { MaxLog: 5, BatchSize: 2, SingleSteps: 1, "loss.total": 0 },
    within: perServer(
      allOf(appliesNothing, entersWith(2, 5)),
      allOf(onlyStores, ({ currentTerm, log }) => currentTerm === 2 || log.length === 0),
    ),
  },
};
