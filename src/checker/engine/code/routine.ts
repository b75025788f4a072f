/**
 * `Routine` is a WebAssembly function under construction, and `Scope` is the context in which an expression is
 * compiled. Temporaries have fixed addresses in the instance's private area, except in the functions of recursive
 * definitions, which are the only ones that can be active twice.
 */

import { assert } from "../../../base/support/index.ts";
import type {
  Action,
  CoverageMarks,
  CuttingBounds,
  DeadData,
  Define,
  Expr,
  Message,
  Model,
  TrialSlice,
  Type,
  Variable,
} from "../../../language/ir/index.ts";
import { type CapacityName, capacityId } from "../layout/capacities.ts";
import type { Plan } from "../layout/plan.ts";
import type { Shapes } from "../layout/shapes.ts";
import { type Code, call, global, i32, i64, standInFor, type ValueType } from "../wasm/instructions.ts";
import { type FunctionBuilder, type ModuleBuilder, maxLocals } from "../wasm/module.ts";
import { block, jump, Label, resolve } from "../wasm/structure.ts";
import type { Runtime } from "./compiled-model.ts";
import type { ReadSet } from "./reads.ts";
import type { Address, Value } from "./representation.ts";
import type { Features } from "./versions.ts";

/** The write set of an action's code (see `touched.ts`). */
export interface Touched {
  readonly cells: Set<number>;
  readonly own: Set<Variable>;
}

/** The coverage marks and their location. */
interface MarkBuffer {
  readonly marks: CoverageMarks;
  /** The byte offset in the private area. */
  readonly offset: number;
}

/** An expensive definition, compiled as a memoized function (see `memo/definitions.ts`). */
export interface DefinitionFunction {
  /** (state, past, self, one cell or address per argument) → 1 if evaluation fails, otherwise 0. */
  readonly index: number;
  readonly type: Type;
  /** The address at which the function leaves its result. */
  readonly answer: Address;
  readonly fails: boolean;
  readonly reads: { readonly state: ReadSet; readonly past: ReadSet };
}

/** An expensive definition, compiled for arguments within `types`. */
interface Specialization {
  readonly types: readonly Type[];
  /** Undefined if the definition cannot be compiled as a function. */
  readonly compiled: DefinitionFunction | undefined;
}

/** The functions of definitions that call each other, and what they read (see `expressions/recursion.ts`). */
export interface RecursiveGroup {
  readonly functions: Map<string, number>;
  readonly state: ReadSet;
  readonly past: ReadSet;
  /** Whether a recursive call is inside `old`. */
  recursesInPast: boolean;
}

/** State shared by all functions of a compiled model. */
export interface Compilation {
  readonly model: Model;
  readonly shapes: Shapes;
  readonly plan: Plan;
  readonly module: ModuleBuilder;
  readonly runtime: Runtime;
  readonly area: Area;
  readonly sites: Sites;
  /** Compiles an expression of any form (see `evaluate.ts`). */
  readonly evaluate: (expr: Expr, scope: Scope) => Value;
  /**
   * Compiles `enabled`. Passed in to avoid an import cycle, since actions contain expressions (see
   * `actions/enabled.ts`).
   */
  readonly someCompletes: (actions: readonly Action[], process: Expr | undefined, scope: Scope) => Code;
  /** The maximum number of cached results per property, or undefined if memoization is off. */
  readonly maxMemoEntries: number | undefined;
  readonly maxMemoWords?: number;
  readonly deadData?: DeadData;
  readonly features: Features;
  /** Absent if coverage is not recorded. */
  readonly marks?: MarkBuffer;
  /** An i64 global: the number of branches cut off. */
  readonly cut: number;
  /** Present if cut steps are counted by bound: one i64 each in the private area. */
  readonly cutCounters?: CuttingBounds & {
    readonly offset: number;
    /** An i32 global: the offset among the counters of the bound that cut the current branch. */
    readonly cause: number;
  };
  /** An i32 global: nonzero once the state that is being expanded cannot be called a deadlock. */
  readonly live: number;
  /** With symmetry reduction: an i32 global, nonzero once a quantifier's body has failed for some symmetric member. */
  readonly orderShows: number | undefined;
  /** The indices of functions generated on demand, by name. */
  readonly functions: Map<string, number>;
  /** Keyed by definition, calling context and the layout of the arguments. */
  readonly definitions: Map<string, Specialization[]>;
  readonly recursiveGroups: Map<readonly Define[], RecursiveGroup>;
  /** Function bodies that are still to be generated. */
  readonly waiting: (() => void)[];
}

/** Addresses are signed 32-bit constants, and some buffers precede the private area. */
const maxAreaBytes = 2 ** 31 - 2 ** 24;

/**
 * A bump allocator for the instance's private area. Nothing is ever freed. An area that grows too large fails like any
 * other allocation, so that the interpreter takes over.
 */
