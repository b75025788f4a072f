/**
 * A program that counts work: how often each block of the checker runs while a model is prepared, as V8 counts for coverage.
 * The counts are the same on every machine. Only code that is loaded after the counting began has its blocks counted.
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

// What happens once happens here.
await workFor("state x: 0..3 = 0\n");
for (const name of process.argv.slice(2)) {
  const work: number[] = [];
  for (const count of [40, 80, 160]) work.push(await workFor(texts[name]!(count)));
  console.log(JSON.stringify({ name, work }));
}
