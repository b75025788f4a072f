/**
 * Generates the code that follows the views of a guided walk's states. A view is a hash of what one group of properties
 * reads of the global variables and of one process. Each watched cell adds a term to the sums of its groups and owner,
 * so a step costs little more than the cells that it changes.
 */
import { copyCells } from "../code/values.ts";
import type { ViewLayout } from "../layout/views.ts";
import { type Code, call, i32, local, select, v128 } from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";
import { block, jumpIf, Label, when } from "../wasm/structure.ts";
import { addToField, field, recordBytes, recordEntry, setField, viewEntry, type WalkMemory } from "./memory.ts";
import type { ProbeParts } from "./steps.ts";
import { eachAddress, folded, localOf, repeatWhile } from "./variables.ts";

export interface ViewTracking {
  /** Makes the current state the first of a walk. */
  readonly start: Code;
  /** Records the views that the step to the current state has entered. */
  readonly observe: Code;
  /** The initial contents of its private memory, which ends at `end`. */
  readonly tables: readonly { readonly address: number; readonly values: readonly number[] }[];
  readonly end: number;
}

/** Byte offsets in the entry of four adjacent cells: their last values, their address, and a `cellEntry` for each. */
const blockEntry = { values: 0, address: 16, cells: 32, bytes: 112 } as const;
/** `from` and `to` delimit a list of the addresses of the cell's sums. It is empty for a cell that is not watched. */
const cellEntry = { key: 0, isSize: 4, term: 8, from: 12, to: 16, bytes: 20 } as const;
const sumEntry = { value: 0, isChanged: 4, bytes: 8 } as const;

export function defineViews(parts: ProbeParts, memory: WalkMemory, views: ViewLayout): ViewTracking {
  const { module, addresses } = parts;
  const watched = new Map(views.cells.map((one) => [one.cell, one]));
  const firstCells = [...new Set(views.cells.map(({ cell }) => cell & ~3))];
  const blocks = (memory.end + 15) & ~15;
  const sums = blocks + blockEntry.bytes * firstCells.length;
  const lists = sums + sumEntry.bytes * views.groupCount * views.ownerCount;
  const listed: number[] = [];
  const entryOf = (cell: number): readonly number[] => {
    const { key = 0, use = "value", owner = 0, groups = [] } = watched.get(cell) ?? {};
    const from = lists + 4 * listed.length;
    listed.push(...groups.map((group) => sums + sumEntry.bytes * (group * views.ownerCount + owner)));
    return [key + 1, Number(use === "size"), 0, from, lists + 4 * listed.length];
  };
  const values = firstCells.flatMap((first) => [
    ...[0, 0, 0, 0, addresses.current + 4 * first, 0, 0, 0],
    ...[0, 1, 2, 3].flatMap((lane) => entryOf(first + lane)),
  ]);
  const mix = defineMix(module);
  const update = defineUpdate(module, [blocks, sums], mix);
  const start = module.function("start views");
  start.body = when(
    call(update),
    eachAddress(start, [sums, lists], sumEntry.bytes, (sum) => i32.store(sum, i32.const(0), sumEntry.isChanged)),
  );
  return {
    start: call(start.index),
    observe: when(call(update), call(defineObserve(parts, memory, views, sums, mix))),
    tables: [
      { address: blocks, values },
      { address: lists, values: listed },
    ],
    end: lists + 4 * listed.length,
  };
}

/** (hash, value) → a new hash */
function defineMix(module: ModuleBuilder): number {
  const mix = module.function("mix view", ["i32", "i32"], ["i32"]);
  const hash = localOf(mix);
  mix.body = [
    hash.set(i32.mul(i32.add(i32.mul(local.get(0), i32.const(0x9e3779b1)), local.get(1)), i32.const(0x85ebca6b))),
    hash.set(i32.mul(folded(hash, 15), i32.const(0xc2b2ae35))),
    folded(hash, 13),
  ];
  return mix.index;
}

