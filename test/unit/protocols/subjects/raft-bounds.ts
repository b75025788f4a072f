/** Bounds for searches with three servers, which would take minutes without: each server has its part in one story. */
import type { Protocol } from "lockstep";
import { lastIndexOf } from "../../../../src/protocols/raft/log.ts";
import type { Entry, ServerState } from "../../../../src/protocols/raft/types.ts";

type Part = (state: ServerState) => boolean;

/** Of s1, s2 and s3. */
export const parts =
  (...all: readonly Part[]): Protocol["within"] =>
  (states) =>
    [...states].every(([name, state]) => all[Number(name.slice(1)) - 1]!(state)) || "edge";

/** s1 stands in the first term, s2 in the second, s3 in the third. */
export const inTurn: Part = ({ votedFor, currentTerm }) => !votedFor || votedFor === `s${currentTerm}`;

const missesTheFirstTerm: Part = (state) =>
  inTurn(state) && state.log.length <= 1 && state.log.every(({ term, value }) => term > 1 && value);

/** One change stands for all, and a command for a blank entry. */
const isTypical = ({ value, configuration }: Entry) => value || `${configuration?.at(-1)}` === "s3";

/** What s1 appends reaches nobody. Then s3 elects s2, whose command takes its place. */
export const overwritten = (maxCommitted: number) =>
  parts(
    (s1) => s1.votedFor !== "s2" && inTurn(s1) && s1.log.every(isTypical),
    (s2) => missesTheFirstTerm(s2) && s2.commitIndex <= maxCommitted && lastIndexOf(s2) <= 1,
    (s3) => missesTheFirstTerm(s3) && s3.currentTerm !== 1 && s3.commitIndex === 0,
  );
