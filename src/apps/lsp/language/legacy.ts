/**
 * What `fmt` does about the deprecated forms that need names and types: it applies their fixes, and renames what has a
 * deprecated name. Deprecated syntax is gone before that, because the parser rewrites it.
 */

import {
  applyEdits,
  type Diagnostic,
  type Source,
  type SourceEdit,
  spanText,
  wordsOfText,
} from "../../../base/source/index.ts";
import { configurations, type Deprecation, type Library, link, lower, standardOf } from "../../../language/ir/index.ts";
import { parse, print } from "../../../language/syntax/index.ts";
import { asRenamable, renameIn } from "./rename.ts";
import { SpecWorkspace } from "./workspace.ts";

export interface Modernized {
  /** In the order in which they were given; the same objects where there was nothing to rewrite. */
  readonly sources: readonly Source[];
  readonly renamed: readonly { readonly path: string; readonly from: string; readonly to: string }[];
  /** What is left for the author. */
  readonly remaining: readonly Diagnostic[];
}

/** Each rewrites one form. What is left after that many is reported, and a second `fmt` continues. */
const maxRounds = 500;

/** `given` must be free of syntax errors. Only they are changed; a name is changed in all of them that use it. */
export function modernizeSources(given: readonly Source[], library: Library): Modernized {
  const renamed: Modernized["renamed"][number][] = [];
  const found = deprecationsIn(given, library);
  if (found.length === 0) return { sources: given, renamed, remaining: [] };
  // Edits need spans that match the text, which those of rewritten syntax do not.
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
      const model = lower(program, unit, standardOf(configurations(unit)).settings, { largeSets: true }).value;
      for (const one of model?.deprecations ?? [])
        if (!program.deprecations.includes(one) && sources.some((source) => source.path === one.span?.source.path))
          all.set(`${one.span?.source.path} ${one.span?.start}`, one);
    }
  }
  return [...all.values()];
}

/** Those of the first deprecated form that can be rewritten. */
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

/** Some names that `source` does not have: one may turn out to be reserved, or to be taken in another file. */
function freeNames(wanted: string, source: Source): readonly string[] {
  const taken = new Set(wordsOfText(source.text));
  const names: string[] = [];
  for (let number = 1; names.length < 3; number++) {
    const name = number === 1 ? wanted : `${wanted}_${number}`;
    if (!taken.has(name)) names.push(name);
  }
  return names;
}
