/** The loop of the search, from the open claims to the text of their lemmas. */

export { findLemmas } from "./find-lemmas.ts";
