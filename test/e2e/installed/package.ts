/**
 * Packs the package and installs it in a temporary project outside this repository, so that the repository's
 * `node_modules` cannot hide a missing dependency. The result is cached by a hash of the package's inputs.
 */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";

const root = path.resolve(import.meta.dirname, "../../..");
const hash = (...texts: readonly (string | Buffer)[]) => {
  const sum = createHash("sha256");
  for (const text of texts) sum.update(text).update("\0");
  return sum.digest("hex").slice(0, 16);
};
/** The name prefix of all cached projects, also those of other checkouts. */
const projectPrefix = "lockstep-installed-";

/** Returns the folder of a project whose `node_modules` contains only this package and its solver. */
export async function installedProject(): Promise<string> {
  const { files } = JSON.parse(readFileSync(path.join(root, "package.json"), "utf8")) as { files: readonly string[] };
  const folders = files.map((pattern) => pattern.split("/")[0]!);
  const built = ["package.json", "package-lock.json", "tsconfig.json", "build.js", "licences", "types", "src"];
  // Most groups of tests run without the manual.
  const contents = [...built, "LICENSE", "README.md", ...folders.filter((name) => name !== "dist")]
    .map((name) => path.join(root, name))
    .filter(existsSync)
    .flatMap(filesBelow);
  const project = path.join(tmpdir(), projectPrefix + hash(...contents.flatMap((file) => [file, readFileSync(file)])));
  if (!existsSync(project)) await install(project);
  utimesSync(project, new Date(), new Date());
  return project;
}

const filesBelow = (entry: string): readonly string[] =>
  statSync(entry).isDirectory()
    ? readdirSync(entry)
        .sort()
        .flatMap((name) => filesBelow(path.join(entry, name)))
    : [entry];

async function install(project: string): Promise<void> {
  const draft = mkdtempSync(`${project}-`);
  const npm = (cwd: string, ...words: readonly string[]) =>
    promisify(execFile)("npm", [...words, "--silent"], { cwd, timeout: 280_000 });
  await npm(root, "pack", "--pack-destination", draft);
  const packed = readdirSync(draft).find((name) => name.endsWith(".tgz")) ?? "";
  writeFileSync(path.join(draft, "package.json"), JSON.stringify({ name: "elsewhere", private: true }));
  await npm(draft, "install", "--no-audit", "--no-fund", "--offline", "--omit=optional", `./${packed}`);
  // Offline, npm would install the optional solver only if its cache happens to have it.
  cpSync(path.join(root, "node_modules/z3-solver"), path.join(draft, "node_modules/z3-solver"), { recursive: true });
  try {
    renameSync(draft, project);
  } catch {
    rmSync(draft, { recursive: true }); // Another test installed it first.
  }
  removeUnusedProjects();
}

/** Removes the projects that no test has used for an hour. Concurrent tests may rename or remove a folder at any time. */
function removeUnusedProjects(): void {
  for (const name of readdirSync(tmpdir()).filter((entry) => entry.startsWith(projectPrefix))) {
    const folder = path.join(tmpdir(), name);
    const status = statSync(folder, { throwIfNoEntry: false });
    if (status && Date.now() - status.mtimeMs > 3_600_000) rmSync(folder, { recursive: true, force: true });
  }
}
