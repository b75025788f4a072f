/** Mutants of PBFT, each labelled with the section of the paper whose rule it breaks. */
import { mutants } from "./mutants.ts";

mutants("models/pbft.spec", [
  {
    what: "§4.2: a backup accepts two pre-prepares for one number",
    edits: [["        ∧ preprepared[msg.sequence] = None\n        ∧ signedByClient", "        ∧ signedByClient"]],
    breaks: "OnePreparedPerView",
    only: ["OnePreparedPerView"],
  },
  {
    what: "§4.2: a backup accepts requests that no client has signed",
    edits: [["\n        ∧ signedByClient(msg.request)", ""]],
    breaks: "Validity",
    only: ["Validity"],
  },
  {
    what: "§4.2: f prepares are enough",
    edits: [["request: x } from q) }) ≥ 2 * F\n", "request: x } from q) }) ≥ F\n"]],
    breaks: "OnePreparedPerView",
    only: ["OnePreparedPerView"],
  },
  {
    what: "§4.2: 2f commits are enough",
    edits: [["≥ 2 * F + 1\n\n/// Whether q's view-change", "≥ 2 * F\n\n/// Whether q's view-change"]],
    breaks: "CommittedForAllViews",
    only: ["CommittedForAllViews", "Agreement"],
  },
  {
    what: "§4.4: f + 1 view changes are enough",
    edits: [["len(voters) = 2 * F + 1", "len(voters) = F + 1"]],
    breaks: "CommittedForAllViews",
    only: ["CommittedForAllViews", "Agreement"],
  },
  {
    what: "§4.4: a view-change message omits the prepared certificates",
    edits: [
      [
        "broadcast ViewChange { view, stable, prepared }",
        "broadcast ViewChange { view, stable, prepared: { n: None for n in Sequence } }",
      ],
    ],
    breaks: "CommittedForAllViews",
    only: ["CommittedForAllViews", "Agreement"],
  },
  {
    what: "§4.4: certificates are accepted without their prepares",
    edits: [["\n  ∧ proven(v, n, certificate)", ""]],
    breaks: "Validity",
    only: ["CommittedForAllViews", "Agreement", "Validity"],
  },
  {
    what: "§4.4: a backup accepts a new view without verifying it",
    edits: [["¬active ∧ justified(view, stable, msg.ordered) {", "¬active {"]],
    breaks: "CommittedForAllViews",
    only: ["CommittedForAllViews", "Agreement"],
  },
  {
    what: "§4.1: the client accepts the first reply",
    edits: [["from q) }) ≥ F + 1\n", "from q) }) ≥ 1\n"]],
    breaks: "ClientIsRight",
    only: ["ClientIsRight"],
  },
  {
    what: "§4.4: the new primary never becomes active",
    edits: [["stable, order) {\n    active := True\n", "stable, order) {\n"]],
    breaks: "StableViewExecutes",
    only: ["StableViewExecutes"],
  },
  {
    what: "§4.1: a request that got two numbers is executed twice",
    edits: [["∃ i ∈ 1..executed-1:", "∃ i ∈ 1..0:"]],
    breaks: "ExecutedOnce",
    config: "gap",
    only: ["ExecutedOnce"],
  },
  {
    what: "§4.4: any certificate is used instead of the one from the latest view",
    edits: [["∃ u ∈ 0..w-1, y ∈ Ordered:", "∃ u ∈ View, y ∈ Ordered:"]],
    breaks: "CommittedForAllViews",
    config: "views",
  },
  {
    what: "§4.4: the null request replaces a prepared request",
    edits: [["(x = NullRequest ∧ nothingPrepared(voters, v, n) ∧ ∃ i", "(x = NullRequest ∧ ∃ i"]],
    breaks: "CommittedForAllViews",
    config: "gap",
    only: ["CommittedForAllViews", "Agreement"],
  },
]);
