/**
 * Searches for the lemmas that make a model's claims inductive. Nothing here is trusted: the result is only text.
 *
 * The prover's driver turns that text into a variant, refuses anything that could remove a run or narrow the sizes, and
 * proves it like a handwritten one. The search has no evaluator or encoder of its own: the engine evaluates its
 * candidates on sampled states, and the prover's encoder puts them in queries. Its budget counts work, so a seed gives
 * the same lemmas on every machine with the same solver.
 *
 * The samples decide the result, since a false clause that none refutes needs ever more clauses to be inductive. Fields
 * that only grow give names for the past, after Basilisk (OSDI 2025).
 */

export { findLemmas } from "./search/index.ts";
