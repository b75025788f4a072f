/** Generates a 64-bit hash mixing function. */
import { type Code, i64, local } from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";

/** Adds (i64, i64) → i64 to the module. It is based on the finalizer of SplitMix64 (Steele, Lea and Flood, 2014). */
export function defineMix(module: ModuleBuilder): number {
  const builder = module.function("mix", ["i64", "i64"], ["i64"]);
  const value = builder.local("i64");
  const stir = (shift: number, factor: bigint): Code =>
    local.set(
      value,
      i64.mul(i64.xor(local.get(value), i64.shrU(local.get(value), i64.const(shift))), i64.const(factor)),
    );
  builder.body = [
    local.set(
      value,
      i64.add(i64.rotl(local.get(0), i64.const(25)), i64.mul(local.get(1), i64.const(0x9e3779b97f4a7c15n))),
    ),
    stir(30, 0xbf58476d1ce4e5b9n),
    stir(27, 0x94d049bb133111ebn),
    i64.xor(local.get(value), i64.shrU(local.get(value), i64.const(31))),
  ];
  return builder.index;
}
