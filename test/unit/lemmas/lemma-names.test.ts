/** The names of found lemmas. */
import { expect, it } from "vitest";
import { namesOfClause } from "../../../src/lemmas/clauses/index.ts";

it.each([
  ["p.busy", "¬free", "NotFreeIfBusy"],
  ["p at write", "p.open_file ≠ None", "HasOpenFileAtWrite"],
  ["p.role = Leader ∧ q.role = Leader", "p = q", "UniqueLeader"],
  ["sent(Vote { term: t } from p)", "t ≤ p.term", "VoteAtMostTerm"],
  ["inFlight(Grant to p)", "copies(Grant) ≤ 1", "SingleGrant"],
  ["sent(Vote { term: t })", "t ≠ 0", "NonZeroIfVote"],
  ["p.ready", "p.value ≠ None", "HasValueIfReady"],
  ["p.role = Leader", "isQuorum(p.votes)", "VotesQuorumIfLeader"],
  ["p.role = Leader", "q.log = p.log[..len(q.log)]", "LogIsPrefixIfLeader"],
  ["p.ready", "p.offset = -1", "OffsetIsMinus1IfReady"],
  ["bus = Some({ by: p, write: True })", "p.dirty", "DirtyIfBusIsWrite"],
  ["bus = Some({ by: p, write: False })", "p.clean", "CleanIfBusIsNotWrite"],
])("%s → %s is %s", (premises, conclusion, name) => {
  const clause = { prefix: "∀ p, q ∈ Node, t ∈ Term: ", premises: premises.split(" ∧ "), conclusions: [conclusion] };
  expect(namesOfClause(clause)[0]).toBe(name);
});
