/** Mutants of sharded optimistic transactions, each without one rule. */
import { mutants } from "./mutants.ts";

const rows = [
  ["versions are not compared", "msg.copies[p] = Some(versionOf(p))", "True", "SerialEquivalence"],
  ["active writers are overlooked", "other.writes ∩ reads = {} ∧ ", "", "SerialEquivalence"],
  ["active readers are overlooked", " ∧ other.reads ∩ msg.writes = {}", "", "SerialEquivalence"],
  ["a no vote counts as yes", "from store when msg.valid", "from store", "AllOrNothing"],
  ["a commit is presumed", "commit: committed[store] = msg.attempt", "commit: True", "AllOrNothing"],
  ["an abort is presumed despite the record", "committed[store] = msg.attempt", "False", "AllOrNothing"],
  ["a decision applies to any attempt", " ∧ msg.attempt = validated[coordinator]", "", "AllOrNothing", "again"],
  ["a store loses its active transactions in a restart", "durable active", "volatile active", "AllOrNothing", "again"],
  [
    "a new attempt replaces the previous one while it is active",
    "active[coordinator] = None\n",
    "True\n",
    "AllOrNothing",
    "oneStore",
  ],
] as const;

mutants(
  "models/sharded-transactions.spec",
  rows.map(([what, before, after, breaks, config]) => ({ what, edits: [[before, after]], breaks, config })),
);
