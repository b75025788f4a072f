/**
 * A function of the module while its code is generated, and the place where an expression is compiled in it. Temporary
 * values have fixed places in the instance's private area: nothing in the language recurses, so no function is ever
 * active twice, and no stack is needed.
 */

import { assert } from "../../../base/source/index.ts";
import type { Action, CoverageMarks, Expr, Message, Model, Variable } from "../../../language/ir/index.ts";
import type { Plan } from "../layout/plan.ts";
import { type RoomFor, roomNumber } from "../layout/room.ts";
import type { Shapes } from "../layout/shapes.ts";
import { type Code, call, global, i32, type ValueType } from "../wasm/instructions.ts";
import type { FunctionBuilder, ModuleBuilder } from "../wasm/module.ts";
import { block, jump, Label, resolve } from "../wasm/structure.ts";
import type { Runtime } from "./compiled-model.ts";
import type { Reads } from "./reads.ts";
import type { Address, Value } from "./representation.ts";

/** What the code of an action can change: see `touched.ts`. */
export interface Touched {
  readonly cells: Set<number>;
  readonly own: Set<Variable>;
}

/** Which coverage marks there are, and where they are noted. */
interface MarkPlace {
  readonly marks: CoverageMarks;
  /** In the private area. */
  readonly offset: number;
}

/** A definition that takes long: see `remembered/definitions.ts`. */
export interface DefinitionFunction {
  /** (state, past, self, a cell or an address for each argument) → 1 where it has no value, else 0. */
  readonly index: number;
  readonly type: Value["type"];
  /** Where it leaves its value. */
  readonly answer: Address;
  readonly fails: boolean;
  readonly reads: { readonly state: Reads; readonly past: Reads };
}

/** What all functions of a compiled model share. */
export interface Compilation {
  readonly model: Model;
  readonly shapes: Shapes;
  readonly plan: Plan;
  readonly module: ModuleBuilder;
  readonly runtime: Runtime;
  readonly area: Area;
  readonly sites: Sites;
  /** The value of an expression of any form: see `evaluate.ts`. */
  readonly evaluate: (expr: Expr, scope: Scope) => Value;
  /** What `enabled` asks about actions, which are made of expressions themselves: see `actions/enabled.ts`. */
  readonly someCompletes: (actions: readonly Action[], process: Expr | undefined, scope: Scope) => Code;
  /** How many answers of each property are remembered at most; undefined where none are. */
  readonly remembered: number | undefined;
  /** Absent where nobody takes note. */
  readonly marks?: MarkPlace;
  /** Global, i64: branches that were cut. */
  readonly cut: number;
  /** Global, i32, where members stand for each other: not 0 once asking one of them failed. */
  readonly orderShows: number | undefined;
  /** Functions made on demand, by name: their indices. */
  readonly functions: Map<string, number>;
  /** By definition, and how it is asked; undefined where it can't be a function. */
  readonly definitions: Map<string, DefinitionFunction | undefined>;
  /** Bodies that wait to be generated. */
  readonly waiting: (() => void)[];
}

/** The instance's private area: places are handed out and never taken back. */
export class Area {
  #next = 0;
  take(bytes: number): number {
    const at = this.#next;
    this.#next += (bytes + 7) & ~7;
    return at;
  }
  get bytes(): number {
    return (this.#next + 15) & ~15;
  }
}

/** The places in generated code where it can fail, numbered from 1. */
export class Sites {
  #last = 0;
  take(): number {
    this.#last += 1;
    return this.#last;
  }
}

export class Routine {
  readonly unit: Compilation;
  readonly builder: FunctionBuilder;
  readonly #outermost = new Label("failing");
  #failing = this.#outermost;
  /** Of what is compiled now, whether a quantifier ends when its answer is known (`quantify`). */
  asking: "all" | "some" | undefined;
  /** Whether anything in it can fail beyond what `trying` catches. */
  fails = false;
  /** By the address of a state's cells, what the code reads of it. Absent where nobody takes notes. */
  reads: ReadonlyMap<Code, Reads> | undefined;

  constructor(unit: Compilation, builder: FunctionBuilder) {
    this.unit = unit;
    this.builder = builder;
  }

  local(type: ValueType = "i32"): number {
    return this.builder.local(type);
  }

  /** Room for `cells` cells in the private area. */
  temporary(cells: number): Address {
    return this.at(this.unit.area.take(4 * cells));
  }

  /** Where to note what is read of the state whose cells lie at an address. */
  readsOf(state: Code): Reads | undefined {
    const reads = this.reads?.get(state);
    assert(reads || !this.reads, "who takes notes knows all states that are read");
    return reads;
  }

  /** What the statements compiled so far may change. */
  touched: Touched = { cells: new Set(), own: new Set() };

  /** A place of the private area. */
  at(offset: number): Address {
    return { base: i32.const(0), offset: this.unit.runtime.frame + offset };
  }

  /** Ends the evaluation: something is asked for that does not exist, or does not fit. Each call is a site of its own. */
  fail(): Code {
    const { runtime, sites } = this.unit;
    return [global.set(runtime.site, i32.const(sites.take())), this.failAgain()];
  }

  /** The same after a function has failed, which has said where. */
  failAgain(): Code {
    if (this.#failing === this.#outermost) this.fails = true;
    return jump(this.#failing);
  }

  /** There is not enough room: the branch ends, and what was found so far is void. */
  needRoom(name: RoomFor): Code {
    const { runtime, model } = this.unit;
    return [call(runtime.crowded, i32.const(roomNumber(model, name))), this.fail()];
  }

  /** Code whose failures are caught: `failed` runs after one. */
  trying(body: () => Code, failed: Code): Code {
    const outer = this.#failing;
    const [label, done] = [new Label("failing"), new Label("tried")];
    this.#failing = label;
    const code = body();
    this.#failing = outer;
    return block(done, [block(label, [code, jump(done)]), failed]);
  }

  /** Sets the function's body; `failed` runs after a failure and must leave the function. */
  finish(body: Code, failed: Code = []): void {
    const inside: Code = this.fails ? [block(this.#outermost, [body, 0x0f]), failed, 0x00] : [body];
    this.builder.body = resolve(inside);
  }
}

/** Where an expression is compiled: the state that it reads, the one before the step, and what names stand for. */
export interface Scope {
  readonly routine: Routine;
  /** Address of the cells that are read. */
  readonly state: Code;
  readonly past: Code;
  /** Whether the state's cells change while values of them are in use. */
  readonly changes: boolean;
  readonly self?: Code;
  /** The member whose action this is; not set inside a round, which is everybody's. */
  readonly actor?: Code;
  /** When it is known which member `self` is. */
  readonly selfNumber?: number;
  readonly names: Map<number, Value>;
  /** Something is tried out that does not happen: nothing of it is a coverage mark. */
  readonly trial?: boolean;
  readonly inboxes?: ReadonlyMap<Message, Value>;
}
