/**
 * States just outside the constraints, in a graph of states and steps: they are there, with everything that is true of them,
 * but nobody goes on from them. Their steps are written down as cut, so that it is known what is enabled.
 */
import type { CompiledModel, Runtime } from "../code/compiled-model.ts";
import { brIf, type Code, call, global, i32, local, loop, nothing, ret, when } from "../wasm/instructions.ts";
import type { FunctionBuilder, ModuleBuilder } from "../wasm/module.ts";

export class Fringe {
  /** Global, i32: the state that is expanded lies outside. */
  readonly #isOutside: number;
  readonly #runtime: Runtime;

  constructor(module: ModuleBuilder, runtime: Runtime) {
    this.#isOutside = module.global("i32");
    this.#runtime = runtime;
  }

  /** A state with these cells is expanded next. */
  enter({ inside }: CompiledModel, cells: Code): Code {
    return inside === undefined ? nothing : global.set(this.#isOutside, i32.ne(call(inside, cells), i32.const(1)));
  }

  /** In `emit`: a step from outside that changes something is cut. */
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

  /** In `fail`: a step from outside that ends in a mistake is none of the model's. Without it, anything might be enabled. */
  fail(cut: Code): Code {
    return when(global.get(this.#isOutside), cut);
  }
}
