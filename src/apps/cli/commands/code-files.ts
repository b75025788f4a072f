/**
 * Finds the files that `check code` analyzes: TypeScript and JavaScript below the given folders, except tests,
 * declaration files and node_modules. Files that they import by relative path are also read, for context only.
 */
import { dirname, join, normalize } from "node:path";
import type { Diagnostic } from "../../../base/source/index.ts";
import type { CodeFile } from "../../../conformance/static/code.ts";
import { filesBelow, readSource } from "../../../host/files.ts";
import type { Host } from "../../../host/host.ts";

const extensions = [".ts", ".tsx", ".mts", ".cts", ".js", ".jsx", ".mjs", ".cjs"];
/** The maximum number of files to read, including imported ones. */
const maxFiles = 2000;

export function readCodeFiles(
  host: Host,
  paths: readonly string[],
): { readonly files: readonly CodeFile[]; readonly diagnostics: readonly Diagnostic[] } {
  const files = new Map<string, CodeFile>();
  const diagnostics: Diagnostic[] = [];
  const read = (path: string, isChecked: boolean) => {
    if (files.has(path) || files.size > maxFiles) return;
    const found = readSource(host, path);
    // A string in valid code may have a zero byte, but a binary file has one in its first line.
    if ("source" in found && isChecked && /^[^\n"'`]*\0/.test(found.source.text))
      diagnostics.push({ rule: "not-text", message: `\`${path}\` is not text`, hint: "save it as UTF-8" });
    else if ("source" in found) files.set(path, { source: found.source, isChecked });
    else if (isChecked || hasCodeExtension(path)) diagnostics.push(found.diagnostic);
  };
  for (const given of paths) {
    const path = normalize(given);
    const kind = host.kind(path);
    const below =
      kind === "folder" ? filesBelow(host, path, isCheckedCode) : { files: kind ? [path] : [], diagnostics: [] };
    for (const file of below.files.toSorted()) read(file, true);
    diagnostics.push(...below.diagnostics);
    if (kind === undefined) diagnostics.push({ rule: "missing-file", message: `no such file or folder: \`${path}\`` });
    else if (below.files.length + below.diagnostics.length === 0)
      diagnostics.push({ rule: "no-code", message: `no TypeScript or JavaScript files found in \`${path}\`` });
  }
  const queue = [...files.values()];
  for (let file = queue.shift(); file; file = queue.shift())
    for (const path of importsOf(file.source.text, file.source.path, host)) {
      if (files.has(path)) continue;
      read(path, false);
      const known = files.get(path);
      if (known) queue.push(known);
    }
  if (files.size > maxFiles)
    diagnostics.push({
      rule: "usage",
      message: `the code and its imports have more than ${maxFiles.toLocaleString("en")} files`,
      hint: "name only the folders or files that implement the model",
    });
  return { files: [...files.values()], diagnostics };
}

const hasCodeExtension = (name: string): boolean => extensions.some((extension) => name.endsWith(extension));
const isCheckedCode = (name: string): boolean =>
  hasCodeExtension(name) && !/\.d\.[mc]?ts$|[._-](test|spec)\.[mc]?[tj]sx?$/.test(name);

/** Resolves the relative imports of a file, either literally or as a bundler would. */
function importsOf(text: string, path: string, host: Host): readonly string[] {
  const specifiers = [...text.matchAll(/\bfrom\s*["'](\.[^"']+)["']|\bimport\s*\(?\s*["'](\.[^"']+)["']/g)];
  return specifiers.flatMap(([, named, bare]) => {
    const target = join(dirname(path), named ?? bare ?? "");
    const candidates = [
      target,
      target.replace(/\.([mc]?)js(x?)$/, ".$1ts$2"),
      ...extensions.map((extension) => `${target}${extension}`),
      ...extensions.map((extension) => join(target, `index${extension}`)),
    ];
    const found = candidates.find((candidate) => host.kind(candidate) === "file");
    return found === undefined ? [] : [found];
  });
}
