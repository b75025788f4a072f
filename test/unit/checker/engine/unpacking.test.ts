/** Tests the generated unpacking code, which mostly uses SIMD, against plain shifts on random layouts of bit fields. */
import fc from "fast-check";
import { expect, it } from "vitest";
import { Area, type Compilation, Routine } from "../../../../src/checker/engine/code/routine.ts";
import { unpackWords } from "../../../../src/checker/engine/code/unpacking.ts";
import type { BitField, Plan } from "../../../../src/checker/engine/layout/plan.ts";
import { i32 } from "../../../../src/checker/engine/wasm/instructions.ts";
import { ModuleBuilder } from "../../../../src/checker/engine/wasm/module.ts";

const [wordsAddress, curAddress, nextAddress, frame] = [0, 1024, 2048, 4096];

function planOf(leaves: readonly { bits: number; low: number }[]): Plan {
  let [word, used] = [0, 0];
  const bits = leaves.map((leaf, cell): BitField => {
    if (used + leaf.bits > 32) [word, used] = [word + 1, 0];
    used += leaf.bits;
    return { ...leaf, cell, word, shift: used - leaf.bits };
  });
  return { bits, wordCount: word + 1, cellCount: bits.length } as unknown as Plan;
}

function instantiate(plan: Plan) {
  const module = new ModuleBuilder();
  const unit = { module, area: new Area(), runtime: { frame } } as unknown as Compilation;
  const routine = new Routine(unit, module.function("unpack", [], [], true));
  routine.finish(unpackWords(routine, plan, i32.const(wordsAddress), i32.const(curAddress), i32.const(nextAddress)));
  module.importMemory({ module: "test", name: "memory", initial: 1, maximum: 1, shared: false });
  const memory = new WebAssembly.Memory({ initial: 1, maximum: 1 });
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(module.bytes()), { test: { memory } });
  return { unpack: exports.unpack as () => void, ints: new Int32Array(memory.buffer) };
}

const leaf = (min: number, max: number) =>
  fc.record({ bits: fc.integer({ min, max }), low: fc.constantFrom(0, 0, 1, -7) });
const layouts = fc.oneof(
  ...[leaf(0, 3), leaf(0, 12), leaf(0, 32), leaf(15, 32)].map((one) =>
    fc.array(one, { minLength: 1, maxLength: 60, size: "max" }),
  ),
);
const states = fc.array(fc.int32Array({ minLength: 64, maxLength: 64 }), { minLength: 2, maxLength: 2 });

it("unpacks every field into both buffers, whatever its neighbours hold", () => {
  fc.assert(
    fc.property(layouts, states, (leaves, both) => {
      const plan = planOf(leaves);
      const { unpack, ints } = instantiate(plan);
      for (const words of both) {
        ints.set(words, wordsAddress / 4);
        unpack();
        const cells = plan.bits.map(({ word, shift, bits, low }) => (((words[word]! >>> shift) % 2 ** bits) + low) | 0);
        for (const address of [curAddress, nextAddress])
          expect([...ints.subarray(address / 4, address / 4 + cells.length + 1)]).toEqual([...cells, 0]);
      }
    }),
    { numRuns: 200, seed: 31 },
  );
});
