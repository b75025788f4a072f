/**
 * Tests concurrent insertion: when several threads insert the same fingerprints, each is new for exactly one thread.
 */
import { Worker } from "node:worker_threads";
import { expect, it } from "vitest";
import { type TableExports, tablePages, wholeLines } from "../../../../src/checker/engine/index.ts";
import { tableModule } from "../../../../src/checker/engine/search/table.ts";

const count = 400_000;

/** The code of each thread. All threads start together and insert the same sequence. */
const code = `
const { parentPort, workerData: { module, memory, gate, count, threads, seed } } = require("node:worker_threads");
const { number, insert = (one) => Number(number(one, arrived) === arrived) } = new WebAssembly.Instance(module, { table: { memory } }).exports;
const arrived = Atomics.add(gate, 0, 1) + 1;
if (arrived === threads) Atomics.notify(gate, 0);
else while (Atomics.load(gate, 0) < threads) Atomics.wait(gate, 0, Atomics.load(gate, 0), 10);
let entered = 0;
let state = BigInt(seed);
for (let index = 0; index < count; index++) {
  state = BigInt.asUintN(64, state * 6364136223846793005n + 1442695040888963407n);
  const mixed = BigInt.asUintN(64, (state ^ (state >> 29n)) * 0xbf58476d1ce4e5b9n);
  entered += insert(BigInt.asIntN(64, mixed ^ (mixed >> 32n)) || 1n);
}
parentPort.postMessage(entered);
`;

function enterAll(workerData: object): Promise<number> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(code, { eval: true, workerData });
    worker.on("message", (entered: number) => resolve(entered));
    worker.on("error", reject);
  });
}

it.each([
  [2, "plain"],
  [3, "plain"],
  [2, "numbered"],
] as const)("%i threads insert nothing twice into a %s table", async (threads, kind) => {
  for (const seed of [1, 2, 3]) {
    const capacity = wholeLines(count / 0.8, kind);
    const memory = new WebAssembly.Memory({ initial: tablePages(capacity, kind), maximum: 65536, shared: true });
    const module = new WebAssembly.Module(tableModule(kind));
    const table = new WebAssembly.Instance(module, { table: { memory } }).exports as unknown as TableExports;
    table.resize(capacity);
    const gate = new Int32Array(new SharedArrayBuffer(4));
    const data = { module, memory, gate, count, threads, seed };
    const entered = await Promise.all(Array.from({ length: threads }, () => enterAll(data)));
    expect(entered.reduce((sum, number) => sum + number, 0)).toBe(count);
  }
});
