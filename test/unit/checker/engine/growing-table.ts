/** A visited table that a test can grow to any capacity. */
import { type EntryKind, type TableExports, tablePages, wholeLines } from "../../../../src/checker/engine/index.ts";
import { tableModule } from "../../../../src/checker/engine/search/table.ts";
import { TableWork } from "../../../../src/checker/search/compiled/table-work.ts";

export function createTable(capacity: number, kind: EntryKind = "plain") {
  const memory = new WebAssembly.Memory({ initial: 1, maximum: 65536, shared: true });
  const module = new WebAssembly.Module(tableModule(kind));
  const table = new WebAssembly.Instance(module, { table: { memory } }).exports as unknown as TableExports;
  const plan = new TableWork(TableWork.allocate());
  const setCapacity = (entries: number) => {
    memory.grow(tablePages(entries, kind) - memory.buffer.byteLength / 65536);
    table.setCapacity(wholeLines(entries, kind));
  };
  const resize = (entries: number) => {
    const before = table.capacity();
    setCapacity(entries);
    plan.startGrowth(table, kind, before, 1);
    plan.work(0, () => ({ table, memory }));
  };
  setCapacity(capacity);
  return { table, setCapacity, resize, memory };
}
