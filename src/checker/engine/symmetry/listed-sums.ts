/**
 * Maintains the record of a network with sorted slots like `network-sums.ts`, but adds only the selection sums, which
 * are a fifth of a record. It lists the envelopes' records, so that their fingerprint pairs can be added once a
 * permutation has been selected:
 *
 *     | the envelopes of the state being expanded ... | the changes of its successor ... |
 *
 * Each item is the address of a record, and then 0 to add it or -1 to subtract it.
 */
import type { Compilation, Routine } from "../code/routine.ts";
import type { SlotsPlan } from "../layout/plan.ts";
import { type Code, call, global, i32, local, v128 } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import { defineRecordOfCode, type EnvelopeHash } from "./envelope-records.ts";
import { addSlots, compareSlots } from "./envelope-sums.ts";
import { type ImageSums, keyWordsOf } from "./image-sums.ts";
import { defineAdjust, type NetworkSums, type StateAddresses } from "./network-sums.ts";
import { RecordPool } from "./record-pool.ts";

const itemBytes = 8;

/** Listing this many envelopes is faster than finding those that changed. */
const maxScannedSlots = 4;

export function defineListedSums(
  unit: Compilation,
  sums: ImageSums,
  plan: SlotsPlan,
  { past, next }: StateAddresses,
  hash: EnvelopeHash,
): NetworkSums {
  const { module, area, runtime } = unit;
  // At worst, a step removes all envelopes of a full network and fills it again.
  const maxItems = 3 * plan.slots;
  const pool = new RecordPool(unit, sums, keyWordsOf(plan), maxItems);
  const recordOf = defineRecordOfCode(unit, sums, plan, hash, pool);
  const list = runtime.frame + area.take(itemBytes * maxItems);
  const [known, parentRecord] = [module.global("i32"), module.global("i32")];
  const [end, parentEnd] = [module.global("i32"), module.global("i32")];
  const include: ImageSums["combine"] = (to, from, sign, changed) => [
    sums.combine(to, from, sign, changed, sums.selectionVectors),
    i32.store(global.get(end), local.get(changed), list),
    i32.store(global.get(end), i32.const(sign === "+" ? 0 : -1), list + 4),
    global.set(end, i32.add(global.get(end), i32.const(itemBytes))),
  ];
  const addAll = defineAdjust(unit, plan, (both) => addSlots(both, plan, recordOf), include);
  const adjust = defineAdjust(unit, plan, (both) => compareSlots(both, plan, recordOf), include);
  const [zeros, before, after] = [sums.allocate(1), sums.allocate(1), sums.allocate(1)];
  const scan = (keys: Code, state: number): Code => [
    global.set(end, i32.const(0)),
    call(addAll, keys, ...[0, state, zeros, before].map((address) => i32.const(address))),
  ];
  const update = (keys: Code): Code => [
    when(i32.eqz(global.get(known)), [
      global.set(known, i32.const(1)),
      global.set(parentRecord, scan(keys, past)),
      global.set(parentEnd, global.get(end)),
    ]),
    global.set(end, global.get(parentEnd)),
    call(adjust, keys, i32.const(past), i32.const(next), global.get(parentRecord), i32.const(after)),
  ];
  const record = (keys: Code): Code => [
    when(pool.isFull, [pool.clear, global.set(known, i32.const(0))]),
    plan.slots <= maxScannedSlots ? scan(keys, next) : update(keys),
  ];
  const pair = (routine: Routine, offset: Code): Code => {
    const [item, sum, sign] = [routine.local(), routine.local("v128"), routine.local("v128")];
    const [again, done] = [new Label("items"), new Label("no more items")];
    const term = sums.pair(i32.load(local.get(item), list), offset);
    return [
      local.set(sum, v128.splat32(i32.const(0))),
      local.set(item, i32.const(0)),
      block(
        done,
        loop(again, [
          jumpIf(i32.eq(local.get(item), global.get(end)), done),
          local.set(sign, v128.loadSplat32(local.get(item), list + 4)),
          local.set(sum, v128.add64(local.get(sum), v128.sub64(v128.xor(term, local.get(sign)), local.get(sign)))),
          local.set(item, i32.add(local.get(item), i32.const(itemBytes))),
          jump(again),
        ]),
      ),
      local.get(sum),
    ];
  };
  return { record, known, pair };
}
