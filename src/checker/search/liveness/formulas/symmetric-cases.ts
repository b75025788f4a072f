/**
 * Groups the cases of a formula that are equivalent under symmetry. If a fair behaviour satisfies one case, its
 * permuted image satisfies the permuted case, so only one case per class needs to be searched. The first is chosen, so
 * the result is the same as without this reduction.
 */
import { caseKey, type Disjunct } from "./cases.ts";
import { conjunction, disjunction, type Literal, literal, type NormalFormula, release, until } from "./formula.ts";

/** The permutations of atoms, events and fairness conditions that swapping two members induces. */
export interface MemberSwap {
  readonly atoms: readonly number[];
  readonly events: readonly number[];
  readonly fairness: readonly number[];
}

export interface Representative {
  readonly example: Disjunct;
  /** For each case in the class, the permutation of the fairness conditions (undefined for the identity). */
  readonly images: readonly (readonly number[] | undefined)[];
}

/** Returns the first case of each symmetry class, in the original order. */
export function representatives(
  cases: readonly Disjunct[],
  exchanges: readonly MemberSwap[],
): readonly Representative[] {
  const waiting = new Map(cases.map((item) => [caseKey(item), item]));
  const found: Representative[] = [];
  for (const example of cases) {
    if (!waiting.delete(caseKey(example))) continue;
    const images: (readonly number[] | undefined)[] = [undefined];
    const reached: { readonly item: Disjunct; readonly fairness: readonly number[] | undefined }[] = [
      { item: example, fairness: undefined },
    ];
    for (const { item, fairness } of reached) {
      for (const exchange of exchanges) {
        const image = exchanged(item, exchange);
        if (!waiting.delete(caseKey(image))) continue;
        const after = fairness?.map((at) => exchange.fairness[at] as number) ?? exchange.fairness;
        images.push(after);
        reached.push({ item: image, fairness: after });
      }
    }
    found.push({ example, images });
  }
  return found;
}

function exchanged({ rest, recurring, pairs }: Disjunct, exchange: MemberSwap): Disjunct {
  const image = (formula: NormalFormula) => renamed(formula, exchange);
  return {
    rest: image(rest),
    recurring: recurring.map(image),
    pairs: pairs.map(({ again, lasting }) => ({ again: image(again), lasting: image(lasting) })),
  };
}

function renamed(formula: NormalFormula, exchange: MemberSwap): NormalFormula {
  switch (formula.kind) {
    case "true":
    case "false":
      return formula;
    case "literal":
      return renamedLiteral(formula, exchange);
    case "and":
      return conjunction(formula.operands.map((operand) => renamed(operand, exchange)));
    case "or":
      return disjunction(formula.operands.map((operand) => renamed(operand, exchange)));
    case "until":
      return until(renamed(formula.left, exchange), renamed(formula.right, exchange));
    case "release":
      return release(renamed(formula.left, exchange), renamed(formula.right, exchange));
  }
}

function renamedLiteral({ of, number, negated }: Literal, { atoms, events }: MemberSwap): NormalFormula {
  return literal(of, (of === "state" ? atoms : events)[number] as number, negated);
}
