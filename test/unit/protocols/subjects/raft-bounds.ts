/**
 * Constraints for Raft searches with three servers, which would otherwise take minutes. Each server is limited to its
 * role in one scenario.
 */
import { lastIndexOf } from "../../../../src/protocols/raft/log.ts";
import { type Constraint, inTurn, perServer } from "../../../../src/protocols/raft/scenarios.ts";
import type { Entry } from "../../../../src/protocols/raft/types.ts";

const missesTheFirstTerm: Constraint = (state) =>
  inTurn(state) && state.log.length <= 1 && state.log.every(({ term, value }) => term > 1 && value);

/** Keeps one representative membership change, and commands in place of no-op entries. */
const isTypical = ({ value, configuration }: Entry) => value || `${configuration?.at(-1)}` === "s3";

/** The scenario in which s1's entry reaches no other server. Then s3 elects s2, whose command overwrites that entry. */
export const overwritten = (maxCommitted: number) =>
  perServer(
    (s1) => s1.votedFor !== "s2" && inTurn(s1) && s1.log.every(isTypical),
    (s2) => missesTheFirstTerm(s2) && s2.commitIndex <= maxCommitted && lastIndexOf(s2) <= 1,
    (s3) => missesTheFirstTerm(s3) && s3.currentTerm !== 1 && s3.commitIndex === 0,
  );
