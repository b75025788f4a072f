/**
 * The part of `fmt` that rewrites deprecated forms for which it needs names and types: it applies their fixes and
 * renames deprecated names. The parser has already rewritten deprecated syntax.
 */

import {
  applyEdits,
  type Diagnostic,
  type Source,
  type SourceEdit,
  spanText,
  wordsOfText,
} from "../../../base/source/index.ts";
import {
  configurations,
  type Deprecation,
  defaultConfiguration,
  type Library,
  link,
  lower,
} from "../../../language/ir/index.ts";
import { parse, print } from "../../../language/syntax/index.ts";
import { asRenamable, renameIn } from "./rename.ts";
import { SpecWorkspace } from "./workspace.ts";

export interface Modernized {
  /** In input order. A source that needed no rewriting is the same object. */
  readonly sources: readonly Source[];
  readonly renamed: readonly { readonly path: string; readonly from: string; readonly to: string }[];
  /** Deprecations that must be fixed by hand. */
  readonly remaining: readonly Diagnostic[];
}

/** Each round rewrites one form. Any that remain after this many are reported, and running `fmt` again continues. */
const maxRounds = 500;

/** `given` must have no syntax errors. Only these sources are changed, and a rename is applied in all of them. */
export function modernizeSources(given: readonly Source[], library: Library): Modernized {
  const renamed: Modernized["renamed"][number][] = [];
  const found = deprecationsIn(given, library);
  if (found.length === 0) return { sources: given, renamed, remaining: [] };
  // Reprint first: edits need spans that match the text, and the spans of rewritten syntax do not.
  let sources = given.map((source) => {
    const file = parse(source).value;
    return file?.deprecations ? { ...source, text: print(file) } : source;
  });
  let remaining = deprecationsIn(sources, library);
  for (let round = 0; round < maxRounds && remaining.length > 0; round++) {
    const edits = nextEdits(remaining, sources, library, renamed);
    if (edits.length === 0) break;
    sources = sources.map((source) => {
      const own = edits.filter(({ span }) => span.source.path === source.path);
      return own.length > 0 ? { ...source, text: applyEdits(source.text, own) } : source;
    });
    remaining = deprecationsIn(sources, library);
  }
  return { sources, renamed, remaining };
}

function deprecationsIn(sources: readonly Source[], library: Library): readonly Deprecation[] {
  const workspace = new SpecWorkspace(sources, library);
  const all = new Map<string, Deprecation>();
  for (const { path } of sources) {
    const { value: program, diagnostics } = link(path, workspace);
    if (!program || diagnostics.length > 0) continue;
    for (const unit of program.units) {
      const model = lower(program, unit, defaultConfiguration(configurations(unit)).settings, {
        largeSets: true,
      }).value;
      for (const one of model?.deprecations.filter(({ rule }) => rule === "deprecated") ?? [])
        if (!program.deprecations.includes(one) && sources.some((source) => source.path === one.span?.source.path))
          all.set(`${one.span?.source.path} ${one.span?.start}`, one);
    }
  }
  return [...all.values()];
}

/** Returns the edits for the first deprecated form that can be rewritten. */
function nextEdits(
  deprecations: readonly Deprecation[],
  sources: readonly Source[],
  library: Library,
  renamed: Modernized["renamed"][number][],
): readonly SourceEdit[] {
  const sourceAt = (path: string) => sources.find((source) => source.path === path);
  for (const { span, fix, rename } of deprecations) {
    if (fix?.edits.every((edit) => sourceAt(edit.span.source.path))) return fix.edits;
    if (!span || rename === undefined) continue;
    const { path } = span.source;
    const workspace = new SpecWorkspace(sources, library);
    const occurrence = asRenamable(workspace.analysis(path).at(span.start).at(-1));
    if ("refused" in occurrence) continue;
    for (const to of freeNames(rename, span.source)) {
      const result = renameIn(workspace, occurrence, to, (other) => sourceAt(other) !== undefined);
      if ("refused" in result) continue;
      renamed.push({ path, from: spanText(span), to });
      return result.edits.map(({ path: at, start, end, text }) => ({
        span: { source: sourceAt(at)!, start, end },
        text,
      }));
    }
  }
  return [];
}

/**
 * Returns several names that `source` does not use, because one may turn out to be reserved or taken in another file.
 */
function freeNames(wanted: string, source: Source): readonly string[] {
  const taken = new Set(wordsOfText(source.text));
  const names: string[] = [];
  for (let number = 1; names.length < 3; number++) {
    const name = number === 1 ? wanted : `${wanted}_${number}`;
    if (!taken.has(name)) names.push(name);
  }
  return names;
}
