/** Words that this language once had, and what says the same now. Enters: a word where it stood. Leaves: a hint. */

interface Former {
  /** What is expected at the places where the word was allowed. */
  readonly place: RegExp;
  readonly hint: string;
}

const formerWords: Readonly<Record<string, Former>> = {
  liveness: {
    place: /^a declaration$/,
    hint: "leave it out: the formula of an `axiom` shows that it is about behaviours",
  },
  assuming: {
    place: /^a declaration$/,
    hint: "put the condition into the mapping: where it is false, let a symbol be what the axioms say nothing about",
  },
  family: {
    place: /^a declaration$/,
    hint: "a check goes through the values: `check NAME for p in S { } expect holds`",
  },
  theorem: {
    place: /^a declaration$/,
    hint: "that no system has both A and B is `check NAME for p in S { } expect violates A or B`; of one model, write `invariant` or `property`",
  },
  under: {
    place: /^a declaration$|`\)`/,
    hint: "settings stand in a check: `check NAME { partition.total = 1 } expect …`",
  },
  at: { place: /^a declaration$/, hint: "leave out `at most`: a history needs no limit, and `bound` limits an action" },
  bounded: { place: /`holds`/, hint: "write `holds`: the verdict says what the bounds have cut" },
  // Read as a name that is assigned: what is noticed is the one behind it.
  var: {
    place: /`:=`/,
    hint: "`let` names a value; what changes on the way is a `count(…)`, a `sum(…)`, a comprehension or a field",
  },
  error: { place: /`drop`/, hint: "leave out `overflow error`: it is the default" },
};

/** What to write for `word`, if it was a word of the language where `expected` is wanted now. */
export function formerHint(word: string, expected: string): string | undefined {
  const former = Object.hasOwn(formerWords, word) ? formerWords[word] : undefined;
  return former?.place.test(expected) ? former.hint : undefined;
}
