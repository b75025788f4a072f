/**
 * Evaluates an expression in each explored state. Compiled code determines which states have the same value, so that
 * the slower interpreter formats each distinct value only once.
 */

import { TupleSet } from "../../../base/tuples/index.ts";
import { valueFormatter } from "../../../checker/counterexample/index.ts";
import { assembleProbe, canEvaluate, openProbe, type Probe } from "../../../checker/engine/index.ts";
import type { Expr } from "../../../language/ir/index.ts";
import type { ExploredGraph } from "./explored-graph.ts";

const noValue = "no value";
/** The memory limit for the compiled values that are cached. */
const maxBytes = 50e6;

export class Valuation {
  /** Maps each formatted value to its number, in order of first occurrence. */
  readonly names = new Map<string, number>();
  /** The number of each state's value, for the states evaluated so far. */
  readonly values: number[] = [];
  readonly #graph: ExploredGraph;
  readonly #expr: Expr;
  readonly #compiled: { readonly probe: Probe; readonly seen: TupleSet; readonly values: number[] } | undefined;
  #isCrowded = false;

  constructor(graph: ExploredGraph, expr: Expr) {
    this.#graph = graph;
    this.#expr = expr;
    if (!canEvaluate(expr, graph.layout.plan.shapes)) return;
    const assembly = assembleProbe(graph.layout, [], { observed: expr });
    const probe = openProbe(assembly, { emit() {}, crowded: () => (this.#isCrowded = true) });
    this.#compiled = { probe, seen: new TupleSet(assembly.observe!.cells), values: [] };
  }

  /** Evaluates the expression in the next state. */
  advance(): void {
    this.values.push(this.#valueIn(this.values.length));
  }

  #valueIn(state: number): number {
    if (!this.#compiled || this.#compiled.seen.bytes > maxBytes) return this.#interpret(state);
    const { probe, seen, values } = this.#compiled;
    this.#isCrowded = false;
    probe.load(this.#graph.rows.row(state));
    const cells = probe.observe();
    if (this.#isCrowded) return this.#interpret(state);
    if (!cells) return this.#numberOf(noValue);
    const row = seen.intern(cells);
    values[row] ??= this.#interpret(state);
    return values[row];
  }

  #interpret(state: number): number {
    const { machine } = this.#graph.stepper;
    const value = machine.value(this.#expr, this.#graph.state(state));
    return this.#numberOf(value === undefined ? noValue : valueFormatter(machine)(value, this.#expr.type));
  }

  #numberOf(name: string): number {
    if (!this.names.has(name)) this.names.set(name, this.names.size);
    return this.names.get(name)!;
  }
}
