/** Parses an expression that stands alone, such as one that the user types or a candidate lemma. */
import type { Diagnostic, Phase } from "../../base/source/index.ts";
import { endOfFile } from "./grammar/syntax-error.ts";
import { parse } from "./parse.ts";
import type { Expression } from "./tree/index.ts";

const opening = "model Watch define watched = ";

/** Returns the expression or one error. Their spans refer to a small file around `text`. */
export function parseExpression(text: string): Phase<Expression> {
  const refuse = (error: Omit<Diagnostic, "rule">): Phase<Expression> => ({
    diagnostics: [{ rule: "syntax", ...error }],
  });
  const { value: file, diagnostics } = parse({ path: "", text: opening + text });
  const [declaration] = file?.units[0]?.declarations ?? [];
  const [error] = diagnostics;
  // Replace the parser's errors about files and declarations, which would be confusing for an expression.
  const end = declaration?.span.end ?? Number.POSITIVE_INFINITY;
  const rest = text
    .slice(end - opening.length)
    .replace(/\/\/.*/, "")
    .trim();
  if (rest !== "" && (!error || error.rule === "syntax"))
    return refuse({ message: `unexpected \`${rest}\` after the expression`, hint: error?.hint });
  if (error && error.found !== endOfFile) return refuse(error);
  if (error || declaration?.kind !== "define") return refuse({ message: "the expression is incomplete" });
  return { value: declaration.value, diagnostics: [] };
}
