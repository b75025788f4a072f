/** Generates 64-bit hash mixing: a strong function for fingerprints, and a fast expression for colours. */
import type { Routine } from "../code/routine.ts";
import { type Code, i64, local } from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";

const goldenRatio = 0x9e3779b97f4a7c15n;

/** Generates an i64 expression that mixes the i64 `item` into `hash`. Calls can be nested. */
export type Mix = (hash: Code, item: Code) => Code;

/**
 * Mixes inline, with one multiplication. That is too weak for fingerprints, but a collision between colours only costs
 * time. The shift makes the result nonlinear, so that sums of results rarely collide.
 */
export function fastMix(routine: Routine): Mix {
  const product = routine.local("i64");
  return (hash, item) =>
    i64.xor(
      local.tee(product, i64.mul(i64.add(i64.rotl(hash, i64.const(25)), item), i64.const(goldenRatio))),
      i64.shrU(local.get(product), i64.const(32)),
    );
}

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
    local.set(value, i64.add(i64.rotl(local.get(0), i64.const(25)), i64.mul(local.get(1), i64.const(goldenRatio)))),
    stir(30, 0xbf58476d1ce4e5b9n),
    stir(27, 0x94d049bb133111ebn),
    i64.xor(local.get(value), i64.shrU(local.get(value), i64.const(31))),
  ];
  return builder.index;
}