/** () → whether a watched cell has changed. Brings the sums up to date. */
function defineUpdate(module: ModuleBuilder, blocks: readonly [number, number], mix: number): number {
  const update = module.function("update views", [], ["i32"]);
  const [lanes, cell, value, term] = [localOf(update), localOf(update), localOf(update), localOf(update)];
  const [sum, isChanged] = [localOf(update), localOf(update)];
  const of = (name: keyof typeof cellEntry): Code => i32.load(cell.get, blockEntry.cells + cellEntry[name]);
  update.body = [
    eachAddress(update, blocks, blockEntry.bytes, (block) => {
      const current = v128.load(i32.load(block, blockEntry.address));
      const lane = i32.ctz(lanes.get);
      return [
        lanes.set(i32.xor(v128.bitmask32(v128.equal32(current, v128.load(block, blockEntry.values))), i32.const(15))),
        repeatWhile(lanes.get, [
          v128.store(block, current, blockEntry.values),
          cell.set(i32.add(block, i32.mul(lane, i32.const(cellEntry.bytes)))),
          value.set(i32.load(i32.add(block, i32.shl(lane, i32.const(2))), blockEntry.values)),
          term.set(call(mix, of("key"), select(i32.popcnt(value.get), value.get, of("isSize")))),
          term.set(select(term.get, i32.const(0), value.get)),
          eachAddress(update, [of("from"), of("to")], 4, (at) => [
            sum.set(i32.load(at)),
            i32.store(
              sum.get,
              i32.add(i32.load(sum.get, sumEntry.value), i32.sub(term.get, of("term"))),
              sumEntry.value,
            ),
            i32.store(sum.get, i32.const(1), sumEntry.isChanged),
            isChanged.set(i32.const(1)),
          ]),
          i32.store(cell.get, term.get, blockEntry.cells + cellEntry.term),
          lanes.set(i32.and(lanes.get, i32.sub(lanes.get, i32.const(1)))),
        ]),
      ];
    }),
    isChanged.get,
  ];
  return update.index;
}

/** () → (). Counts a visit of each view whose sums have changed, and records the state unless a shallower one is known. */
function defineObserve(
  { module, compiled, addresses }: ProbeParts,
  { table }: WalkMemory,
  { groupCount, ownerCount }: ViewLayout,
  sums: number,
  mix: number,
): number {
  const observe = module.function("observe views");
  const [first, isGlobal, key] = [localOf(observe), localOf(observe), localOf(observe)];
  const [entry, record] = [localOf(observe), localOf(observe)];
  const { wordCount } = compiled.layout;
  const tableBytes = table.to - table.from;
  const of = (name: keyof typeof viewEntry): Code => i32.load(entry.get, table.from + viewEntry[name]);
  const put = (name: keyof typeof viewEntry, value: Code): Code =>
    i32.store(entry.get, value, table.from + viewEntry[name]);
  const findEntry = [
    entry.set(i32.and(i32.mul(key.get, i32.const(viewEntry.bytes)), i32.const(tableBytes - 1))),
    repeatWhile(
      i32.and(i32.ne(of("key"), key.get), i32.ne(of("key"), i32.const(0))),
      entry.set(i32.and(i32.add(entry.get, i32.const(viewEntry.bytes)), i32.const(tableBytes - 1))),
    ),
    when(i32.eqz(of("key")), [
      put("key", key.get),
      put("length", field("length")),
      addToField("viewCount", i32.const(1)),
    ]),
  ];
  const countVisit = [
    when(i32.eqz(of("visits")), [
      i32.store(field("touchedEnd"), i32.add(entry.get, i32.const(table.from))),
      addToField("touchedEnd", i32.const(4)),
    ]),
    put("visits", i32.add(of("visits"), i32.const(1))),
  ];
  const recordState = when(i32.eqz(record.get), [
    record.set(field("recordsEnd")),
    setField("recordsEnd", i32.add(record.get, i32.const(recordBytes(wordCount)))),
    i32.store(record.get, field("walk"), recordEntry.walk),
    i32.store(record.get, field("length"), recordEntry.length),
    copyCells(
      { base: record.get, offset: recordEntry.words },
      { base: i32.const(0), offset: addresses.parent },
      wordCount,
    ),
  ]);
  const groupBytes = sumEntry.bytes * ownerCount;
  observe.body = eachAddress(observe, [0, groupCount], 1, (group) => [
    first.set(i32.add(i32.const(sums), i32.mul(group, i32.const(groupBytes)))),
    isGlobal.set(i32.load(first.get, sumEntry.isChanged)),
    eachAddress(observe, [first.get, i32.add(first.get, i32.const(groupBytes))], sumEntry.bytes, (sum) => {
      const done = new Label("observed");
      return block(done, [
        jumpIf(i32.eqz(i32.or(isGlobal.get, i32.load(sum, sumEntry.isChanged))), done),
        i32.store(sum, i32.const(0), sumEntry.isChanged),
        key.set(i32.shrU(call(mix, i32.load(first.get, sumEntry.value), i32.load(sum, sumEntry.value)), i32.const(2))),
        // A view is its group modulo the number of groups, so that views of two groups never collide.
        key.set(i32.add(i32.sub(key.get, i32.remU(key.get, i32.const(groupCount))), i32.add(group, i32.const(1)))),
        [findEntry, countVisit],
        jumpIf(i32.gtU(field("length"), of("length")), done),
        [recordState, put("length", field("length")), put("record", record.get)],
      ]);
    }),
  ]);
  return observe.index;
}
