/**
 * A script that measures the work to prepare a model, as the sum of V8's block coverage counts. The counts are the same
 * on every machine. V8 only counts blocks in code that is loaded after coverage has started.
 */
import { Session } from "node:inspector";
import type { prepare } from "./prepare.ts";
import { texts } from "./texts.ts";

const session = new Session();
session.connect();
session.post("Profiler.enable");
session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
const checker = (await import(new URL("prepare.js", import.meta.url).href)) as { readonly prepare: typeof prepare };

async function workFor(text: string): Promise<number> {
  let work = 0;
  session.post("Profiler.takePreciseCoverage");
  await checker.prepare(`model Many\n${text}terminal when True\n`);
  session.post("Profiler.takePreciseCoverage", (_problem, { result }) => {
    for (const { functions } of result.filter(({ url }) => url.endsWith("prepare.js")))
      for (const { ranges } of functions) for (const { count } of ranges) work += count;
  });
  return work;
}

// Warm up, so that one-time initialization is not counted.
await workFor("state x: 0..3 = 0\n");
for (const name of process.argv.slice(2)) {
  const work: number[] = [];
  for (const count of [40, 80, 160]) work.push(await workFor(texts[name]!(count)));
  console.log(JSON.stringify({ name, work }));
}
