/** Variables and loops, for the functions of guided walks. */
import { type Code, global, i32, local } from "../wasm/instructions.ts";
import type { FunctionBuilder, ModuleBuilder } from "../wasm/module.ts";
import { block, jump, jumpIf, Label, loop } from "../wasm/structure.ts";

/** An i32 local or global. */
export interface Variable {
  readonly get: Code;
  set(value: Code): Code;
  add(amount: Code): Code;
}

const variableOf = ({ get, set }: typeof global, index: number): Variable => ({
  get: get(index),
  set: (value) => set(index, value),
  add: (amount) => set(index, i32.add(get(index), amount)),
});

export const localOf = (builder: FunctionBuilder): Variable => variableOf(local, builder.local("i32"));
export const globalOf = (module: ModuleBuilder, index = module.global("i32")): Variable => variableOf(global, index);

export function repeatWhile(condition: Code, body: Code): Code {
  const [again, done] = [new Label("again"), new Label("done")];
  return block(done, loop(again, [jumpIf(i32.eqz(condition), done), body, jump(again)]));
}

/** Generates `for (at = from; at < to; at += stride) body`. */
export function eachAddress(
  builder: FunctionBuilder,
  [from, to]: readonly [Code | number, Code | number],
  stride: number,
  body: (at: Code) => Code,
): Code {
  const at = localOf(builder);
  const codeOf = (bound: Code | number): Code => (typeof bound === "number" ? i32.const(bound) : bound);
  return [at.set(codeOf(from)), repeatWhile(i32.ltU(at.get, codeOf(to)), [body(at.get), at.add(i32.const(stride))])];
}

/** `value ^ (value >>> bits)` */
export const folded = ({ get }: Variable, bits: number): Code => i32.xor(get, i32.shrU(get, i32.const(bits)));
