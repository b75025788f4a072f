/**
 * The relations of one instance as a table of Boolean cells, and the meaning of each formula in terms of those cells.
 * Each relation has one cell for each tuple, and its last argument changes fastest:
 *
 *     | p ∈ q.votes: (1,1) (1,2) (2,1) (2,2) | p.term = t: (1,0) (1,1) (1,2) (2,0) (2,1) (2,2) | …
 */
import { cached } from "../../base/support/index.ts";
import { cardinality, type Model } from "../../language/ir/index.ts";
import type { Atom, Formula, Term, Variable } from "./formulas.ts";
import { combinations } from "./patterns.ts";
import type { Relation } from "./relation.ts";
import { itemTypeOf, type Sort } from "./sorts.ts";

/** A formula over cells. `2 * cell` says that a cell is true, and `2 * cell + 1` that it is false. */
export type Ground = number | Threshold;

/** At least `need` of the parts are true. */
export interface Threshold {
  readonly need: number;
  readonly parts: readonly Ground[];
  /** The result of the last evaluation. The same state is evaluated for many templates. */
  lastState: Cells | undefined;
  lastValue: boolean;
}

/** The cells of one state, 32 to a word. */
export type Cells = Int32Array;

/** For each variable's slot, the position of its value among those of its sort. */
export type Environment = number[];

const threshold = (need: number, parts: readonly Ground[]): Threshold => ({
  need,
  parts,
  lastState: undefined,
  lastValue: false,
});
const always = threshold(0, []);
const never = threshold(1, []);

function atLeast(count: number, all: readonly Ground[]): Ground {
  const parts = all.filter((part) => part !== always && part !== never);
  const need = count - all.filter((part) => part === always).length;
  return need <= 0 ? always : need > parts.length ? never : parts.length === 1 ? parts[0]! : threshold(need, parts);
}

const allOf = (parts: readonly Ground[]): Ground => atLeast(parts.length, parts);
const negated = (ground: Ground): Ground =>
  typeof ground === "number" ? ground ^ 1 : atLeast(ground.parts.length - ground.need + 1, ground.parts.map(negated));

const isSet = (literal: number, cells: Cells): boolean =>
  (((cells[literal >> 6]! >>> (literal >> 1)) ^ literal) & 1) === 1;

export function isTrueIn(ground: Ground, cells: Cells): boolean {
  if (typeof ground === "number") return isSet(ground, cells);
  if (ground.lastState === cells) return ground.lastValue;
  const { parts } = ground;
  let { need } = ground;
  for (let at = 0; need > 0 && need <= parts.length - at; at++) {
    const part = parts[at]!;
    if (typeof part === "number" ? isSet(part, cells) : isTrueIn(part, cells)) need--;
  }
  ground.lastState = cells;
  ground.lastValue = need <= 0;
  return need <= 0;
}

const positions = (count: number): number[] => Array.from({ length: count }, (_, at) => at);

export class Table {
  /** The index of each relation's first cell. */
  readonly offsets = new Map<Relation, number>();
  readonly cellCount: number;
  readonly #model: Model;
  readonly #ranges: { readonly low: number; readonly size: number }[] = [];
  /** By shape, and then by `tupleIndex`. */
  readonly #grounds: Ground[][] = [];
  readonly #tuples = new Map<string, readonly (readonly number[])[]>();

  constructor(instance: Model, relations: readonly Relation[]) {
    this.#model = instance;
    let count = 0;
    for (const relation of relations.flatMap((one) => (one.twice ? [one, one.twice] : [one]))) {
      this.offsets.set(relation, count);
      count += this.cellCountOf(relation);
    }
    this.cellCount = count;
  }

  sizeOf(sort: Sort): number {
    return this.#rangeOf(sort).size;
  }

  cellCountOf({ sorts }: Relation): number {
    return sorts.reduce((count, sort) => count * this.sizeOf(sort), 1);
  }

