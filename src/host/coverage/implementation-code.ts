/** Locates the functions of an implementation in their original files, and attaches V8's counts to them. */
import type { Debugger } from "node:inspector";
import { relative, sep } from "node:path";
import type { Source } from "../../base/source/index.ts";
import { cached } from "../../base/support/index.ts";
import { pathOfScript } from "../../instrumentation/interception/index.ts";
import { contains, parseFile, type Range, type Syntax } from "../../instrumentation/javascript/index.ts";
import type { CoveredFile, Hits } from "../../output/report/conformance/index.ts";
import { isOwnProtocolSource, isOwnSource } from "../own-modules.ts";
import { countFunctions } from "./branches.ts";
import type { Use } from "./implementation-functions.ts";
import { type Counts, countAt, type Profiler } from "./profiler.ts";
import { type OriginalFile, Script } from "./script.ts";

export class ImplementationCode {
  readonly #profiler: Profiler;
  readonly #definition: string;
  readonly #scripts = new Map<string, Script | undefined>();
  readonly #syntax = new Map<string, Syntax | undefined>();
  /** For each file, the scripts that contain it, and the ranges that belong to the implementation. */
  readonly #included = new Map<string, { readonly copies: Map<Script, OriginalFile>; readonly ranges: Range[] }>();

  constructor(profiler: Profiler, definition: string) {
    this.#profiler = profiler;
    this.#definition = definition;
  }

  /** Includes the function or class at a location, if it is the user's. Returns the variables that it uses. */
  include({ scriptId, lineNumber, columnNumber = 0 }: Debugger.Location): readonly Use[] | undefined {
    const script = this.#scriptOf(scriptId);
    if (!script) return [];
    const offset = script.offsetAt(lineNumber, columnNumber);
    const generated = this.#includeAt(script, offset) ? this.#parsed(script) : undefined;
    const range = generated && definitionAt(generated, offset);
    if (!range) return undefined;
    // An assignment does not lead to the variable's value, and `this` comes from outside even where it is declared.
    return generated.references.filter(
      ({ node, name, scope }) =>
        contains(range, node as Range) &&
        !generated.assigned.has(node) &&
        (name === "this" || !scope || !contains(range, scope as Range)),
    );
  }

  /** Includes the functions that ran, which adds those that no variable leads to, such as the target of a proxy. */
  includeCalled(counts: Counts): void {
    for (const [scriptId, functions] of counts)
      for (const { ranges } of functions) {
        const { count, startOffset } = ranges[0]!;
        const script = count > 0 && this.#scriptOf(scriptId);
        if (script) this.#includeAt(script, startOffset);
      }
  }

  /** Includes every function of the user's files of which any part has run. */
  includeFiles(counts: Counts): void {
    for (const scriptId of counts.keys()) {
      const url = this.#profiler.scriptOf(scriptId)?.url ?? "";
      const script = this.#isReported(pathOfScript(url)) && this.#scriptOf(scriptId);
      for (const file of script ? script.files : [])
        if (this.#isReported(file.path) && this.#parsed(file))
          this.#add(script as Script, file, { start: 0, end: file.text.length });
    }
  }

  #includeAt(script: Script, generatedOffset: number): boolean {
    const original = script.originalAt(generatedOffset);
    if (!original || !this.#isReported(original.file.path)) return false;
    const { file, offset } = original;
    const syntax = this.#parsed(file);
    const range = syntax && definitionAt(syntax, offset);
    if (range) this.#add(script, file, range);
    return range !== undefined;
  }

  #add(script: Script, file: OriginalFile, range: Range): void {
    const { copies, ranges } = cached(this.#included, file.path, () => ({ copies: new Map(), ranges: [] }));
    copies.set(script, file);
    ranges.push(range);
  }

  #scriptOf(id: string): Script | undefined {
    const loaded = this.#profiler.scriptOf(id);
    return cached(this.#scripts, id, () => loaded && Script.of(id, loaded, () => this.#profiler.textOf(id)));
  }

  coveredFiles(counts: { readonly [Which in keyof Hits]: Counts }): readonly CoveredFile[] {
    const files = [...this.#included.values()].map(({ copies, ranges }) => {
      const [file] = copies.values();
      const source: Source = { path: relative(".", file!.path), text: file!.text };
      // A file runs as several scripts if it is both imported and required.
      const hitsAt = (range: Range, shift = 0): Hits | undefined => {
        const starts = [...copies].flatMap(([script, copy]) => {
          const offset = script.generatedStart(copy, range);
          return offset === undefined ? [] : [{ id: script.id, offset: offset + shift }];
        });
        const sum = (of: Counts) => starts.reduce((total, { id, offset }) => total + countAt(of, id, offset), 0);
        return starts.length === 0 ? undefined : { compared: sum(counts.compared), cut: sum(counts.cut) };
      };
      const included = this.#parsed(file!)!.functions.filter((one) => ranges.some((range) => contains(range, one)));
      const functions = countFunctions(included, hitsAt);
      return { source, functions };
    });
    return files.sort((left, right) => (left.source.path < right.source.path ? -1 : 1));
  }

  #parsed({ path, text }: OriginalFile): Syntax | undefined {
    return cached(this.#syntax, text, () => parseFile(text, path));
  }

  /** Packages and Lockstep are not reported, except for the bundled protocols and the package of the definition. */
  #isReported(path: string): boolean {
    if (isOwnSource(path)) return isOwnProtocolSource(path);
    const folder = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(path)?.[0];
    return folder === undefined || this.#definition.startsWith(folder + sep);
  }
}

/** The function or class that V8 locates at an offset. A class is located at its constructor, if it has one. */
function definitionAt(syntax: Syntax, offset: number): Range | undefined {
  const found = syntax.functions.findLast(({ start, body }) => start <= offset && offset < body.start);
  if (found && found.node.kind !== "constructor") return found;
  const classes = syntax.paths.flatMap(({ node, parent }) => (node.type === "ClassBody" ? (parent.node as Range) : []));
  return classes.findLast(({ start, end }) => start <= offset && offset < end);
}
