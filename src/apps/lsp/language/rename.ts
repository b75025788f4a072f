/**
 * Renames a symbol, and verifies the result before returning it: the edited files must have no new errors, and the name
 * must have the same occurrences as before.
 */
import { applyEdits, type SourceEdit, type Span, spanText } from "../../../base/source/index.ts";
import { lexemesOf } from "../../../language/syntax/index.ts";
import type { FileAnalysis } from "./analysis.ts";
import { fileAndLine, fileRange } from "./problems.ts";
import { distinctImplicitMappings, entryFor, renamingEdits } from "./rename-edits.ts";
import { type NameOccurrence, occurrenceKey } from "./resolve-expressions.ts";
import type { SpecSymbol } from "./symbols.ts";
import type { Declined, SpecDocument } from "./types.ts";
import { SpecWorkspace } from "./workspace.ts";

type Renamable = NameOccurrence & { readonly symbol: SpecSymbol };

const isSpecialCheck = ({ role }: SpecSymbol, name: string) =>
  role === "proof" ? name === "default" : role === "check" && (name === "default" || name === "deep");
const special = (name: string): Declined => ({
  refused: `The name \`${name}\` is special: it determines when a check runs.`,
});

export function asRenamable(occurrence: NameOccurrence | undefined): Renamable | Declined {
  if (!occurrence) return { refused: "There is no name here, or its declaration has an error." };
  const { symbol, span } = occurrence;
  if (!symbol) return { refused: `Cannot resolve \`${spanText(span)}\`.` };
  if (!symbol.span) return { refused: `\`${symbol.name}\` is built in.` };
  return isSpecialCheck(symbol, symbol.name) ? special(symbol.name) : { ...occurrence, symbol };
}

export function renameIn(
  workspace: SpecWorkspace,
  occurrence: Renamable,
  name: string,
  mayChange: (path: string) => boolean,
): ReturnType<SpecDocument["rename"]> {
  const { symbol } = occurrence;
  const [word] = lexemesOf(name);
  if (word?.text !== name || (word.kind !== "name" && word.kind !== "keyword") || name === "_")
    return {
      refused: `\`${name}\` is not a valid name. A name starts with a letter and contains only letters, digits and \`_\`.`,
    };
  if (isSpecialCheck(symbol, name)) return special(name);
  const key = occurrenceKey(occurrence);
  const occurrencesBefore = workspace.tiedTo(key);
  const analyses = [...workspace.analyses.values()];
  const unresolved = analyses.map((analysis) => findUnresolvedUse(analysis, symbol, name)).find(Boolean);
  if (unresolved)
    return { refused: `An error prevents resolving the name at ${fileAndLine(unresolved)}. Fix it first.` };

  const newName = (other: string) => (workspace.ties.root(other) === workspace.ties.root(key) ? name : undefined);
  const implicitMappings = distinctImplicitMappings(analyses);
  const edits = analyses.flatMap((analysis) => renamingEdits(analysis, implicitMappings, newName));
  const foreign = edits.find(({ span }) => !mayChange(span.source.path));
  if (foreign)
    return { refused: `\`${symbol.name}\` also occurs at ${fileAndLine(foreign.span)}, outside the workspace.` };

  const editsOf = (path: string) => edits.filter(({ span }) => span.source.path === path);
  const sources = [...workspace.sources.values()].map(({ path, text }) => ({
    path,
    text: applyEdits(text, editsOf(path)),
  }));
  const after = new SpecWorkspace(sources, workspace.library);
  for (const { source, errors } of analyses) {
    const now = after.analysis(source.path).errors;
    const count = (all: typeof now, rule: string) => all.filter((one) => one.rule === rule).length;
    const added = now.find(({ rule }) => count(now, rule) > count(errors, rule));
    if (added)
      return {
        refused: `\`${name}\` would cause an error${added.span ? ` at ${fileAndLine(added.span)}` : ""}: ${(added.rule === "syntax" && added.hint) || added.message}.`,
      };
  }
  const spelledOut = implicitMappings.filter((one) => entryFor(one, newName)).length;
  const { source, start } = symbol.span!;
  const declared = after.analysis(source.path).at(moved(start, editsOf(source.path)))[0];
  const isSame =
    declared &&
    after.tiedTo(occurrenceKey(declared)).length === occurrencesBefore.length + spelledOut &&
    distinctImplicitMappings(after.analyses.values()).length === implicitMappings.length - spelledOut;
  if (!isSame) return { refused: `\`${name}\` would conflict with an existing name.` };
  return { edits: edits.map(({ span, text }) => ({ ...fileRange(span), text })) };
}

/**
 * Returns a location where the old or new name may occur unresolved. Fields and cases can be resolved reliably only in
 * files without errors.
 */
function findUnresolvedUse(
  { source, file, occurrences, errors }: FileAnalysis,
  { name: old, role }: SpecSymbol,
  name: string,
): Span | undefined {
  if (errors.length === 0) return undefined;
  if (role === "field" || role === "case" || !file) return source.text.includes(old) ? errors[0]?.span : undefined;
  const unknown = [...(file.skippedNames ?? []), ...occurrences.filter(({ symbol }) => !symbol)].map(
    ({ span }) => span,
  );
  return unknown.find((span) =>
    [old, name].includes(role === "members" ? spanText(span).replace(/\d+$/, "") : spanText(span)),
  );
}

const moved = (offset: number, edits: readonly SourceEdit[]): number =>
  edits.reduce((at, { span, text }) => (span.end <= offset ? at + text.length - (span.end - span.start) : at), offset);