export class Area {
  #next = 0;
  take(bytes: number): number {
    const at = this.#next;
    this.#next += 8 * Math.ceil(bytes / 8);
    if (!(this.#next <= maxAreaBytes))
      throw new RangeError("cannot allocate the intermediate values of a compiled model");
    return at;
  }
  /** Includes 8 spare bytes, because a window on a bitset may reach beyond its last cell (see `network/bits.ts`). */
  get bytes(): number {
    return (this.#next + 8 + 15) & ~15;
  }
}

/** Numbers the points at which generated code can fail, starting at 1. */
export class Sites {
  #last = 0;
  take(): number {
    this.#last += 1;
    return this.#last;
  }
}

/**
 * V8 needs memory for each pair of a local and a block: 2.5 GB for an action with 10,000 `if`s. So globals stand in for
 * the locals after these.
 */
const maxTrueLocals = 1000;
/** Procedures are inlined. The code of more statements would be too large for a function, and fill the heap first. */
const maxStatements = 1_000_000;

export class Routine {
  readonly unit: Compilation;
  readonly builder: FunctionBuilder;
  readonly #outermost = new Label("failing");
  #failing = this.#outermost;
  /** Sets the globals that stand in for locals to zero, which is how a local starts. */
  readonly #clearStandIns: Code[] = [];
  /**
   * For the code being compiled: whether quantifiers evaluate all members or stop once the result is known (see
   * `quantify`).
   */
  asking: "all" | "some" | undefined;
  /** Whether the function can fail outside any `trying` block. */
  fails = false;
  /** The read set of each state, keyed by the code for its address. Undefined if reads are not being recorded. */
  reads: ReadonlyMap<Code, ReadSet> | undefined;
  /** In a recursive function: the frame of the current call, which holds the temporaries. */
  frame: { readonly base: Code; readonly area: Area } | undefined;

  constructor(unit: Compilation, builder: FunctionBuilder) {
    this.unit = unit;
    this.builder = builder;
  }

  local(type: ValueType = "i32"): number {
    // Each call of a recursive function needs its own.
    const isLocal = this.builder.locals.length < maxTrueLocals || this.frame || type === "v128";
    if (isLocal || !this.unit.features.standInGlobals) return this.builder.local(type);
    if (maxTrueLocals + this.#clearStandIns.length >= maxLocals)
      throw new RangeError("cannot allocate the locals of a compiled function");
    const index = this.unit.module.global(type);
    this.#clearStandIns.push(global.set(index, type === "i32" ? i32.const(0) : i64.const(0)));
    return standInFor(index);
  }

  #statements = 0;

  /** Too many statements fail like any other allocation, so that the interpreter takes over. */
  countStatement(): void {
    if (++this.#statements > maxStatements) throw new RangeError("cannot allocate the code of a compiled function");
  }

  /** Allocates `cells` cells in the private area. */
  temporary(cells: number): Address {
    if (this.frame) return { base: this.frame.base, offset: this.frame.area.take(4 * cells) };
    return this.at(this.unit.area.take(4 * cells));
  }

  /** Returns the read set for the state at this address, if reads are being recorded. */
  readsOf(state: Code): ReadSet | undefined {
    const reads = this.reads?.get(state);
    assert(reads || !this.reads, "every state that is read has a read set");
    return reads;
  }

  /** The write set of the statements compiled so far. */
  touched: Touched = { cells: new Set(), own: new Set() };

  /** Returns the address of an offset in the private area. */
  at(offset: number): Address {
    return { base: i32.const(0), offset: this.unit.runtime.frame + offset };
  }

  /** Generates a failure, such as a missing key or an out-of-range value. Each call creates a new site. */
  fail(): Code {
    const { runtime, sites } = this.unit;
    return [global.set(runtime.site, i32.const(sites.take())), this.propagateFailure()];
  }

  /** Propagates the failure of a called function, which has already set the site. */
  propagateFailure(): Code {
    if (this.#failing === this.#outermost) this.fails = true;
    return jump(this.#failing);
  }

  /** Generates a capacity overflow. It ends the branch and invalidates all results so far. */
  capacityOverflow(name: CapacityName): Code {
    const { runtime, model } = this.unit;
    return [call(runtime.crowded, i32.const(capacityId(model, name))), this.fail()];
  }

  /** Generates `body` with a failure handler: `failed` runs if it fails. */
  trying(body: () => Code, failed: Code): Code {
    const outer = this.#failing;
    const [label, done] = [new Label("failing"), new Label("tried")];
    this.#failing = label;
    const code = body();
    this.#failing = outer;
    return block(done, [block(label, [code, jump(done)]), failed]);
  }

  /** Sets the function's body. `failed` runs after an uncaught failure and must return from the function. */
  finish(body: Code, failed: Code = []): void {
    const inside: Code = this.fails ? [block(this.#outermost, [body, 0x0f]), failed, 0x00] : [body];
    this.builder.body = resolve([this.#clearStandIns, inside]);
  }
}

/** The context for compiling an expression: the state that it reads, the state before the step, and the bound names. */
export interface Scope {
  readonly routine: Routine;
  /** The address of the state's cells. */
  readonly state: Code;
  readonly past: Code;
  /** Whether the state's cells may change while values read from them are in use. */
  readonly changes: boolean;
  readonly self?: Code;
  /** The member that performs the action. Not set in a round, in which all members act. */
  readonly actor?: Code;
  /** The number of `self`, if it is known at compile time. */
  readonly selfNumber?: number;
  readonly names: Map<number, Value>;
  /** Set in the body of a recursive definition. */
  readonly group?: RecursiveGroup;
  /** Set for a trial execution, which sets no coverage marks. */
  readonly trial?: boolean;
  /** Set for a trial execution that ignores the bounds. */
  readonly cutTrial?: TrialSlice;
  readonly inboxes?: ReadonlyMap<Message, Value>;
}