  /** Calls `visit` once for each way to give values to the variables in `environment`. */
  forEachTuple(variables: readonly Variable[], environment: Environment, visit: () => void): void {
    const sizes = variables.map(({ sort }) => this.sizeOf(sort));
    for (const tuple of cached(this.#tuples, sizes.join(), () => combinations(sizes.map(positions)))) {
      for (const [at, { slot }] of variables.entries()) environment[slot] = tuple[at]!;
      visit();
    }
  }

  /** Numbers the values of an atom's variables. */
  tupleIndex({ variables }: Atom, environment: Environment): number {
    let index = 0;
    for (const { sort, slot } of variables) index = index * this.#rangeOf(sort).size + environment[slot]!;
    return index;
  }

  ground(atom: Atom, environment: Environment): Ground {
    this.#grounds[atom.shape] ??= [];
    const [known, index] = [this.#grounds[atom.shape]!, this.tupleIndex(atom, environment)];
    known[index] ??= this.#ground(atom.formula, environment);
    return known[index];
  }

  #rangeOf(sort: Sort): { readonly low: number; readonly size: number } {
    if (!this.#ranges[sort.id]) {
      const type = itemTypeOf(this.#model, sort.name)!;
      this.#ranges[sort.id] = { low: type.kind === "int" ? type.low : 0, size: cardinality(type) };
    }
    return this.#ranges[sort.id]!;
  }

  #ground(formula: Formula, environment: Environment): Ground {
    switch (formula.kind) {
      case "holds":
        return atLeast(1, this.#matches(formula.relation, formula.operands, environment));
      case "twice": {
        const { relation, operands } = formula;
        const isRepeated = this.#matches(relation.twice!, operands, environment);
        return atLeast(1, [atLeast(2, this.#matches(relation, operands, environment)), ...isRepeated]);
      }
      case "and":
        return allOf(
          formula.literals.map(({ atom, isTrue }) =>
            isTrue ? this.ground(atom, environment) : negated(this.ground(atom, environment)),
          ),
        );
      case "some":
      case "quorum": {
        const parts: Ground[] = [];
        this.forEachTuple([formula.variable], environment, () => parts.push(this.ground(formula.body, environment)));
        return atLeast(formula.kind === "some" ? 1 : (parts.length >> 1) + 1, parts);
      }
      default: {
        const [lefts, rights] = [this.#values(formula.left, environment), this.#values(formula.right, environment)];
        const slack = { "<": -1, "≤": 0, "≤ 1 +": 1, "=": undefined, same: undefined }[formula.kind];
        const matching = (a: number) =>
          rights.flatMap(([b, is]) => ((slack === undefined ? a === b : a <= b + slack) ? [is] : []));
        const cases = lefts.map(([a, is]) => allOf([is, atLeast(1, matching(a))]));
        const areNone = formula.kind === "same" ? [allOf([...lefts, ...rights].map(([, is]) => negated(is)))] : [];
        return atLeast(1, [...cases, ...areNone]);
      }
    }
  }

  /** One formula for each tuple that the operands can be. */
  #matches(relation: Relation, operands: readonly (Term | undefined)[], environment: Environment): Ground[] {
    const choices = relation.sorts.map((sort, at) => {
      const { low, size } = this.#rangeOf(sort);
      if (!operands[at]) return positions(size).map((position) => [position, always as Ground] as const);
      return this.#values(operands[at], environment).map(([value, is]) => [value - low, is] as const);
    });
    return combinations(choices).map((tuple) => {
      const index = tuple.reduce((sum, [position], at) => sum * this.sizeOf(relation.sorts[at]!) + position, 0);
      return allOf([...tuple.map(([, is]) => is), 2 * (this.offsets.get(relation)! + index)]);
    });
  }

  /** The values that a term can have, each with the condition that it does. */
  #values(term: Term, environment: Environment): readonly (readonly [number, Ground])[] {
    if (term.kind === "number") return [[term.value, always]];
    if (term.kind === "variable") return [[this.#rangeOf(term.sort).low + environment[term.slot]!, always]];
    const { low } = this.#rangeOf(term.relation.sorts.at(-1)!);
    return this.#matches(term.relation, term.operands, environment).map((is, at) => [low + at, is]);
  }
}
