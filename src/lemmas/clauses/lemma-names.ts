/** Names a lemma after what it says: `w.busy → ¬free` is `NotFreeIfBusy`. */
import type { ClauseText } from "./clause-text.ts";
import type { Relation } from "./relation.ts";

const capitalized = (word: string): string =>
  word.replace(/(?:^|[_.]+)(.?)/g, (_, first: string) => first.toUpperCase());

export const nameOfLaw = ({ subject, isEquality }: NonNullable<Relation["law"]>): string =>
  `${capitalized(subject)}${isEquality ? "AccountedFor" : "Bounded"}`;

/** Names for the clause, from the shortest to the most exact. */
export function namesOfClause({ prefix, premises, conclusions }: ClauseText): readonly string[] {
  const bound = new Set(prefix.replace(/∈ [^,:]*/g, "").match(/\w+/g));
  const phrasesOf = (texts: readonly string[]) => [
    ...new Set(texts.flatMap((text) => phraseOf(text, bound, premises.includes(text)) || [])),
  ];
  // A premise that only gives a field's value a name, or says that an item exists, says least.
  const rankOf = (text: string) =>
    /^\w ≤ len\(| ≠ \[\]$/.test(text) ? 2 : Number(bound.has(/ = (?:Some\()?(\w+)\)?$/.exec(text)?.[1] ?? ""));
  const given = phrasesOf(premises.toSorted((a, b) => rankOf(a) - rankOf(b)));
  // The guards of a conclusion come before what it says.
  const said = phrasesOf(conclusions.map((text) => text.replace(/^[^{∃]* ∧ /, "")));
  const relation = conclusions[0]!.includes("=") ? "Unique" : conclusions[0]!.includes("≠") ? "Distinct" : "Ordered";
  return [1, 2].map((count) => {
    const [premise, conclusion] = [given.slice(0, count).join("And"), said.slice(0, count).join("Or")];
    if (premise && conclusion.endsWith(premise)) return conclusion === premise ? `Consistent${premise}` : conclusion;
    // A conclusion about a variable of the premise has that premise as its subject: `VoteAtMostTerm`.
    if (/^(Matches|DiffersFrom|Below|AtMost|Above|AtLeast)\p{Lu}/u.test(conclusion)) return premise + conclusion;
    return conclusion
      ? `${conclusion}${premise && `If${premise}`.replace(/^If(?=At\p{Lu})/u, "")}`
      : `${relation}${premise}`;
  });
}

/** From the left, and from the right. */
const orders: Readonly<Record<string, readonly [string, string]>> = {
  "<": ["Below", "Above"],
  "≤": ["AtMost", "AtLeast"],
  ">": ["Above", "Below"],
  "≥": ["AtLeast", "AtMost"],
};

/** Empty for a comparison of bound variables. */
function phraseOf(formula: string, bound: ReadonlySet<string>, isPremise: boolean): string {
  const noun = (term: string) => nounOf(term, bound);
  const not = formula.startsWith("¬") !== /[≠∉]/.test(formula) ? "Not" : "";
  const text = formula.replace(/^¬?\(?([∃∀] [^:]*: )?/, "");
  const [, test, message] = /\b(sent|inFlight|copies)\((?:\w+\.)*(\w+)/.exec(text) ?? [];
  if (text.startsWith("isQuorum")) return `${message ?? noun(text.replace(/^.* where |^isQuorum/, ""))}Quorum`;
  if (/^¬?\(∀/.test(formula)) return `${message ?? noun(formula.split(":")[0]!)}Bounded`;
  if (message) return `${test === "copies" ? "Single" : not && "No"}${message}`;
  const [, left = text, operator, right = ""] = /^(.*?) ([=≠<≤>≥∈∉]|at|is) (.*)$/.exec(text) ?? [];
  const [a, b] = [noun(left), noun(right)];
  if (!operator) return `${not}${a}`;
  if (/[∈∉a-z]/.test(operator)) return `${not}${operator === "is" ? "" : operator === "at" ? "At" : "In"}${b}`;
  if (!a && right === "0" && not) return "NonZero";
  if (/^(None|\{\}|\[\]|0)\)?$/.test(right) && "=≠≤>".includes(operator))
    return `${(operator === ">") !== !!not ? "Has" : "No"}${noun(left.replace(/^len\(/, ""))}`;
  if (right.includes("[..")) return `${a}Is${not}Prefix`;
  if (!a && !b) return "";
  const isOrder = operator in orders;
  if (a === b) return isOrder ? `${a}Ordered` : `${not ? "Different" : "Same"}${a}`;
  if (/^-?\d+$/.test(right)) return `${a}${isOrder ? "Bounded" : `Is${not}${right.replace("-", "Minus")}`}`;
  if (!isOrder && /^\p{Lu}\w*$/u.test(right)) return `${isPremise || /[.[]/.test(left) ? "" : `${a}Is`}${not}${b}`;
  if (a && b) return `${a}${isOrder ? not + orders[operator]![0] : `Is${not}`}${b}`;
  if (isPremise) return a + b;
  return `${isOrder ? not + orders[operator]![a ? 1 : 0] : not ? "DiffersFrom" : "Matches"}${a}${b}`;
}

/** The last field that a term mentions: `Term` for `p.log[i].term`, and `LogLength` for `len(p.log)`. */
function nounOf(term: string, bound: ReadonlySet<string>): string {
  const named = term.replace(/(\w+): (True|False)\b/g, (_, field, value) =>
    value === "True" ? field : `not${capitalized(field)}`,
  );
  const words = named.replace(/\[[^\]]*\]|(?<!\b\w)\.value\b|\bSome\b/g, "").match(/[\p{L}_][\p{L}\w]*/gu) ?? [];
  const word = words.findLast(
    (one) => !bound.has(one) && (one.length > 1 || one === words[0] || term.includes(`.${one}`)),
  );
  const suffix = { len: "Length", head: "Head", last: "End" }[/^(len|head|last)\(/.exec(term)?.[1] ?? ""] ?? "";
  return word ? capitalized(word) + suffix : "";
}
