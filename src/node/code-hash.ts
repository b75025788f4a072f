/**
 * Identifies a module by the content of its files, without running it, so that two machines can tell whether they have
 * the same code in different places. The files are found by scanning the text, which errs on the side of including more.
 */
import { createHash } from "node:crypto";
import { realpathSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { disk } from "./host.ts";
import { createLoader } from "./user-module.ts";

export interface CodeIdentity {
  readonly hash: string;
  /** The absolute paths of the module and of the local files that it refers to. Equal code has them in the same order. */
  readonly files: readonly string[];
  /** Whether all these files still have the content that was hashed. */
  isUnchanged(): boolean;
}

export const isScript = (path: string): boolean => /\.[cm]?[jt]sx?$/.test(path);

/** Any relative path in quotes: it may be imported, or read as data. */
const relativePath = /(["'`])(\.\.?(?:\/[^"'`\n]*)?)\1/g;
const importedName = /\b(?:from|import|require)\s*\(?\s*(["'`])([^"'`\s.][^"'`\s]*)\1/g;
const typeImport = /^\s*(?:import|export)\s+type\s+(?:\{[^}]*\}|[\w$* ]+?)\s*from\s*["'][^"']*["']/gm;
/** An import whose argument is not a string literal. It may load any script in or below its file's folder. */
const computedImport = /\b(?:import|require)\((?!\s*(["'`])[^"'`$]*\1\s*[,)])/;
/** In a module that knows its own location, any quoted file name may be relative to it. */
const ownLocation = /\b__dirname\b|\bimport\.meta\b/;
const fileName = /(["'`])([\w@./-]+\.\w+)\1/g;

export function digestOfFile(path: string): string {
  const bytes = disk.read(path);
  return "failure" in bytes ? "" : createHash("sha256").update(bytes).digest("hex");
}

/** The files in and below a folder, except hidden ones and packages. */
export function filesBelow(folder: string, depth = 0): readonly string[] {
  return disk.list(folder).flatMap((name) => {
    const path = join(folder, name);
    if (name.startsWith(".") || name === "node_modules" || depth > 16) return [];
    return disk.kind(path) === "folder" ? filesBelow(path, depth + 1) : [path];
  });
}

/**
 * Hashes a module, the local files that it imports, and the versions of the packages that these import. Models are left
 * out, and so is Lockstep itself.
 */
export async function identifyCode(entry: string): Promise<CodeIdentity> {
  const loader = await createLoader(resolve(entry));
  const locate = (name: string, from: string): string | undefined => {
    const url = loader.esmResolve(name, { parentURL: from, try: true });
    return url?.startsWith("file:") ? fileURLToPath(url) : url;
  };
  const digests = new Map<string, string>();
  const packages = new Set<string>();
  /** By real path, because a symbolic link on one machine must not make a file count twice. */
  const files = new Map([[realpathSync(entry), resolve(entry)]]);
  // The map grows during iteration, which computes the transitive closure.
  for (const file of files.values()) {
    digests.set(file, digestOfFile(file));
    const text = isScript(file) ? textOf(file).replace(typeImport, "") : "";
    const quoted = (pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[2]!);
    const found = [
      ...quoted(relativePath).flatMap((name) => locate(name, file) ?? []),
      ...(ownLocation.test(text) ? quoted(fileName) : []).map((name) => resolve(dirname(file), name)),
      ...(computedImport.test(text) ? filesBelow(dirname(file)).filter(isScript) : []),
    ];
    for (const name of quoted(importedName)) {
      const target = isBuiltin(name) || /^lockstep(?:\/|$)/.test(name) ? undefined : locate(name, file);
      const folder = target && packageFolderOf(target);
      if (folder && folder !== packageFolderOf(file)) packages.add(`${name} ${versionOf(folder)}`);
      else if (target) found.push(target);
    }
    for (const path of found)
      if (disk.kind(path) === "file" && !path.endsWith(".spec") && !files.has(realpathSync(path)))
        files.set(realpathSync(path), path);
  }
  return {
    hash: createHash("sha256")
      .update([...digests.values(), ...packages].join("\n"))
      .digest("hex"),
    files: [...files.values()],
    isUnchanged: () => [...digests].every(([file, digest]) => digestOfFile(file) === digest),
  };
}

const packageFolderOf = (path: string): string | undefined =>
  /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(path)?.[0];

const versionOf = (folder: string): string =>
  /"version"\s*:\s*"([^"]*)"/.exec(textOf(join(folder, "package.json")))?.[1] ?? "";

function textOf(path: string): string {
  const bytes = disk.read(path);
  return "failure" in bytes ? "" : new TextDecoder().decode(bytes);
}
