/**
 * Handles the fringe of a state graph: the states that fail the constraints. They are in the graph with their atoms,
 * but are not explored further. Their steps are recorded as cut off, so that enabledness is still known.
 */
import type { CompiledModel, Runtime } from "../code/compiled-model.ts";
import { brIf, type Code, call, global, i32, local, loop, nothing, ret, when } from "../wasm/instructions.ts";
import type { FunctionBuilder, ModuleBuilder } from "../wasm/module.ts";

export class Fringe {
  /** An i32 global, set if the state being expanded fails the constraints. */
  readonly #isOutside: number;
  readonly #runtime: Runtime;

  constructor(module: ModuleBuilder, runtime: Runtime) {
    this.#isOutside = module.global("i32");
    this.#runtime = runtime;
  }

  /** Code to run before the state with these cells is expanded. */
  enter({ inside }: CompiledModel, cells: Code): Code {
    return inside === undefined ? nothing : global.set(this.#isOutside, i32.ne(call(inside, cells), i32.const(1)));
  }

  /** Code for `emit`: cuts off a non-stuttering step from a fringe state. */
  leave({ inside }: CompiledModel, emit: FunctionBuilder, stride: number, cut: Code): Code {
    if (inside === undefined) return nothing;
    const word = emit.local("i32");
    const wordOf = (state: number): Code => i32.load(i32.add(global.get(state), local.get(word)));
    const unlessSame = loop([
      when(i32.ne(wordOf(this.#runtime.tail), wordOf(this.#runtime.parent)), [cut, ret()]),
      local.set(word, i32.add(local.get(word), i32.const(4))),
      brIf(i32.ltU(local.get(word), i32.const(stride)), 0),
    ]);
    return when(global.get(this.#isOutside), [local.set(word, i32.const(0)), unlessSame]);
  }

  /**
   * Code for `fail`. A failing step from a fringe state is not a model error. It is recorded as cut off, because
   * anything might be enabled there.
   */
  fail(cut: Code): Code {
    return when(global.get(this.#isOutside), cut);
  }
}
