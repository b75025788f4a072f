/** Reads the packages and source files of a project. All paths are relative to its root, and use slashes. */

import { posix } from "node:path";
import type { Host } from "../../../../host/host.ts";

export interface Package {
  readonly folder: string;
  readonly manifest: Readonly<Record<string, unknown>>;
}

/** What the project does not show. The file gets a `todo` in its place. */
export interface Question {
  readonly question: string;
  readonly candidates: readonly string[];
}

const maxSourceFiles = 3000;
const extensions = [".ts", ".js", ".mts", ".mjs", ".cts", ".cjs"];
const outputFolder = /^(?:dist|build|out|lib|\.build)$/;
const notOfServer =
  /^(?:\.|node_modules$|dist$|build$|out$|coverage$|docs?$|examples?$|public$|static$|frontend$|(?:__)?(?:tests?|spec|e2e|mocks?|fixtures)(?:__)?$)|[.-](?:test|spec|d|min)\.\w+$/;
const imported = /\b(?:from|import|require)\s*\(?\s*["']([^"'\n]+)["']/g;

/** The entries of an object whose values are strings. */
export const textsOf = (record: unknown): ReadonlyMap<string, string> =>
  new Map(Object.entries(Object(record)).filter((entry): entry is [string, string] => typeof entry[1] === "string"));

export class Project {
  readonly root: Package;
  readonly #host: Pick<Host, "kind" | "list" | "read">;
  readonly #texts = new Map<string, string>();
  #members: readonly Package[] | undefined;

  constructor(host: Pick<Host, "kind" | "list" | "read">, manifest: object) {
    this.#host = host;
    this.root = { folder: ".", manifest: manifest as Package["manifest"] };
  }

  isFile(path: string): boolean {
    return this.#host.kind(path) === "file";
  }

  /** The paths of a folder's entries whose names match. */
  list(folder: string, name: RegExp): readonly string[] {
    return this.#host.list(folder).flatMap((one) => (name.test(one) ? [posix.join(folder, one)] : []));
  }

  /** Empty if the file cannot be read. */
  text(path: string): string {
    if (!this.#texts.has(path)) {
      const bytes = this.isFile(path) && this.#host.read(path);
      this.#texts.set(path, bytes instanceof Uint8Array ? new TextDecoder().decode(bytes).replaceAll("\r", "") : "");
    }
    return this.#texts.get(path)!;
  }

  /** The text of a source file, without the lines that are comments. */
  code(path: string): string {
    return this.text(path).replace(/^[ \t]*(?:\/\/|\/\*|\*).*/gm, "");
  }

  /** Empty if the file is not valid JSON. */
  json(path: string): Package["manifest"] {
    try {
      return Object(JSON.parse(this.text(path)));
    } catch {
      return {};
    }
  }

  packageAt(folder: string): Package | undefined {
    const path = posix.join(folder, "package.json");
    return this.isFile(path) ? { folder, manifest: this.json(path) } : undefined;
  }

  /** The workspaces, or else the packages in direct subfolders, such as `server` and `client`. */
  get members(): readonly Package[] {
    if (this.#members) return this.#members;
    const { workspaces } = this.root.manifest;
    const ofPnpm = /^packages:\n((?:[ #-].*\n?)*)/m.exec(this.text("pnpm-workspace.yaml"))?.[1] ?? "";
    const patterns = [
      ...textsOf(Object(workspaces).packages ?? workspaces).values(),
      ...Array.from(ofPnpm.matchAll(/^ *- *["']?([^\s"']+)/gm), ([, pattern]) => pattern!),
    ];
    const below = (folders: readonly string[], part: string): readonly string[] =>
      folders.flatMap((folder) => (part.includes("*") ? this.#entriesOf(folder) : [posix.join(folder, part)]));
    const folders = (patterns.length > 0 ? patterns : ["*"]).flatMap((one) => one.split("/").reduce(below, ["."]));
    this.#members = [...new Set(folders)].flatMap((folder) => (folder !== "." && this.packageAt(folder)) || []);
    return this.#members;
  }

  /** The package that contains a file. A `package.json` that only sets `type` does not count. */
  ownerOf(path: string): Package {
    for (let at = posix.dirname(path); !/^\.*\/?$/.test(at); at = posix.dirname(at)) {
      const found = this.packageAt(at);
      if (found?.manifest.dependencies ?? found?.manifest.scripts) return found;
    }
    return this.root;
  }

  /** A workspace, or an installed package. */
  dependency(name: string, { folder }: Package): Package | undefined {
    const installed = [folder, ".", "..", "../.."].map((above) => posix.join(above, "node_modules", name));
    return (
      this.members.find(({ manifest }) => manifest.name === name) ??
      installed.map((one) => this.packageAt(one)).find(Boolean)
    );
  }

  /** The file that `node PATH` runs, or preferably its TypeScript source, which `load` compiles itself. */
  module(path: string): string | undefined {
    const base = path.replace(/\.[cm]?[jt]s$|\/$/, "");
    const parts = base.split("/");
    const output = path.includes("node_modules/") ? -1 : parts.findIndex((part) => outputFolder.test(part));
    const rest = parts.toSpliced(output, 1);
    const sources = output < 0 ? [] : [...rest.map((_, at) => rest.toSpliced(at, 0, "src")).slice(output), rest];
    const files = (stem: string): readonly string[] =>
      [stem, posix.join(stem, "index")].flatMap((one) => extensions.map((extension) => one + extension));
    // `lib` is often source itself, and then only `src` can be its origin.
    const origins = (parts[output] === "lib" ? sources.slice(0, 1) : sources).flatMap((one) => files(one.join("/")));
    const typed = origins.filter((file) => file.endsWith("ts"));
    return [...typed, path, ...files(base), ...origins].find((file) => this.isFile(file));
  }

  /** The module that importing a package gives. */
  mainOf({ folder, manifest: { exports, main } }: Package): string | undefined {
    const exported = /"(\.\/[^"]*\.[cm]?js)"/.exec(JSON.stringify(exports ?? ""))?.[1];
    return this.module(posix.join(folder, exported ?? (typeof main === "string" ? main : "index.js")));
  }

  /** The specifiers of a file's imports. */
  importsOf(file: string): readonly string[] {
    return Array.from(this.code(file).matchAll(imported), ([, specifier]) => specifier!);
  }

  /** The files, and those that they reach through relative imports, nearest first. */
  reachedFrom(...files: readonly string[]): readonly string[] {
    const found = new Set(files);
    for (const file of found) {
      if (found.size >= maxSourceFiles) break;
      for (const specifier of this.importsOf(file)) {
        const next = specifier.startsWith(".") && this.module(posix.join(posix.dirname(file), specifier));
        if (next) found.add(next);
      }
    }
    return [...found];
  }

  /** The source files of a package, without its tests, its output and the packages inside it. */
  sourcesOf({ folder }: Package): readonly string[] {
    const paths = this.#entriesOf(folder);
    for (const path of paths) {
      // The limit also ends a cycle of symbolic links.
      if (paths.length >= 3 * maxSourceFiles) break;
      if (this.#host.kind(path) === "folder" && this.ownerOf(`${path}/file`).folder === folder)
        paths.push(...this.#entriesOf(path));
    }
    return paths.filter((path) => /\.(?:[cm]?[jt]s|prisma)$|custom-environment-variables\.\w+$/.test(path));
  }

  #entriesOf(folder: string): string[] {
    return this.#host.list(folder).flatMap((name) => (notOfServer.test(name) ? [] : [posix.join(folder, name)]));
  }
}
