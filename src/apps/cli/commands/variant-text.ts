/**
 * Expands a variant to a standalone model: the text of its base with the edits applied. Each replaced declaration is
 * kept as a comment above its replacement, and the comments of both files are preserved.
 */

import type { Span } from "../../../base/source/index.ts";
import type { DeclarationSlot, Derivation, ModelPart } from "../../../language/ir/index.ts";
import type { Unit } from "../../../language/syntax/index.ts";

/** Returns the expanded text of `unit`, without its doc comment. `derivation` describes the edits to the base. */
export function variantText(unit: Unit, { base, slots }: Derivation): string {
  if (slots.some(changesComponent))
    return `${textOf(unit.span)}\n\n// ${unit.name.text} is shown as written, because only a variant can change a part of a component.\n`;
  const written = slots.filter(({ now }) => !now.some(isCopied));
  const cites = unit.cites.map(({ span }) => `  ${textOf(span)}\n`).join("");
  return `model ${unit.name.text}  // ${base}, with changes\n${cites}\n${passagesText(written)}\n`;
}

/** Whether an `include` has added the part. The `include` is printed in its place. */
const isCopied = ({ span }: ModelPart): boolean => span.component !== undefined;

const changesComponent = ({ now, before, within }: DeclarationSlot): boolean =>
  before.some(({ parts }) => parts.some(isCopied)) || (within !== undefined && now.some(isCopied));

const textOf = ({ source, start, end }: Span): string => source.text.slice(start, end);

function passagesText(passages: readonly DeclarationSlot[]): string {
  return passages
    .flatMap(({ now, before, within }) => [
      ...before.flatMap(({ parts, model, because }) => [
        ...parts.map((part) => replacedText(part, model)),
        ...(because === undefined ? [] : [`// … removed, because ${because.replace(/\s+/g, " ")}`]),
      ]),
      ...now.map((part) => {
        const above = before.length > 0 ? commentsAbove(part).trimStart() : commentsAbove(part);
        return above + (within ? containerText(part, within) : textOf(part.span) + trailingComment(part.span));
      }),
    ])
    .join("\n");
}

/**
 * Formats a replaced declaration as a comment, keeping its line breaks but not its doc comment:
 * `// Raft: durable votedFor: Option<Server> = None`.
 */
function replacedText(part: ModelPart, model: string): string {
  const { source, start } = part.span;
  const indentation = start - (source.text.lastIndexOf("\n", start - 1) + 1);
  const lines = textOf(part.span).split("\n");
  const dedented = lines.map((line, at) => (at === 0 ? line : line.replace(new RegExp(`^ {0,${indentation}}`), "")));
  const above = commentsAbove(part).replace(/^[ \t]*\/\/\/.*\n/gm, "");
  return `${above}// ${model}: ${dedented.join("\n// ")}`;
}

/** Formats a process or task whose members were changed. */
function containerText(part: ModelPart, within: readonly DeclarationSlot[]): string {
  const { source, start, end } = part.span;
  const name = "kind" in part && part.kind === "process" ? (part.range?.span ?? part.alias.span) : undefined;
  const brace = source.text.indexOf("{", name?.end ?? start);
  const head = { source, start, end: brace < 0 ? end : brace + 1 };
  return `${textOf(head)}${trailingComment(head)}\n${passagesText(within)}\n}`;
}

/** Returns the comment lines and blank lines directly above a part, skipping the keyword `replace`. */
function commentsAbove({ span: { source, start } }: ModelPart): string {
  const before = source.text.slice(0, start).replace(/replace\s+$/, "");
  return /(?:^|\n)((?:[ \t]*(?:\/\/[^\n]*)?\n)*)[ \t]*$/.exec(before)?.[1] ?? "";
}

/** Returns the trailing comment on the last line of a span. */
const trailingComment = ({ source, end }: Span): string => /^[ \t]*\/\/[^\n]*/.exec(source.text.slice(end))?.[0] ?? "";
