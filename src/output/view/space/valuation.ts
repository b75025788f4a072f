/**
 * Evaluates an expression in each explored state. Compiled code determines which states have the same value, so that
 * the slower interpreter formats each distinct value only once.
 */

import { shower } from "../../../checker/counterexample/index.ts";
import { assembleProbe, canEvaluate, openProbe, type Probe } from "../../../checker/engine/index.ts";
import { NumberedRows } from "../../../checker/explore/index.ts";
import type { Expr } from "../../../language/ir/index.ts";
import type { Atlas } from "./atlas.ts";

const noValue = "no value";
/** The memory limit for the compiled values that are cached. */
const mostBytes = 50e6;

export class Valuation {
  /** Maps each formatted value to its number, in order of first occurrence. */
  readonly names = new Map<string, number>();
  /** The number of each state's value, for the states evaluated so far. */
  readonly values: number[] = [];
  readonly #atlas: Atlas;
  readonly #expr: Expr;
  readonly #compiled: { readonly probe: Probe; readonly seen: NumberedRows; readonly values: number[] } | undefined;
  #isCrowded = false;

  constructor(atlas: Atlas, expr: Expr) {
    this.#atlas = atlas;
    this.#expr = expr;
    if (!canEvaluate(expr, atlas.layout.plan.shapes)) return;
    const assembly = assembleProbe(atlas.layout, [], { observed: expr });
    const probe = openProbe(assembly, { emit() {}, crowded: () => (this.#isCrowded = true) });
    this.#compiled = { probe, seen: new NumberedRows(assembly.observe!.cells), values: [] };
  }

  /** Evaluates the expression in the next state. */
  advance(): void {
    this.values.push(this.#valueIn(this.values.length));
  }

  #valueIn(state: number): number {
    if (!this.#compiled || this.#compiled.seen.bytes > mostBytes) return this.#interpret(state);
    const { probe, seen, values } = this.#compiled;
    this.#isCrowded = false;
    probe.load(this.#atlas.rows.row(state));
    const cells = probe.observe();
    if (this.#isCrowded) return this.#interpret(state);
    if (!cells) return this.#numberOf(noValue);
    const row = seen.numberOf(cells);
    values[row] ??= this.#interpret(state);
    return values[row];
  }

  #interpret(state: number): number {
    const { machine } = this.#atlas.stepper;
    const value = machine.value(this.#expr, this.#atlas.state(state));
    return this.#numberOf(value === undefined ? noValue : shower(machine)(value, this.#expr.type));
  }

  #numberOf(name: string): number {
    if (!this.names.has(name)) this.names.set(name, this.names.size);
    return this.names.get(name)!;
  }
}
