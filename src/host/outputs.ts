/**
 * Decides whether an output may be written, for every command and library function. An output may replace an empty file
 * or an earlier output of its own kind, unless that is an input or another output of the run. For example, in
 * `conform m.spec --html logs/*.log` the shell makes the first log the output, which is refused.
 */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type CommandName, type FileKind, type OptionSyntax, optionNamer, optionsOf } from "../base/options/index.ts";
import type { Diagnostic } from "../base/source/index.ts";
import type { WriteKind } from "../files/index.ts";
import type { Host } from "./host.ts";
import { fileKinds } from "./output-kinds.ts";

type Disk = Pick<Host, "destinationOf">;
type Writer = Pick<Host, "write" | "writeAll">;

/** The name of a file of `--smt2`: the model, the configuration, the claim and the step. */
const queryName = /^[^.]+(?:\.[^.]*){3,}\.smt2$/;

const refusal = (path: string, reason: string, hint = "choose another path, or delete the file"): Diagnostic => ({
  rule: "usage",
  message: `refusing to overwrite \`${path}\`, which ${reason}`,
  hint,
});

/**
 * Checks the outputs in `options` before a run. Returns the error for each refused option, by its name. `operands` and
 * the options that `reads` marks are the inputs.
 */
export function refusedOutputs(
  command: CommandName,
  options: object,
  operands: readonly string[],
  syntax: OptionSyntax,
  host: Disk & Pick<Host, "list">,
): ReadonlyMap<string, Diagnostic> {
  const given = Object.entries(optionsOf(command)).flatMap(([name, spec]) =>
    pathsIn(Reflect.get(options, name)).map((path) => ({ name, path, ...spec })),
  );
  const outputs = given.filter(({ writes }) => writes !== undefined && writes !== "state");
  const refused = new Map<string, Diagnostic>();
  if (outputs.length === 0) return refused;
  const inputs = [...operands, ...given.flatMap(({ path, reads }) => (reads ? path : []))];
  const named = (name: string) => optionNamer(command, syntax)(name as never);
  for (const { name, path, writes } of outputs) {
    const other = outputs.find((one) => one.name !== name && isSameFile(one.path, path, host));
    if (other) {
      const message = `${named(name)} would write to the same file as ${named(other.name)}: \`${path}\``;
      refused.set(name, refused.get(other.name) ?? { rule: "usage", message, hint: "give each its own file" });
      continue;
    }
    const isFolder = writes === "site" || writes === "queries" || writes === "logs";
    const problem = isFolder
      ? refusalOfFolder(path, writes === "queries", host)
      : host.destinationOf?.(path).type === "file" && inputs.some((input) => isSameFile(input, path, host))
        ? refusal(path, "is an input of this run", "choose another path")
        : refusalOfFile(path, writes as FileKind, host);
    if (problem) refused.set(name, { ...problem, message: `${named(name)}: ${problem.message}` });
  }
  return refused;
}

/** The options of a library call have not been validated yet. `--coverage` without a file is the empty string. */
function pathsIn(value: unknown): readonly string[] {
  if (typeof value === "string") return value === "" ? [] : [value];
  const href: unknown = Object(value).href;
  return typeof href === "string" && href.startsWith("file:") ? [fileURLToPath(href)] : [];
}

export function isSameFile(left: string, right: string, host: Disk): boolean {
  const [one, other] = [left, right].map((path) => host.destinationOf?.(path));
  return one !== undefined && "identity" in one && one.identity === Object(other).identity;
}

/** Refuses a file unless it is empty, or `isOwn` accepts its start. `name` says what it should be. */
function refusalUnless(isOwn: (start: string) => boolean, name: string, path: string, host: Disk) {
  const found = host.destinationOf?.(path);
  if (found?.type === "folder") return refusal(path, "is a folder", "name a file");
  if (found?.type !== "file") return undefined;
  const start = found.start();
  if (typeof start !== "string") return refusal(path, `cannot be read: ${start.failure}`);
  return /^\n?$/.test(start) || isOwn(start.replace(/^\ufeff/, "")) ? undefined : refusal(path, `is not ${name}`);
}

export function refusalOfFile(path: string, kind: FileKind, host: Disk): Diagnostic | undefined {
  const { name, start } = fileKinds[kind];
  return refusalUnless((text) => start.test(text), `${name} from Lockstep`, path, host);
}

/** The files of a site and of a cluster's logs are checked once their names are known, which is also before any work. */
function refusalOfFolder(folder: string, hasQueries: boolean, host: Disk & Pick<Host, "list">) {
  const type = host.destinationOf?.(folder).type;
  if (type === "file" || type === "stream") return refusal(folder, "is not a folder", "name a folder");
  const queries = hasQueries && type === "folder" ? host.list(folder).filter((name) => queryName.test(name)) : [];
  return queries.map((name) => refusalOfFile(join(folder, name), "query", host)).find(Boolean);
}

/** Writes an output. The file is checked again, because it may have appeared during the run. */
export const saveOutput = (kind: FileKind, text: string, path: string, host: Disk & Writer): Diagnostic | undefined =>
  refusalOfFile(path, kind, host) ?? writeTexts(new Map([[path, text]]), "output", host);

/** Writes the files of `view --out`, given by name. Most have no mark, so the folder as a whole must be an earlier site. */
export function saveSite(files: ReadonlyMap<string, string>, folder: string, host: Disk & Writer) {
  const isPage = (start: string) => /<title>Lockstep<\/title>\s*<link\b/.test(start);
  const isSite = ["site.json", "isolation.js"].every(
    (name) => host.destinationOf?.(join(folder, name)).type === "file",
  );
  for (const name of files.keys()) {
    const isOwn = (start: string) => isSite && (name !== "index.html" || isPage(start));
    const problem = refusalUnless(isOwn, "part of a site from Lockstep", join(folder, name), host);
    if (problem) return { ...problem, hint: "choose a new folder" };
  }
  return writeTexts(new Map([...files].map(([name, text]) => [join(folder, name), text])), "output", host);
}

/**
 * Returns the check of the files that the commands of a `cluster` shell write. Their content is the user's data, which
 * has no mark. So they may replace only what the same shell wrote, or the same text.
 */
export function dataFileCheck(host: Disk & Pick<Host, "read">): (path: string, text: string) => Diagnostic | undefined {
  const written: string[] = [];
  return (path, text) => {
    const hasText = () => {
      const bytes = host.read(path);
      return !("failure" in bytes) && Buffer.from(text).equals(bytes);
    };
    if (written.some((earlier) => isSameFile(earlier, path, host))) return undefined;
    const problem = refusalUnless(
      (start) => text.startsWith(start.slice(0, 80)) && hasText(),
      "an output of this shell",
      path,
      host,
    );
    if (!problem) written.push(path);
    return problem;
  };
}

/** Writes all of `texts` to their paths, or none. It checks nothing, so an `output` must have been checked here. */
export function writeTexts(texts: ReadonlyMap<string, string>, kind: WriteKind, host: Writer): Diagnostic | undefined {
  const failed =
    host.writeAll && texts.size > 1
      ? host.writeAll(texts, kind)
      : [...texts].map(([path, text]) => ({ path, ...host.write(path, text, kind) })).find(({ failure }) => failure);
  return failed && { rule: "unreadable-file", message: `cannot write \`${failed.path}\`: ${failed.failure}` };
}
