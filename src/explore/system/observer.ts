/**
 * A function of the user's that looks at the stores and nodes, such as `always`, as a table. The table is keyed by the
 * stores and nodes that the function has read so far, so it runs once for each combination of their states.
 */

import { types } from "node:util";
import { TupleSet } from "../../base/tuples/index.ts";
import { factsOf } from "../../instrumentation/javascript/index.ts";
import { refusingUnknownNames } from "../runtime/index.ts";
import type { WorldFunction } from "../scenario/options.ts";
import type { Settled } from "../stores/index.ts";
import { columns, type Row } from "./rows.ts";
import type { System, SystemOptions } from "./system.ts";

const advice = "It may only read its argument";

export class Observer<Result> {
  readonly name: string;
  /** Whether it has run, and whether it has seen a node's result that is data and not a service. */
  hasRun = false;
  hasSeenResult = false;
  readonly #fn: WorldFunction;
  readonly #interpret: (settled: Settled) => Result;
  readonly #system: System;
  readonly #options: SystemOptions;
  /** The indexes of the stores and nodes that it has read. */
  readonly #reads: number[] = [];
  #readsClock = false;
  #isAsync: boolean;
  #keys = new TupleSet(1);
  #results: Result[] = [];
  readonly #key: Int32Array;

  /** `interpret` must not return `undefined`. */
  constructor(
    name: string,
    fn: WorldFunction,
    system: System,
    options: SystemOptions,
    interpret: (settled: Settled) => Result,
  ) {
    this.name = name;
    this.#fn = fn;
    this.#interpret = interpret;
    this.#system = system;
    this.#options = options;
    this.#isAsync = types.isAsyncFunction(fn);
    this.#key = new Int32Array(system.names.length + 1);
  }

  /** Whether it has run without reading anything, although it is more than a constant. */
  get isBlind(): boolean {
    return this.hasRun && this.#reads.length === 0 && !this.#readsClock && !factsOf(this.#fn).isConstant;
  }

  get readsClock(): boolean {
    return this.#readsClock;
  }

  of(row: Row): Result {
    const known = this.#results[this.#indexOf(row)];
    return known === undefined ? this.#learn(row) : known;
  }

  #learn(row: Row): Result {
    const known = this.#reads.length;
    const settled = this.#evaluate(row);
    if (this.#reads.length > known || (settled.readsClock && !this.#readsClock)) {
      this.#readsClock ||= settled.readsClock;
      this.#keys = new TupleSet(this.#reads.length + 1);
      this.#results = [];
    }
    if (this.#reads.length > known) return this.#learn(row);
    this.hasRun = true;
    const isData = settled.ok && typeof settled.value === "object";
    const result = isData ? this.#watched(() => this.#interpret(settled)) : this.#interpret(settled);
    this.#results[this.#indexOf(row)] = result;
    return result;
  }

  #indexOf(row: Row): number {
    const key = this.#key;
    const reads = this.#reads;
    key[0] = this.#readsClock ? row[columns.time]! : 0;
    for (let at = 0; at < reads.length; at++) key[at + 1] = this.#system.viewIdOf(row, reads[at]!);
    return this.#keys.intern(key);
  }

  #evaluate(row: Row): Settled & { readonly readsClock: boolean } {
    const { runtime, atomic } = this.#options.code;
    const now = this.#system.timeOf(row);
    const who = `\`${this.name}\``;
    if (!this.#isAsync) {
      const world = this.#worldOf(row);
      const settled = this.#watched(() => runtime.atTime(now, () => this.#fn(world), { who }));
      if (!settled.ok || !types.isPromise(settled.value)) return settled;
      this.#isAsync = true;
      atomic.call({ who, now, seed: "", advice }, () => settled.value);
    }
    const world = this.#worldOf(row);
    return this.#watched(() => atomic.call({ who, now, seed: "", advice }, () => this.#fn(world)));
  }

  #watched<Value>(run: () => Value): Value {
    const { names, reductions } = this.#system;
    return reductions.orders.watch(
      this.#reads.map((index) => names[index]!),
      run,
    );
  }

  /** A view may have to run a node's code, which cannot happen inside the function. So a first read aborts it. */
  #worldOf(row: Row): object {
    const system = this.#system;
    const views = new Map(this.#reads.map((index) => [index, system.viewOf(row, index)]));
    const world = {};
    for (const [index, name] of system.names.entries()) {
      const get = () => {
        if (!views.has(index)) {
          if (!this.#reads.includes(index)) this.#reads.push(index);
          throw new Error(`${name} is not loaded`);
        }
        const node = system.nodeAt(index);
        if (node && views.get(index) !== undefined) this.hasSeenResult ||= !node.valueIn(row).state.hasMethods;
        return views.get(index);
      };
      Object.defineProperty(world, name, { get, enumerable: true });
    }
    return refusingUnknownNames(world, system.names, false);
  }
}
