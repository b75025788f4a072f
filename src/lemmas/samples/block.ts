/** Tests formulas in many states at once. A column is a bit set with one bit for each state of a block. */
import type { Budget } from "../budget/index.ts";
import type { Atom, Cells, Clause, Environment, Ground, Literal, Table } from "../clauses/index.ts";

export const blockSize = 1024;

/** A block forgets its columns beyond this many words, so that memory stays bounded. */
const maxWords = 1 << 21;

/** Scratch space for the counters of nested thresholds. */
const scratch = new Int32Array(1 << 14);

export class Block {
  readonly table: Table;
  readonly states: readonly Cells[];
  readonly width: number;
  /** The columns of the cells, then the column of all states, then those of atoms. It is replaced when it grows. */
  words: Int32Array;
  readonly #budget: Budget;
  /** The start of each atom's column, by shape and tuple. */
  #columns: number[][] = [];
  #end: number;

  constructor(table: Table, states: readonly Cells[], budget: Budget) {
    this.table = table;
    this.states = states;
    this.#budget = budget;
    this.width = (states.length + 31) >> 5;
    this.#end = (table.cellCount + 1) * this.width;
    this.words = new Int32Array(2 * this.#end);
    for (const [at, cells] of states.entries()) {
      const set = (cell: number) => {
        this.words[cell * this.width + (at >> 5)]! |= 1 << at;
      };
      for (let word = 0; word < cells.length; word++)
        for (let rest = cells[word]!; rest !== 0; rest &= rest - 1) set(32 * word + lowestBit(rest));
      set(table.cellCount);
    }
  }

  /** The index in `words` of the atom's column. Its bits beyond the last state are arbitrary. */
  column(atom: Atom, environment: Environment): number {
    this.#columns[atom.shape] ??= [];
    const [known, index] = [this.#columns[atom.shape]!, this.table.tupleIndex(atom, environment)];
    if (known[index] !== undefined) return known[index];
    const start = this.#end;
    this.#end += this.width;
    if (this.#end > this.words.length) {
      const larger = new Int32Array(2 * this.words.length);
      larger.set(this.words);
      this.words = larger;
    }
    const operations = this.#evaluate(this.table.ground(atom, environment), 0);
    this.#budget.spend("word", operations * this.width + 100);
    for (let word = 0; word < this.width; word++) this.words[start + word] = scratch[word]!;
    known[index] = start;
    return start;
  }

  /** Writes to `into` the states of `from` in which a literal is true. Returns whether there are any. */
  narrow(from: Int32Array, into: Int32Array, atom: Atom, isTrue: boolean, environment: Environment): boolean {
    const start = this.column(atom, environment);
    const { words, width } = this;
    const flip = isTrue ? 0 : -1;
    let any = 0;
    for (let word = 0; word < width; word++) {
      const left = from[word]! & (words[start + word]! ^ flip);
      into[word] = left;
      any |= left;
    }
    return any !== 0;
  }

  /** The states that violate the clause for some values of its variables. It leaves those values in `environment`. */
  violators(plan: JoinPlan, environment: Environment): Int32Array | undefined {
    const { width, table } = this;
    if (this.#end > maxWords) [this.#columns, this.#end] = [[], (table.cellCount + 1) * width];
    for (let word = 0; word < width; word++) live[0]![word] = this.words[table.cellCount * width + word]!;
    let operations = 0;
    const visit = (depth: number, states: Int32Array): Int32Array | undefined => {
      let left = states;
      for (const { atom, isTrue } of plan.literals[depth]!) {
        operations++;
        if (!this.narrow(left, live[depth + 1]!, atom, isTrue, environment)) return undefined;
        left = live[depth + 1]!;
      }
      const variable = plan.variables[depth];
      if (!variable) return left;
      for (let value = 0, size = table.sizeOf(variable.sort); value < size; value++) {
        environment[variable.slot] = value;
        const found = visit(depth + 1, left);
        if (found) return found;
      }
      return undefined;
    };
    const found = visit(0, live[0]!);
    this.#budget.spend("word", operations * (width + 20) + 30);
    return found;
  }

  /** Writes a formula's column to `scratch` at `at`, and returns the number of columns that it has combined. */
  #evaluate(ground: Ground, at: number): number {
    const { words, width } = this;
    if (typeof ground === "number") {
      const [start, flip] = [(ground >> 1) * width, -(ground & 1)];
      for (let word = 0; word < width; word++) scratch[at + word] = words[start + word]! ^ flip;
      return 1;
    }
    const { need, parts } = ground;
    const isAll = need === parts.length;
    // Counter `i` has the states with at least `need - i` true parts so far. A conjunction needs only one.
    const counters = isAll ? 1 : need;
    const next = at + counters * width;
    scratch.fill(isAll ? -1 : 0, at, next);
    let operations = 0;
    for (const part of parts) {
      operations += this.#evaluate(part, next) + counters;
      const last = next - width;
      for (let word = at; word < last; word++)
        scratch[word]! |= scratch[word + width]! & scratch[next + ((word - at) % width)]!;
      if (isAll) for (let word = 0; word < width; word++) scratch[last + word]! &= scratch[next + word]!;
      else for (let word = 0; word < width; word++) scratch[last + word]! |= scratch[next + word]!;
    }
    return operations;
  }
}

const live = Array.from({ length: 12 }, () => new Int32Array(blockSize / 32));

export const lowestBit = (word: number): number => 31 - Math.clz32(word & -word);

/** The order in which to bind a clause's variables. `literals[i]` need only the first `i` of them. */
export interface JoinPlan {
  readonly variables: Clause["variables"];
  readonly literals: readonly (readonly Literal[])[];
}

/** Tests facts early, because most of them are false in most states. */
export function joinPlanOf({ excluded }: Clause): JoinPlan {
  const rank = ({ atom, isTrue }: Literal) =>
    atom.variables.length - (isTrue && atom.formula.kind === "holds" ? 2.5 : 0);
  const ordered = excluded.toSorted((a, b) => rank(a) - rank(b));
  const variables = [...new Set(ordered.flatMap(({ atom }) => atom.variables))];
  const literals = Array.from({ length: variables.length + 1 }, (): Literal[] => []);
  for (const literal of ordered)
    literals[Math.max(0, ...literal.atom.variables.map((one) => variables.indexOf(one) + 1))]!.push(literal);
  return { variables, literals };
}
