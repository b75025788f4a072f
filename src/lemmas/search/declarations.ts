/** Writes the lemmas that some goals need as declarations. Clauses with the same premises become one lemma. */
import { cached } from "../../base/support/index.ts";
import { freeName, type Lemmas } from "../../prover/index.ts";
import type { Statement } from "../bounded/index.ts";
import { type Clause, clauseText, lawOf, nameOfLaw, namesOfClause } from "../clauses/index.ts";
import { dearestFirst, type Supports } from "./supports.ts";
import type { Workspace } from "./workspace.ts";

export interface Declarations extends Lemmas {
  /** The clauses of each lemma, by its name. */
  readonly clauses: ReadonlyMap<string, readonly Clause[]>;
}

interface Group {
  /** The quantifier and the premises. */
  readonly head: string;
  readonly clauses: Clause[];
  /** The disjuncts of each clause's conclusion. */
  readonly conclusions: (readonly string[])[];
}

/** The name of each lemma starts with `stem`. */
export function declarationsOf(
  goals: readonly Statement[],
  supports: Supports,
  { histories, names }: Workspace,
  stem = "",
): Declarations {
  const needed = supports.neededBy(goals);
  const clauses = dearestFirst(needed)
    .filter((one) => typeof one !== "string")
    .reverse();
  const groups = new Map<string | Clause, Group>();
  for (const clause of clauses) {
    const { prefix, premises, conclusions } = clauseText(clause, names);
    const head = premises.length > 0 ? `${prefix}${premises.join(" ∧ ")} → ` : prefix;
    const group = cached(groups, premises.length > 0 ? head : clause, () => ({ head, clauses: [], conclusions: [] }));
    group.clauses.push(clause);
    group.conclusions.push(conclusions);
  }
  const lemmas = new Map<string, Group>();
  const isTaken = (name: string) => names.isTaken(name) || lemmas.has(name);
  for (const group of groups.values()) {
    const law = lawOf(group.clauses[0]!);
    const own = law ? [nameOfLaw(law)] : namesOfClause(clauseText(group.clauses[0]!, names));
    const wanted = own.map((name) => stem + name);
    lemmas.set(wanted.find((name) => !isTaken(name)) ?? freeName(wanted[0]!, isTaken), group);
  }
  /** The names that these statements use, in the order of the text. */
  const usedBy = (statements: readonly Statement[]) => {
    const used = statements.flatMap((one) => supports.of(one)).filter((one) => !statements.includes(one));
    return [
      ...new Set(used.filter((one) => typeof one === "string")),
      ...[...lemmas].flatMap(([name, group]) => (group.clauses.some((clause) => used.includes(clause)) ? name : [])),
    ];
  };
  const lines = [...lemmas].map(([name, group]) => {
    const used = usedBy(group.clauses);
    return `lemma ${name}${used.length > 0 ? ` using ${used.join(", ")}` : ""}: ${group.head}${conclusionText(group)}`;
  });
  const relations = new Set(clauses.flatMap(({ excluded }) => excluded.flatMap(({ atom }) => atom.relations)));
  const blocks = histories.filter((history) => history.relations.some((relation) => relations.has(relation)));
  const claims = needed.filter((one) => typeof one === "string").filter((claim) => !supports.settled.has(claim));
  return {
    declarations: [...blocks.map(({ text }) => `${text}\n`), ...lines].join("\n"),
    uses: new Map(claims.map((claim) => [claim, usedBy([claim])])),
    clauses: new Map([...lemmas].map(([name, group]) => [name, group.clauses])),
  };
}

function conclusionText({ conclusions }: Group): string {
  if (conclusions.length > 1)
    return conclusions.map((parts) => (parts.length > 1 ? `(${parts.join(" ∨ ")})` : parts[0])).join(" ∧ ");
  const parts = conclusions[0]!;
  // A quantifier that is the whole conclusion needs no parentheses.
  return parts.length === 1 && /^\([∃∀]/.test(parts[0]!) ? parts[0]!.slice(1, -1) : parts.join(" ∨ ");
}
