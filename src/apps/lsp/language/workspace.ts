/** A set of files that may use each other, for finding all occurrences of a name. Each file is analyzed lazily. */

import type { Phase, Source } from "../../../base/source/index.ts";
import type { Library } from "../../../language/ir/index.ts";
import { type File, parse } from "../../../language/syntax/index.ts";
import { FileAnalysis, runToCompletion } from "./analysis.ts";
import { RenameSets } from "./rename-sets.ts";
import { type NameOccurrence, occurrenceKey } from "./resolve-expressions.ts";

export class SpecWorkspace implements Library {
  /** The given sources and everything they use. */
  readonly sources: ReadonlyMap<string, Source>;
  readonly analyses = new Map<string, FileAnalysis>();
  readonly ties = new RenameSets();
  readonly #users = new Map<string, string[]>();
  readonly #trees = new Map<string, Phase<File>>();

  /** If two sources have the same path, the later one wins. */
  constructor(
    given: readonly Source[],
    readonly library: Library,
  ) {
    const sources = new Map(given.map((source) => [source.path, source]));
    for (const { path, text } of sources.values()) {
      // A regular expression is enough here: a false match in a comment is harmless.
      for (const [, use = ""] of text.matchAll(/\buse\s*"([^"\n]*)"/g)) {
        const target = library.resolve(use, path);
        this.#users.set(target, [...(this.#users.get(target) ?? []), path]);
        const source = sources.get(target) ?? library.load(target)?.file?.span.source;
        if (source) sources.set(target, source);
      }
    }
    this.sources = sources;
  }

  resolve(use: string, from: string): string {
    return this.library.resolve(use, from);
  }

  load(path: string): ReturnType<Library["load"]> {
    if (!this.sources.has(path)) return this.library.load(path);
    const { value, diagnostics } = this.#tree(path);
    return { file: value, failed: diagnostics.length > 0 };
  }

  #tree(path: string): Phase<File> {
    if (!this.#trees.has(path)) this.#trees.set(path, parse(this.sources.get(path)!));
    return this.#trees.get(path)!;
  }

  analysis(path: string): FileAnalysis {
    return (
      this.analyses.get(path) ??
      this.add(runToCompletion(FileAnalysis.of(this.sources.get(path)!, this, this.#tree(path))))
    );
  }

  add(analysis: FileAnalysis): FileAnalysis {
    this.analyses.set(analysis.source.path, analysis);
    this.ties.mergeFrom(analysis.ties);
    return analysis;
  }

  /**
   * Returns all occurrences that must be renamed together with `key`. Files that use their files are analyzed too, if
   * they contain `word`.
   */
  tiedTo(key: string, word = ""): readonly NameOccurrence[] {
    for (let known = -1; known < this.analyses.size; ) {
      known = this.analyses.size;
      const paths = this.ties.filesOf(key);
      for (const path of paths) {
        for (const user of this.#users.get(path) ?? []) paths.add(user);
        if (this.sources.get(path)?.text.includes(word)) this.analysis(path);
      }
    }
    const root = this.ties.root(key);
    return [...this.analyses.values()].flatMap(({ occurrences }) =>
      occurrences
        .filter((one) => this.ties.root(occurrenceKey(one)) === root)
        .sort((a, b) => a.span.start - b.span.start)
        .filter(({ span }, at, all) => span.start !== all[at - 1]?.span.start),
    );
  }
}
