/**
 * Identifies a module by the content of its files, without running it, so that two machines can tell whether they have
 * the same code in different places. The files are found by scanning the text, which errs on the side of including more.
 */
import { createHash } from "node:crypto";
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
/** An import whose argument is not a string literal, or a file that is located from the module's own folder. */
const computedPath = /\b(?:import|require)\((?!\s*(["'`])[^"'`$]*\1\s*[,)])|\b__dirname\b|\bimport\.meta\.dirname\b/;
const siblingUrl = /\bnew URL\(\s*(["'`])([^"'`\n]+)\1\s*,\s*import\.meta\.url/g;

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
  const files = new Set([resolve(entry)]);
  // The set grows during iteration, which computes the transitive closure.
  for (const file of files) {
    digests.set(file, digestOfFile(file));
    const text = isScript(file) ? textOf(file).replace(typeImport, "") : "";
    const quoted = (pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[2]!);
    const found = [
      ...quoted(relativePath).flatMap((name) => locate(name, file) ?? []),
      ...quoted(siblingUrl).map((name) => resolve(dirname(file), name)),
      ...(computedPath.test(text) ? filesBelow(dirname(file)).filter(isScriptOrData) : []),
    ];
    for (const name of quoted(importedName)) {
      const target = isBuiltin(name) || /^lockstep(?:\/|$)/.test(name) ? undefined : locate(name, file);
      const folder = target && packageFolderOf(target);
      if (folder && folder !== packageFolderOf(file)) packages.add(`${name} ${versionOf(folder)}`);
      else if (target) found.push(target);
    }
    for (const path of found) if (disk.kind(path) === "file" && !path.endsWith(".spec")) files.add(path);
  }
  return {
    hash: createHash("sha256")
      .update([...digests.values(), ...packages].join("\n"))
      .digest("hex"),
    files: [...files],
    isUnchanged: () => [...digests].every(([file, digest]) => digestOfFile(file) === digest),
  };
}

const isScriptOrData = (path: string): boolean => isScript(path) || /\.(?:json|wasm)$/.test(path);

const packageFolderOf = (path: string): string | undefined =>
  /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(path)?.[0];

const versionOf = (folder: string): string =>
  /"version"\s*:\s*"([^"]*)"/.exec(textOf(join(folder, "package.json")))?.[1] ?? "";

function textOf(path: string): string {
  const bytes = disk.read(path);
  return "failure" in bytes ? "" : new TextDecoder().decode(bytes);
}
