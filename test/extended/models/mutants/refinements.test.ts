/**
 * The refinement checks are not vacuous: removing a guard or a quorum produces a step that the abstract model does not
 * allow. The unmodified models satisfy their refinements.
 */
import { describe, expect, it } from "vitest";
import { exploreFast } from "../../../e2e/models/compiled.ts";
import { explore } from "../../../e2e/models/model.ts";
import { type Mutant, mutants as mutantsOf } from "./mutants.ts";

const refinements = [
  ["models/two-phase-commit.spec", "TCommit", "default"],
  ["models/two-phase-commit.spec", "TCommit", "recovers"],
  ["models/paxos.spec", "Voting", "default"],
  ["models/voting.spec", "Consensus", "default"],
  ["models/raft.spec", "ReplicatedLog", "logs"],
] as const;

describe("the unmodified models", () => {
  it.each(refinements)("%s refines %s (%s)", async (path, name, config) => {
    const found = await exploreFast(path, { config }, [name]);
    expect(found.verdict).toBe("holds");
  });

  it.each([refinements[0], refinements[3]])("%s refines %s in the interpreter", async (path, name, config) => {
    const found = await explore(path, { config }, { only: [name] });
    expect(found.verdict).toBe("holds");
  });
});

/** Checks only the refinement, because the model's own properties might detect the mutant first. */
const mutants = (path: string, list: readonly Mutant[]): void =>
  mutantsOf(
    path,
    list.map((mutant) => ({ ...mutant, only: [mutant.breaks] })),
  );

mutants("models/two-phase-commit.spec", [
  {
    what: "the coordinator commits before all managers have voted",
    edits: [["decision = Open ∧ prepared = ResourceManager", "decision = Open ∧ prepared ≠ {}"]],
    breaks: "TCommit",
  },
  {
    what: "a manager that is prepared aborts on its own",
    edits: [["action chooseToAbort when vote = Working", "action chooseToAbort when vote ≠ Aborted"]],
    breaks: "TCommit",
  },
  {
    what: "a restarted manager loses its vote",
    edits: [["durable vote: Vote = Working", "volatile vote: Vote = Working"]],
    config: "recovers",
    breaks: "TCommit",
  },
]);

mutants("models/paxos.spec", [
  {
    what: "an acceptor ignores its promise (P1a)",
    edits: [["on Accept when msg.number ≥ promised", "on Accept"]],
    breaks: "Voting",
  },
  {
    what: "a proposer ignores previously accepted values (P2c)",
    edits: [["match highest { Some(proposal): proposal.value, None: wanted }", "wanted"]],
    breaks: "Voting",
  },
  {
    what: "a proposer does not wait for a majority",
    edits: [["phase = Preparing ∧ isQuorum(promises)", "phase = Preparing"]],
    breaks: "Voting",
  },
]);

mutants("models/voting.spec", [
  {
    what: "an acceptor votes for a value that is not safe",
    edits: [["\n           ∧ (∃ Q ∈ quorums: showsSafeAt(Q, b, v))", ""]],
    breaks: "Consensus",
  },
  {
    what: "one ballot may have two values",
    edits: [["\n           ∧ (∀ a ∈ Acceptor, w ∈ Value: a.votedFor(b, w) → w = v)", ""]],
    breaks: "Consensus",
  },
  {
    what: "skipped ballots are assumed to have no votes",
    edits: [["c < d ∧ d < b → a.silentAt(d)", "c < d ∧ d < b → True"]],
    breaks: "Consensus",
  },
]);

mutants("models/raft.spec", [
  {
    what: "§5.3: entries are applied before they are committed",
    edits: [["action apply when commitIndex > lastApplied", "action apply when lastLogIndex > lastApplied"]],
    settings: "restart.total = 0",
    breaks: "ReplicatedLog",
  },
  {
    what: "§5.2: a server votes for several candidates in one term",
    edits: [
      ["msg.term = currentTerm ∧ votedFor ∈ {None, Some(candidate)} ∧ upToDate", "msg.term = currentTerm ∧ upToDate"],
    ],
    settings: "restart.total = 0, Values = 2, MaxTerm = 1",
    breaks: "ReplicatedLog",
  },
]);
