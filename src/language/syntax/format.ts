/** Formats a file for `fmt` and the editors, unless that would change its meaning or hide a likely mistake. */
import type { Diagnostic, Phase } from "../../base/source/index.ts";
import { parse } from "./parse.ts";
import { type PrintOptions, print } from "./print.ts";
import { isSameTree, withoutParentheses } from "./tree/equality.ts";
import type { File } from "./tree/index.ts";
import { divisionWarningsOf } from "./warnings/division.ts";

/**
 * The canonical text of `file`, which must have no syntax errors. There is none if that text would parse to another
 * tree or lose a warning. The diagnostics then say why.
 */
export function format(file: File, options: PrintOptions = {}): Phase<string> {
  const { path } = file.span.source;
  const refusal = (reason: string): Diagnostic => ({
    rule: "not-formatted",
    message: `\`${path}\` was not formatted, because that would ${reason}`,
  });
  const hiding = (warnings: readonly Diagnostic[]): Phase<string> => ({
    diagnostics: [
      ...warnings,
      { ...refusal("hide a likely mistake"), hint: "follow the hints above, then format it again" },
    ],
  });
  if (file.warnings) return hiding([...(file.deprecations ?? []).filter(({ grouping }) => grouping), ...file.warnings]);

  const text = print(file, options);
  const { value: result, diagnostics } = parse({ path, text });
  if (
    !result ||
    diagnostics.length > 0 ||
    !isSameTree([file.uses, file.units], [result.uses, result.units], withoutParentheses)
  ) {
    const after = result?.units.flatMap(({ declarations }) => declarations) ?? [];
    const changed = file.units
      .flatMap(({ declarations }) => declarations)
      .find((one, at) => !isSameTree(one, after[at], withoutParentheses));
    const hint = "add parentheses, rename what is named like a keyword, or replace any deprecated syntax by hand";
    return { diagnostics: [{ ...refusal("change its meaning"), span: changed?.span, hint }] };
  }
  const divisions = divisionWarningsOf(file);
  if (divisionWarningsOf(result).length < divisions.length) return hiding(divisions);
  return { value: text, diagnostics: [] };
}
