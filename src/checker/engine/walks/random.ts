/** Generates the random numbers of a guided walk. The generator is `sfc32`. */
import { type Code, call, drop, i32, i64, local, select } from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";
import type { WalkMemory } from "./memory.ts";
import { eachAddress, folded, globalOf, localOf } from "./variables.ts";

const warmUp = 15;
/** In each walk, a process is slow or fast. Its steps have this weight among the steps of one action. */
const speeds = { slow: 1, fast: 3 };

/** Exports `seed` and `draw` (see `WalkExports`), and returns a generator of calls to `draw`. */
export function defineRandom(module: ModuleBuilder, memory: WalkMemory): (bound: Code) => Code {
  const [a, b, c, counter] = [globalOf(module), globalOf(module), globalOf(module), globalOf(module)];
  const draw = module.function("draw", ["i32"], ["i32"], true);
  const result = localOf(draw);
  draw.body = [
    result.set(i32.add(i32.add(a.get, b.get), counter.get)),
    counter.add(i32.const(1)),
    a.set(folded(b, 9)),
    b.set(i32.mul(c.get, i32.const(9))),
    c.set(i32.add(i32.rotl(c.get, i32.const(21)), result.get)),
    i32.wrap(i64.shrU(i64.mul(i64.extendU(result.get), i64.extendU(local.get(0))), i64.const(32))),
  ];
  const seed = module.function("seed", ["i32", "i32", "i32"], [], true);
  seed.body = [
    [a, b, c].map((word, at) => word.set(local.get(at))),
    counter.set(i32.const(1)),
    eachAddress(seed, [0, warmUp], 1, () => drop(call(draw.index, i32.const(1)))),
    eachAddress(seed, [memory.speeds.from, memory.speeds.to], 4, (at) =>
      i32.store(at, select(i32.const(speeds.fast), i32.const(speeds.slow), call(draw.index, i32.const(2)))),
    ),
  ];
  return (bound) => call(draw.index, bound);
}
