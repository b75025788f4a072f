import { expect, it } from "vitest";
import { mayBeReadInBackground, parseFile } from "../../../../src/instrumentation/javascript/index.ts";

const common = `
  const list = [];
  const add = (job) => list.push(job);
  async function flush() { while (list.length > 0) await list.pop()(); }`;

it.each([
  ["afterEach(flush)", false],
  ["try { await search(); } finally { await flush(); }", false],
  ["afterEach(() => runAll(list))", false],
  ["expect(list).toHaveLength(2)", false],
  ["setTimeout(() => add(job))", false],
  ["setInterval(flush, 5)", true],
  ["const worker = { tick() { return flush(); } }; bus.on('tick', () => worker.tick())", true],
  ["ready.then(() => list.forEach((job) => job()))", true],
  ["(async () => { for (;;) { await sleep(5); await flush(); } })()", true],
  ["flush().catch(log)", true],
  ["const worker = new Worker(list)", true],
])("decides whether `%s` reads a list in the background", (text, expected) => {
  expect(mayBeReadInBackground(parseFile(`${common};${text}`, "a.js")!, "list")).toBe(expected);
});

it("assumes that an imported list is read in the background", () => {
  expect(mayBeReadInBackground(parseFile('import { list } from "a"; list.push(f)', "a.js")!, "list")).toBe(true);
});
