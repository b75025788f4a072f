/** Mutants of the corrected (`twin`) configurations of models in `models/as-written`. */
import { mutants } from "./mutants.ts";

mutants("models/as-written/two-phase-commit-majority.spec", [
  {
    what: "refusals count as yes votes",
    edits: [["on Refuse { answered := True }", "on Refuse { preparedCount += 1; answered := True }"]],
    breaks: "Agreement",
    config: "twin",
  },
  {
    what: "the coordinator commits regardless of the votes",
    edits: [
      ["if enough { callCommit(); goto commit }", "callCommit()\n      goto commit"],
      ["      callAbort()  // strong_put, line 149: it returned false\n      goto abort\n", ""],
    ],
    breaks: "Agreement",
    config: "twin",
  },
  {
    what: "the abort phase sends Commit",
    edits: [
      [
        "procedure callAbort() { send Abort to Replica[node] }",
        "procedure callAbort() { send Commit to Replica[node] }",
      ],
    ],
    breaks: "Agreement",
    config: "twin",
  },
  {
    what: "a replica that aborts votes yes",
    edits: [["on Prepare { vote := Aborted; reply Refuse }", "on Prepare { vote := Aborted; reply Yes }"]],
    breaks: "Agreement",
    config: "twin",
  },
  {
    what: "a replica votes yes without preparing",
    edits: [["on Prepare { vote := Prepared; reply Yes }", "on Prepare { reply Yes }"]],
    breaks: "Consent",
    config: "twin",
  },
]);

mutants("models/as-written/paxos-propose-value.spec", [
  {
    what: "acceptors promise any number",
    edits: [["reached where number > a.promised", "reached where number > 0"]],
    breaks: "Agreement",
    config: "twin",
  },
  {
    what: "acceptors ignore their promises",
    edits: [["reached where number ≥ a.promised", "reached where number > 0"]],
    breaks: "Agreement",
    config: "twin",
  },
  {
    what: "a proposer continues with one promise",
    edits: [["if ¬isQuorum(promising) {", "if promising = {} {"]],
    breaks: "Agreement",
    config: "twin",
  },
  {
    what: "learners are sent a value that only one acceptor accepted",
    edits: [["if ¬isQuorum(accepting) {", "if accepting = {} {"]],
    breaks: "Agreement",
    config: "twin",
  },
  {
    what: "acceptors do not record their promises",
    edits: [["      for a in promising { a.promised := number }  // Acceptor::prepare, line 818\n", ""]],
    breaks: "Agreement",
    config: "twin",
  },
]);
