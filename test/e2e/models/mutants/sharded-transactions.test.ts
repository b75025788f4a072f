/** Optimistic transactions over several stores, without one rule each. */
import { mutants } from "./mutants.ts";

const rows = [
  ["versions are not compared", "msg.copies[p] = Some(versionOf(p))", "True", "SerialEquivalence"],
  ["active writers are overlooked", "other.writes ∩ reads = {} ∧ ", "", "SerialEquivalence"],
  ["active readers are overlooked", " ∧ other.reads ∩ msg.writes = {}", "", "SerialEquivalence"],
  ["a vote against counts", "from store when msg.valid", "from store", "AllOrNothing"],
  ["a commit is presumed", "commit: committed[store] = msg.attempt", "commit: True", "AllOrNothing"],
  ["an abort is presumed despite the record", "committed[store] = msg.attempt", "False", "AllOrNothing"],
  ["a decision is taken for any attempt", " ∧ msg.attempt = validated[coordinator]", "", "AllOrNothing", "again"],
  ["a store forgets who is active", "durable active", "volatile active", "AllOrNothing", "again"],
  ["an attempt displaces the one before it", "active[coordinator] = None\n", "True\n", "AllOrNothing", "oneStore"],
] as const;

mutants(
  "models/sharded-transactions.spec",
  rows.map(([what, before, after, breaks, config]) => ({ what, edits: [[before, after]], breaks, config })),
);
