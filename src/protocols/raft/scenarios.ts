/** Building blocks for the `within` of searches that would take minutes if every server could play every role. */
import type { Protocol } from "lockstep";
import type { ServerMe, ServerState } from "./types.ts";

export type Constraint = (state: ServerState) => boolean;

/**
 * Limits s1, s2, … to one constraint each. The last one also applies to all further servers. A step that violates a
 * constraint is still compared with the model, but the search does not continue from there.
 */
export const perServer =
  (...all: readonly Constraint[]): Protocol["within"] =>
  (states) =>
    [...states].every(([name, state]) => (all[Number(name.slice(1)) - 1] ?? all.at(-1)!)(state)) || "edge";

/** Only s1 is a candidate in term 1, only s2 in term 2, and only s3 in term 3. */
export const inTurn: Constraint = ({ votedFor, currentTerm }) => !votedFor || votedFor === `s${currentTerm}`;

export const anything: Constraint = () => true;

export const isFollower: Constraint = ({ role }) => role === "Follower";

/** A follower that stores entries, but never learns that they are committed. */
export const onlyStores: Constraint = (state) => isFollower(state) && state.commitIndex === 0;

/** A follower that never stores an entry. */
export const onlyVotes: Constraint = (state) => onlyStores(state) && state.log.length === 0;

/** The log is empty or one of `logs`, each written as the terms of its entries. */
export const hasLog =
  (...logs: readonly string[]): Constraint =>
  ({ log }) =>
    log.length === 0 || logs.includes(log.map(({ term }) => term).join(" "));

export const neverVotes: Constraint = ({ votedFor }) => !votedFor;

export const appliesNothing: Constraint = ({ lastApplied }) => lastApplied === 0;

/** The server takes no part in this term. */
export const skipsTerm =
  (term: number): Constraint =>
  ({ currentTerm }) =>
    currentTerm !== term;

export const allOf =
  (...all: readonly Constraint[]): Constraint =>
  (state) =>
    all.every((constraint) => constraint(state));

/** Only s1 is a candidate. */
export const s1Leads = perServer(anything, isFollower);

/**
 * If there are at most three servers and one election, explore only the election of s1 in which s3 does not vote. The
 * other cases are nearly the same up to renaming.
 */
export const s2ElectsS1 = (
  states: ReadonlyMap<string, ServerState>,
  { MaxElections, Servers }: ServerMe["parameters"],
): boolean =>
  MaxElections > 1 ||
  Servers > 3 ||
  [...states].every(([name, { votedFor }]) => !votedFor || (votedFor === "s1" && name !== "s3"));

export const noFaults = { "restart.total": 0, "loss.total": 0 };
