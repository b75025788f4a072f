/**
 * `npm run test:extended -- [NAME or PATH…]`: runs the extended tier, or the tests of some models, protocols and files.
 * Its shards divide the tests of a file, because one file can take an hour.
 */
import { randomInt } from "node:crypto";
import { existsSync } from "node:fs";
import { reject, scriptArguments } from "../script-options.ts";
import { testFilesOfCopy } from "./frozen-copy.ts";
import { pathOf } from "./recorder.ts";
import { Run, runOptions } from "./run.ts";
import { isAbout, isInShard, pathPartOf } from "./selection.ts";

const options = { ...runOptions, seed: { type: "string" } } as const;
const { values, positionals } = scriptArguments("test:extended", options, "[MODEL, PROTOCOL or PATH …]");
const seed = values.seed ?? process.env.LOCKSTEP_SEED ?? String(randomInt(2, 1_000_000));
if (!/^\d{1,9}$/.test(seed)) reject(`--seed takes an integer of up to nine digits, not \`${seed}\`.`);
process.env.LOCKSTEP_SEED = seed;
const operands = positionals.map(pathPartOf);
const run = new Run("extended", values, operands, [values.shard, operands.toSorted()]);

const files = (await testFilesOfCopy()).flatMap(({ path, tier }) => (tier === "extended" ? path : []));
const parts = operands.filter((one) => one.includes("/") && files.some((file) => file.includes(one)));
const models = operands.filter((one) => !parts.includes(one));
const missing = models.find((one) => one.includes("/") && !existsSync(one));
if (missing) reject(`\`${missing}\` is neither a committed model or protocol, nor part of a path in test/extended.`);
const isWholeFile = (file: string) => operands.length === 0 || parts.some((part) => file.includes(part));

const vitest = await run.startVitest({ needsClients: true });
const candidates = files.filter((file) => models.length > 0 || isWholeFile(file));
const specifications = (await vitest.globTestSpecifications()).filter((one) => candidates.includes(pathOf(one)));
console.log(`Loading ${specifications.length} files to select their tests.`);
const testModules = await run.collect(vitest, specifications);
const all = testModules
  .flatMap((module) => [...module.children.allTests()])
  .map(({ id, module, fullName }) => ({ id, file: pathOf(module), name: `${pathOf(module)} > ${fullName}` }));
// A file that cannot be loaded might have selected tests, so it runs, and fails.
const unloaded = candidates.filter(
  (file) => !all.some((test) => test.file === file) || testModules.some((one) => pathOf(one) === file && !one.ok()),
);
for (const model of models)
  if (unloaded.length === 0 && !all.some(({ name }) => isAbout(name, model)))
    reject(`No extended test is about \`${model}\`. Name a model, a protocol, or a path in test/extended.`);
const selected = all
  .filter(({ file, name }) => isWholeFile(file) || models.some((model) => isAbout(name, model)))
  // Each shard has its copy in another folder.
  .filter(({ name }) => isInShard(name.replaceAll(process.cwd(), ""), run.shard));
if (selected.length + unloaded.length === 0) reject(`Shard ${values.shard} is empty. Use fewer shards.`);

console.log(`${selected.length} extended tests, shard ${values.shard}, seed ${seed}`);
if (values.list) {
  for (const { file, name } of selected) console.log(`${run.statusOf(file).padEnd(8)} ${name}`);
  await vitest.exit();
  if (unloaded.length > 0) reject(`Cannot load ${unloaded.join(", ")}. Run without --list to see why.`);
} else {
  const due = run.select([...new Set([...selected.map(({ file }) => file), ...unloaded])]);
  const idsIn = (file: string) =>
    unloaded.includes(file) ? undefined : selected.filter((test) => test.file === file).map(({ id }) => id);
  await run.execute(
    vitest,
    specifications
      .filter((one) => due.includes(pathOf(one)))
      .map((one) => one.project.createSpecification(one.moduleId, { testIds: idsIn(pathOf(one)) })),
  );
}
