/** Mutants of chain, primary–backup and multi-primary replication, each without one rule. */
import { brokenRules } from "./mutants.ts";

brokenRules("chain-replication", [
  ["the head answers queries", "query when isTail", "query when isHead", "Linearizable"],
  ["any server accepts updates", "when isHead ∧ update", "when phase = Serving ∧ update", "UpdatePropagation"],
  [
    "the head replies",
    "    append update to hist",
    "    respond ops by Writer(update)\n    append update to hist",
    "Linearizable",
  ],
  [
    "an update overtakes another",
    "msg.number = len(hist) + 1",
    "msg.number > len(hist)",
    "UpdatePropagation",
    "twoUpdates",
  ],
  [
    "an update from an earlier epoch is accepted",
    "msg.epoch = epoch ∧ msg.number = ",
    "msg.number = ",
    "UpdatePropagation",
  ],
  [
    "the Sent list is not kept",
    "to chain[place + 1] }",
    "to chain[place + 1] }\n acked := len(hist)",
    "InprocessRequests",
  ],
  ["a failed head is not removed", "∧ server ∈ chain ∧", "∧ server ∈ tail(chain) ∧", "does not reach Reordered"],
  [
    "a new tail does not reply to the updates in Sent",
    "passOn(acked + 1)",
    "if ¬isTail { passOn(acked + 1) }",
    "Settles",
  ],
  [
    "a new successor does not receive the updates in Sent",
    "passOn(acked + 1)",
    "if isTail { passOn(acked + 1) }",
    "Settles",
  ],
  ["a new predecessor gets no acknowledgement", "acknowledge(acked)", "", "Settles"],
  ["a new tail serves before it has copied the history", "then Copying else", "then Serving else", "SameEverywhere"],
  [
    "the last server with a complete history is removed",
    "complete ≠ {server}",
    "len(chain) > 1",
    "SomebodyIsComplete",
    "newServers",
  ],
  ["two servers join at once", " ∧ (server ∈ chain ∨ ¬extending)", "", "InprocessRequests", "newServers"],
  [
    "a copy from an earlier epoch is accepted",
    "Copying ∧ msg.epoch = epoch",
    "Copying",
    "InprocessRequests",
    "newServers",
  ],
  [
    "a server accepts a configuration sent before its restart",
    "msg.incarnation = incarnation ∧ ",
    "",
    "SameEverywhere",
    "twoFailures",
  ],
  ["the history is not durable", "durable hist", "volatile hist", "UpdatePropagation"],
]);

brokenRules("primary-backup", [
  [
    "one backup is enough",
    "{ acked[r] for r in awaited }",
    "{ max({ acked[q] for q in awaited }) for r in awaited }",
    "CommitInvariant",
    "three",
  ],
  [
    "a backup prepares out of order",
    "msg.serial = len(prepared) + 1",
    "msg.serial > len(prepared)",
    "CommitInvariant",
    "rivals",
  ],
  ["every proposal is installed", "= config.version + 1", "≥ config.version", "CommitInvariant"],
  [
    "a backup accepts requests from a deposed primary",
    "on Prepare when msg.version = version ∧",
    "on Prepare when",
    "CatchesUp",
  ],
  [
    "an old version's acknowledgement counts",
    "msg.version = version ∧ msg.serial ≥",
    "isPrimary ∧ msg.serial ≥",
    "AckedInThisVersion",
  ],
  ["a candidate takes over", " ∧ self ∈ config.backups", "", "CommitInvariant"],
  ["a candidate need not catch up", " ∧ msg.serial ≥ committed", "", "CommitInvariant"],
  ["a proposed backup does not count yet", "else proposal.value.backups", "else config.backups", "CommitInvariant"],
  [
    "a suspected backup is no longer awaited",
    "config.backups ∪ (if proposal = None then {}",
    "(if proposal = None then config.backups",
    "CommitInvariant",
  ],
  ["a proposal is forgotten", "durable proposal", "volatile proposal", "CommitInvariant", "candidate"],
  [
    "a new version drops uncommitted requests",
    "reconciled := isPrimary",
    "reconciled := isPrimary; prepared := prepared[1..committed]",
    "CommitInvariant",
  ],
  ["lists are not reconciled", "reconciled := isPrimary", "reconciled := True", "CatchesUp"],
  ["a commit counts before reconciliation", " ∧ reconciled {", " {", "CommitInvariant", "rivals"],
]);

brokenRules("multi-primary", [
  [
    "one primary's clock is enough to make a write stable",
    "∀ p ∈ Primary: w.time ≤",
    "∃ p ∈ Primary: w.time ≤",
    "StableIsFinal",
  ],
  ["a primary does not advance its clock", "vector[self] := max({ vector[p] for p in Primary })", "", "Stabilizes"],
  [
    "writes are ordered by their origin first",
    "v.time < w.time ∨ (v.time = w.time ∧ v.origin < w.origin)",
    "v.origin < w.origin ∨ (v.origin = w.origin ∧ v.time < w.time)",
    "StableIsFinal",
  ],
  [
    "a primary forwards only its own writes",
    "w in log where w.time >",
    "w in own where w.time >",
    "PrefixProperty",
    "three",
  ],
  [
    "an advanced clock is not treated as new information",
    "∃ p ∈ Primary: vector[p] > msg.vector[p]",
    "∃ w ∈ log: w.time > msg.vector[w.origin]",
    "Stabilizes",
  ],
  ["a version vector can decrease", "max(vector[p], msg.vector[p])", "msg.vector[p]", "PrefixProperty"],
  ["the log is not durable", "durable log", "volatile log", "PrefixProperty"],
]);
