/** The error for a top-level declaration that is written inside a process, with a hint that shows where it belongs. */

import { type Diagnostic, type Span, spanText } from "../../../base/source/index.ts";
import type { Declaration } from "../tree/index.ts";

/** The process around the declaration. A variant that reopens a process does not know `members`. */
export interface Owner {
  readonly name: string;
  /** The name of its only member, or "several". */
  readonly members?: { readonly only: string } | "several";
  /** The names of its fields and definitions. */
  readonly parts: ReadonlySet<string>;
}

const maxFormulaLength = 80;

/** `keyword` is the first word of the declaration. */
export function misplacedDeclarationError(declaration: Declaration, keyword: Span, owner: Owner): Diagnostic {
  const words =
    declaration.kind === "property" && declaration.modifier ? `step ${declaration.form}` : spanText(keyword);
  const example = atTopLevel(declaration, owner);
  return {
    rule: "syntax",
    span: keyword,
    message: `\`${words}\` cannot be declared inside a process`,
    hint: `move it to the top level, after the \`}\` of \`${owner.name}\`${example ? `: \`${example}\`` : ""}`,
  };
}

/** Rewrites a declaration whose formula reads the process, so that it names the member. Undefined for any other. */
function atTopLevel(declaration: Declaration, { name, members, parts }: Owner): string | undefined {
  const formula =
    declaration.kind === "property" ? declaration.formula : "condition" in declaration && declaration.condition;
  if (!formula) return undefined;
  const textOf = (span: Span) =>
    spanText(span)
      .replace(/\/\/.*/g, "")
      .replace(/\s+/g, " ");
  const text = textOf(formula.span);
  const only = typeof members === "object" ? members.only : undefined;
  const member = only ?? ["p", "q", "r"].find((one) => !text.match(names)?.includes(one)) ?? "member";
  const qualified = text.replace(names, (word, at: number) => {
    const isLabel = /[{,] ?$/.test(text.slice(0, at)) && /^ ?:/.test(text.slice(at + word.length));
    return word === "self" ? member : parts.has(word) && !isLabel ? `${member}.${word}` : word;
  });
  // The fields that a reopened process inherits are not known here.
  if (qualified === text && members) return undefined;
  const isExistential = declaration.kind === "property" && ["reachable", "possible"].includes(declaration.form);
  const quantifier = only ? "" : `${isExistential ? "exists" : "forall"} ${member} in ${name}: `;
  // Line breaks matter in a bulleted list, so it cannot be shown on one line.
  const isShown =
    members && text.length <= maxFormulaLength && !/\n\s*[∧∨]|\n\s*(?:and|or)\b/.test(spanText(formula.span));
  const part = text.match(names)?.find((word) => parts.has(word)) ?? "field";
  const body = isShown ? qualified : `… ${member}.${part} …`;
  // A model's counterpart of a theory's axiom is an invariant.
  const head = textOf({ ...declaration.span, end: formula.span.start }).replace(/^(step )?axiom\b/, "$1invariant");
  return `${head}${quantifier}${body}`;
}

/** The names in a formula, except those after a dot. */
const names = /(?<![\p{L}\p{N}_]|(?<!\.)\.)[\p{L}_][\p{L}\p{N}_]*/gu;
