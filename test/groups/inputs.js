/** Lists and hashes the inputs of the groups and of the subjects of large cases, which `turbo.jsonc` declares. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path/posix";

const turbo = createRequire(import.meta.url).resolve("turbo/bin/turbo");
const isFile = (path) => existsSync(path) && statSync(path).isFile();
const isTest = (file) => /^test\/.*\.test\.ts$/.test(file);

/** Returns the entries of a `node_modules` folder, without the caches that tools keep there. */
export const installedIn = (folder) => readdirSync(folder).filter((name) => !/^\.(?:cache|.*vite)/.test(name));

/** Returns the files in `node_modules` that npm has not installed, such as Prisma's generated client. */
function generatedBeside(lockFile) {
  const [folder, lock] = [dirname(lockFile), readFileSync(lockFile, "utf8")];
  return installedIn(folder)
    .flatMap((name) => (name[0] === "@" ? readdirSync(join(folder, name)).map((one) => join(name, one)) : name))
    .filter((name) => name !== ".bin" && !lock.includes(`"node_modules/${name}"`))
    .map((name) => join(folder, name))
    .flatMap((path) => (isFile(path) ? path : readdirSync(path, { recursive: true }).map((one) => join(path, one))));
}

/** Returns `files` and the helpers, protocols and models whose paths they quote, at any depth. */
function withReferences(files) {
  const found = new Set(files);
  // The table of all protocols would make each protocol an input of every other.
  for (const file of found)
    if (/(?<!protocols\/subjects)\.(?:[cm]?[jt]s|spec)$/.test(file))
      for (const [, quoted] of readFileSync(file, "utf8").matchAll(/"([\w./-]+\.(?:[cm]?[jt]s|spec|jsonc))"/g)) {
        const target = [join(dirname(file), quoted), join(quoted)].find(isFile);
        if (target && !/^src\/(?!protocols)|^dist|node_modules/.test(target)) found.add(target);
      }
  return [...found];
}

/** Whether a test file, or a helper of it such as `largeIf`, tags a case as large. */
export const hasLargeCases = (test) =>
  withReferences([test]).some((file) => /\btags\b[^;]*"large"|@module-tag\s/.test(readFileSync(file, "utf8")));

/** Divides the task `large:protocols` into one subject for each protocol. Any other task is one subject. */
function subjectsOf(name, candidates, files) {
  const tests = candidates.filter(hasLargeCases);
  // Turborepo adds its two files to the inputs of every task.
  const ignored = [...candidates, "package.json", "turbo.jsonc"];
  const declared = ["package-lock.json", ...files.filter((file) => !ignored.includes(file))];
  if (name !== "protocols") return [{ name, tests, files: [...declared, ...withReferences(tests)] }];
  const common = declared.filter((file) => !file.startsWith("src/protocols/"));
  return tests.map((test) => {
    const protocol = basename(test, ".test.ts");
    const own = declared.filter((file) => file.startsWith(`src/protocols/${protocol}/`));
    const roots = [test, ...own, `test/unit/protocols/subjects/${protocol}.ts`].filter(isFile);
    return { name: protocol, tests: [test], files: [...common, ...withReferences(roots)] };
  });
}

/**
 * Describes the tasks of one `kind`, `group` or `large`, in the working directory. A task has the `files` with which it
 * runs, and `parts` whose passes are recorded separately: the group itself, or subjects. A part has `tests` and its
 * own `files`. Given the programs' `versions`, it has the `hash` of all these and of the environment.
 */
export function describeTasks(kind, versions) {
  const ids = readFileSync("turbo.jsonc", "utf8").match(new RegExp(`(?<=")${kind}:[\\w-]+(?=":)`, "g"));
  const env = { ...process.env, TURBO_TELEMETRY_DISABLED: "1" };
  const words = [turbo, "run", "files:all", "files:installed-clients", ...ids, "--cache=local:", "--dry-run=json"];
  const plan = JSON.parse(execFileSync(process.execPath, words, { env, maxBuffer: 2 ** 28, stdio: "pipe" }));
  const taskOf = (id) => plan.tasks.find(({ task }) => task === id);
  const filesOf = (id) => [...Object.keys(taskOf(id).inputs), ...taskOf(id).dependencies.flatMap(filesOf)];
  const digests = new Map();
  function digestOf(file) {
    if (digests.has(file) || !isFile(file)) return digests.get(file);
    // Generated code names the checkout, but another clone must get the same hash.
    const text = file.includes("node_modules/") && readFileSync(file, "latin1").replaceAll(process.cwd(), "");
    const hash = createHash("sha256").update(text || readFileSync(file));
    return digests.set(file, [file, statSync(file).mode & 0o100, hash.digest("hex")]).get(file);
  }
  function withHash(part) {
    const generated = part.files.filter((file) => file.endsWith("/.package-lock.json")).flatMap(generatedBeside);
    const contents = [...new Set([...part.files, ...generated])].sort().map(digestOf);
    const inputs = [kind, part.tests, contents, versions, plan.globalCacheInputs.environmentVariables.configured];
    return { ...part, hash: createHash("sha256").update(JSON.stringify(inputs)).digest("hex").slice(0, 16) };
  }
  const testsOf = (id) => Object.keys(taskOf(id).inputs).filter(isTest);
  return ids.map((id, at) => {
    const taken = ids.slice(at + 1).flatMap((later) => (later === "group:node" ? [] : testsOf(later)));
    const own = Object.keys(taskOf(id).inputs).filter((file) => !taken.includes(file));
    const inputs = [...own, ...taskOf(id).dependencies.flatMap(filesOf)];
    const [name, tests] = [id.split(":")[1], own.filter(isTest)];
    const parts = kind === "group" ? [{ name, tests, files: inputs }] : subjectsOf(name, tests, inputs);
    const files = kind === "group" ? inputs : ["files:all", "files:installed-clients"].flatMap(filesOf);
    return { name, files: [...new Set(files)].filter(existsSync), parts: versions ? parts.map(withHash) : parts };
  });
}
