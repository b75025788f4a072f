/** Searches for the lemmas that make a model's claims inductive. Nothing here is trusted: the result is only text. */

export { findLemmas } from "./search/index.ts";
