/** Removes from a guess the lemmas that were proved after the search had made it. */
import type { Guess } from "./lemma-search.ts";
import { lemmasIn, withoutLemmas } from "./lemma-text.ts";
import { formatDeclarations } from "./variant-text.ts";

/** `proved` has the declarations of the proved lemmas. Undefined if the lemma whose proof failed is among them. */
export function unprovedPartOf(guess: Guess, proved: string): Guess | undefined {
  const nameOfFormula = new Map(lemmasIn(formatDeclarations(proved)).map(({ name, formula }) => [formula, name]));
  const guessed = formatDeclarations(guess.declarations);
  const lemmas = lemmasIn(guessed);
  const known = lemmas.filter(({ formula }) => nameOfFormula.has(formula));
  if (known.length === 0) return guess;
  const provedNames = new Map(known.map(({ name, formula }) => [name, nameOfFormula.get(formula)!]));
  if (known.length === lemmas.length || provedNames.has(guess.claim)) return undefined;
  const remaining = withoutLemmas(guessed, (name) => provedNames.has(name));
  const declarations = remaining.replace(/[\p{L}\p{N}_]+/gu, (word) => provedNames.get(word) ?? word);
  return { ...guess, declarations: formatDeclarations(declarations) };
}
