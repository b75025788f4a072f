/** `npm run test:full -- [PATH…]`: runs the unit and integration tiers, or their files whose paths contain a `PATH`. */
import { reject, scriptArguments } from "../script-options.ts";
import { testFilesOfCopy } from "./frozen-copy.ts";
import { pathOf } from "./recorder.ts";
import { Run, runOptions } from "./run.ts";
import { isInShard, pathPartOf } from "./selection.ts";

const { values, positionals } = scriptArguments("test:full", runOptions, "[PATH …]");
const parts = positionals.map(pathPartOf);
const run = new Run("full", values, parts);

const all = (await testFilesOfCopy()).filter(({ tier }) => tier !== "extended");
for (const part of parts)
  if (!all.some(({ path }) => path.includes(part)))
    reject(`No committed unit or integration test has \`${part}\` in its path. --list prints the paths.`);
const files = all
  .map(({ path }) => path)
  .filter((path) => (parts.length === 0 || parts.some((part) => path.includes(part))) && isInShard(path, run.shard))
  .sort();
if (files.length === 0) reject(`Shard ${values.shard} is empty. Use fewer shards.`);

if (values.list) for (const file of files) console.log(`${run.statusOf(file).padEnd(8)} ${file}`);
else {
  const due = new Set(run.select(files));
  if (due.size > 0) {
    const vitest = await run.startVitest({
      needsClients: all.some(({ path, tier }) => due.has(path) && tier !== "unit"),
    });
    const specifications = (await vitest.globTestSpecifications()).filter((one) => due.has(pathOf(one)));
    await run.execute(vitest, specifications);
  }
}
