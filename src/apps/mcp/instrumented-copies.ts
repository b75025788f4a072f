/**
 * Loads in-memory copies of a user's protocol with edits applied. The copies are instrumented to report each branch
 * they execute, which locates faults and stops infinite loops that an edit introduces. Packages are loaded once and not
 * instrumented.
 */
import { dirname, resolve } from "node:path";
import { compileFunction } from "node:vm";
import type { createJiti } from "jiti";
import { applyEdits, type SourceEdit } from "../../base/source/index.ts";
import type { Protocol } from "../../conformance/protocol/definition/index.ts";
import { displayPath } from "../../host/display-paths.ts";
import { readSource } from "../../host/files.ts";
import type { Host } from "../../host/host.ts";
import { isOwn } from "../../host/own-modules.ts";
import { defaultExportOf } from "../../runs/definition.ts";
import { type BabelNode, instrument, type ScriptNode, scriptOf } from "./repair/index.ts";

const counter = "__branch";
const given = ["exports", "require", "module", "__filename", "__dirname", counter];
/** The maximum number of branches in one call of the code. */
const maxBranches = 1_000_000;

export class InstrumentedCopies {
  /** The unedited files, keyed by the paths used in answers. */
  readonly scripts = new Map<string, ScriptNode>();
  onBranch: ((path: string, offset: number) => void) | undefined;
  readonly #unedited = new Map<string, ReturnType<typeof compileFunction>>();
  readonly #resolved = new Map<string, string>();
  #branches = 0;

  constructor(
    readonly file: string,
    readonly loader: ReturnType<typeof createJiti>,
    readonly host: Host,
  ) {}

  /** Returns undefined if the edited code does not compile or throws while loading. */
  load(edits: readonly SourceEdit[]): Protocol | undefined {
    this.#branches = 0;
    try {
      const protocol = defaultExportOf(this.#require(resolve(this.file), edits, new Map())) as Protocol;
      const processes = Object.entries(protocol.processes).map(([kind, code]) => {
        const step: typeof code.step = (...all) => {
          this.#branches = 0;
          return code.step(...all);
        };
        return [kind, Object.assign(Object.create(Object.getPrototypeOf(code)), code, { step })];
      });
      return { ...protocol, processes: Object.fromEntries(processes) };
    } catch {
      return undefined;
    }
  }

  /**
   * Resets the branch count. Called when the search polls for cancellation, which shows that it is not stuck in a loop.
   */
  resetBranchCount(): void {
    this.#branches = 0;
  }

  #require(
    file: string,
    edits: readonly SourceEdit[],
    modules: Map<string, { exports: Record<string, unknown> }>,
  ): Record<string, unknown> {
    const known = modules.get(file);
    if (known) return known.exports;
    const module = { exports: {} };
    modules.set(file, module);
    const path = displayPath(file);
    const require = (name: string): unknown => {
      if (!name.startsWith(".")) return this.loader(name);
      const wanted = resolve(dirname(file), name);
      const target = this.#resolved.get(wanted) ?? this.loader.resolve(wanted);
      this.#resolved.set(wanted, target);
      return /\.[cm]?[jt]s$/.test(target) && !isOwn(target)
        ? this.#require(target, edits, modules)
        : this.loader(target);
    };
    const count = (offset: number) => {
      if (++this.#branches > maxBranches) throw new Error("infinite loop");
      this.onBranch?.(path, offset);
    };
    const own = edits.filter(({ span }) => span.source.path === path);
    const run = (own.length === 0 && this.#unedited.get(path)) || this.#compile(path, own);
    if (own.length === 0) this.#unedited.set(path, run);
    run(module.exports, require, module, file, dirname(file), count);
    return module.exports;
  }

  #compile(path: string, edits: readonly SourceEdit[]) {
    const read = edits[0]?.span ?? readSource(this.host, path);
    if ("diagnostic" in read) throw new Error(read.diagnostic.message);
    const pre = ({ ast: { program } }: { readonly ast: { readonly program: BabelNode } }) => {
      // The offsets in the output of `tsc` are not those of the source, so such a file gets no edits.
      if (Object(program).extra?.isCompiled) return;
      if (edits.length === 0) this.scripts.set(path, scriptOf(program, read.source));
      instrument(program, counter);
    };
    const code = this.loader.transform({
      source: applyEdits(read.source.text, edits),
      filename: resolve(path),
      ts: path.endsWith("ts"),
      babel: { comments: false, plugins: [{ pre, visitor: {} }] },
    });
    return compileFunction(code, given);
  }
}
