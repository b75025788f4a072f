/**
 * `npm run test:extended -- [NAME…]`: runs the extended tier, or the tests of the named models and protocols, or one
 * shard of either. It prints its seed, and after a failure the command that repeats the run.
 */
import { randomInt } from "node:crypto";
import { createVitest } from "vitest/node";
import { reject, scriptArguments } from "../script-options.ts";
import { isAbout, isInShard, parseShard } from "../selection.ts";

const { values, positionals: subjects } = scriptArguments(
  "test:extended",
  {
    /** `3/20` selects the third of 20 shards. */
    shard: { type: "string", default: "1/1" },
    /** The default is a fresh seed. */
    seed: { type: "string" },
    /** Prints the selected tests instead of running them. */
    list: { type: "boolean" },
  },
  "[MODEL or PROTOCOL …]",
);

const shard = parseShard(values.shard) ?? reject(`--shard takes INDEX/COUNT, such as 3/20, not \`${values.shard}\`.`);
const seed = values.seed ?? process.env.LOCKSTEP_SEED ?? String(randomInt(2, 1_000_000));
if (!/^\d{1,9}$/.test(seed)) reject(`--seed takes an integer of up to nine digits, not \`${seed}\`.`);
process.env.LOCKSTEP_SEED = seed;

const vitest = await createVitest("test", { project: "extended", watch: false, hideSkippedTests: true });
await vitest.standalone();
const { testModules, unhandledErrors } = await vitest.collectTests(await vitest.globTestSpecifications());
const errors = [...unhandledErrors, ...testModules.flatMap((module) => module.errors())];
if (errors.length > 0) {
  console.error("The extended tests cannot be loaded.", ...errors);
  process.exit(1);
}

const all = testModules
  .flatMap((module) => [...module.children.allTests()])
  .map(({ id, module, fullName }) => ({ id, module, name: `${module.relativeModuleId} > ${fullName}` }));
for (const subject of subjects)
  if (!all.some(({ name }) => isAbout(name, subject)))
    reject(`No extended test is about \`${subject}\`. Name a file in models, or a folder in src/protocols.`);
const selected = all
  .filter(({ name }) => subjects.length === 0 || subjects.some((subject) => isAbout(name, subject)))
  .filter(({ name }) => isInShard(name, shard));
if (selected.length === 0) reject(`Shard ${values.shard} is empty. Use fewer shards.`);

console.log(`${selected.length} of ${all.length} extended tests, shard ${values.shard}, seed ${seed}`);
if (values.list) for (const { name } of selected) console.log(name);
else {
  const specifications = testModules.flatMap((module) => {
    const testIds = selected.filter((test) => test.module === module).map(({ id }) => id);
    return testIds.length > 0 ? [module.project.createSpecification(module.moduleId, { testIds })] : [];
  });
  await vitest.runTestSpecifications(specifications);
  const again = ["npm run test:extended --", ...subjects, "--shard", values.shard, "--seed", seed];
  if (process.exitCode) console.log(`again: ${again.join(" ")}`);
}
await vitest.close();
