/** Writes the lemmas that some goals need as declarations. Clauses with the same premises become one lemma. */
import { cached } from "../../base/support/index.ts";
import type { Lemmas } from "../../prover/index.ts";
import type { Statement } from "../bounded/index.ts";
import { type Clause, clauseText } from "../clauses/index.ts";
import type { Candidates } from "./candidates.ts";
import type { History } from "./histories.ts";

export interface Declarations extends Lemmas {
  /** The clauses of each lemma, by its name. */
  readonly clauses: ReadonlyMap<string, readonly Clause[]>;
}

/** `taken` has the names that the model declares. */
export function declarationsOf(
  goals: readonly Statement[],
  candidates: Candidates,
  histories: readonly History[],
  taken: ReadonlySet<string>,
): Declarations {
  const needed = candidates.neededBy(goals);
  // The simple lemmas, which the others use, come first.
  const clauses = needed.filter((one) => typeof one !== "string").reverse();
  const groups = new Map<string, { readonly clauses: Clause[]; readonly conclusions: string[] }>();
  for (const clause of clauses) {
    const { prefix, premises, conclusion } = clauseText(clause, taken);
    const head = `${prefix}${premises.length > 0 ? `${premises.join(" ∧ ")} → ` : ""}`;
    const group = cached(groups, premises.length > 0 ? head : `${head}\0${conclusion}`, () => ({ clauses: [], conclusions: [] }));
    group.clauses.push(clause);
    group.conclusions.push(conclusion);
  }
  const names = new Map<Statement, string>();
  const lemmas = new Map<string, readonly Clause[]>();
  let count = 0;
  for (const group of groups.values()) {
    do count++;
    while (taken.has(`Lemma${count}`));
    lemmas.set(`Lemma${count}`, group.clauses);
    for (const clause of group.clauses) names.set(clause, `Lemma${count}`);
  }
  const nameOf = (statement: Statement) => (typeof statement === "string" ? statement : names.get(statement)!);
  const usedBy = (statements: readonly Statement[]) => {
    const used = new Set(statements.flatMap((one) => candidates.supportOf(one)).map(nameOf));
    used.delete(nameOf(statements[0]!));
    return [...used].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  };
  const lines = [...groups].map(([head, { clauses, conclusions }]) => {
    const used = usedBy(clauses);
    const body = conclusions.length > 1 ? conclusions.join(" ∧ ") : withoutParentheses(conclusions[0]!);
    return `lemma ${nameOf(clauses[0]!)}${used.length > 0 ? ` using ${used.join(", ")}` : ""}: ${head.split("\0")[0]}${body}`;
  });
  const relations = new Set(clauses.flatMap(({ excluded }) => excluded.flatMap(({ atom }) => atom.relations)));
  const used = histories.filter((history) => history.relations.some((relation) => relations.has(relation)));
  const claims = needed.filter((one) => typeof one === "string" && !candidates.isSettled(one)) as string[];
  return {
    declarations: [...used.map(({ text }) => `${text}\n`), ...lines].join("\n"),
    uses: new Map(claims.map((claim) => [claim, usedBy([claim])])),
    clauses: lemmas,
  };
}

function withoutParentheses(text: string): string {
  let depth = 0;
  for (const letter of text.slice(0, -1)) {
    depth += letter === "(" ? 1 : letter === ")" ? -1 : 0;
    if (depth === 0) return text;
  }
  return text.slice(1, -1);
}
