/**
 * Programs of the user that this one runs: TypeScript or JavaScript, in a project of either kind of module, with whatever
 * they import. jiti makes of them what Node 20 can run. Types are left out, and nobody checks them here. Their `import "lockstep"`
 * gives this very program, installed beside them or not.
 */
import { isAbsolute, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { type Diagnostic, lineStarts, lineText, type Span } from "../base/source/index.ts";
import { type Endable, Ended } from "../checker/explore/index.ts";
import { loadingWithHooks } from "../conformance/lockstep/index.ts";
import { readSource } from "./files.ts";
import type { Host } from "./host.ts";
import { isOwn, ownLibrary } from "./own-modules.ts";

export async function createLoader(filename: string) {
  const { createJiti } = await import("jiti");
  // Without the cache on the disk: there are read-only folders, and others could write into one for all.
  return createJiti(filename, {
    fsCache: false,
    interopDefault: false,
    virtualModules: { lockstep: await ownLibrary() },
  });
}

/** What the module at `path` exports, or why it can't be loaded, with the line where that happened. `endable` covers what it does before it first awaits. */
export async function loadModule(
  host: Host,
  path: string,
  rule: Diagnostic["rule"],
  endable: Endable = (work) => work(),
): Promise<{ readonly exports: Readonly<Record<string, unknown>> } | { readonly diagnostic: Diagnostic }> {
  const read = readSource(host, path);
  if ("diagnostic" in read) return read;
  const filename = resolve(path);
  const loader = await createLoader(filename);
  try {
    const exports = await loadingWithHooks(async () =>
      endable(() => loader.evalModule(read.source.text, { id: filename, filename, async: true })),
    );
    return { exports: Object(exports) as Readonly<Record<string, unknown>> };
  } catch (problem) {
    if (problem instanceof Ended) throw problem;
    const span = placeOf(host, problem);
    return {
      diagnostic: { rule, ...(span ? { span } : {}), message: `\`${path}\` can't be run: ${messageOf(problem)}` },
    };
  }
}

function messageOf(problem: unknown): string {
  if (!(problem instanceof Error)) return `it throws ${String(problem)}`;
  const [first = ""] = problem.message.split("\n");
  return first.replace(/^ParseError: /, "").trim() || problem.name;
}

/** This program's own files, and the loader's. */
const isOurs = (file: string) => isOwn(file) || file.includes("/node_modules/jiti/");

/** The nearest line in a file of the user. */
function placeOf(host: Host, problem: unknown): Span | undefined {
  if (!(problem instanceof Error)) return undefined;
  const missing = /^Cannot find module '(.+)'\nRequire stack:\n- (.+)/.exec(problem.message);
  if (missing) return spanOf(host, missing[2] ?? "", (text) => text.includes(missing[1] ?? ""));
  const lines = `${problem.message}\n${problem.stack ?? ""}`.split("\n");
  const places = lines.flatMap((line) => {
    const [, file = "", number] = /^\s*(?:at (?:.*? \()?)?(\S.*?):(\d+):\d+\)?$/.exec(line) ?? [];
    const path = file.startsWith("file:") ? fileURLToPath(file) : file;
    return isAbsolute(path) && !isOurs(path) ? [{ path, number: Number(number) }] : [];
  });
  const place = places.find(({ path }) => !path.includes("/node_modules/")) ?? places[0];
  return place && spanOf(host, place.path, (_, number) => number === place.number);
}

/** The first line for which `isMeant` holds, without its indentation. */
function spanOf(host: Host, file: string, isMeant: (text: string, number: number) => boolean): Span | undefined {
  const read = readSource(host, relative(".", file));
  if ("diagnostic" in read) return undefined;
  const { source } = read;
  for (const [at, start] of lineStarts(source).entries()) {
    const text = lineText(source, at + 1);
    if (isMeant(text, at + 1)) return { source, start: start + text.search(/\S|$/), end: start + text.length };
  }
  return undefined;
}
