/** Rejects a bound name that is spelled like a case, as in `exists (_, Yes) in votes`, where it would match every value. */
import type { Name } from "../../syntax/tree.ts";
import type { Local } from "../model/model.ts";
import { caseIndicesOf } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";

export const isCapitalized = ({ text }: Name): boolean => /^\p{Lu}/u.test(text);

/**
 * Checks `name`, which binds `local` in a pattern or as a plain binder. In a pattern, a case of the local's own type is
 * always an error. Any other case name is an error unless the model reads it as a variable, which is only deprecated.
 * A pattern that hides an imported value, or is a value of its type in other capitalization, gets a warning unless the
 * model reads the name.
 */
export function rejectCaseName(
  context: Context,
  { names, self }: Scope,
  name: Name,
  local: Local,
  place: "pattern" | "binder",
): void {
  const { text, span } = name;
  const isOwnCase = caseIndicesOf(local.type)?.has(text) ?? false;
  const reject = () =>
    context.report(
      "shadowed-name",
      span,
      `\`${text}\` is a case, but here it would bind a name and match every value`,
      {
        hint: isOwnCase
          ? `bind a name such as \`value\`, and test it with \`value is ${text}\``
          : `the type of this value has no case \`${text}\`; bind a lowercase name and test that, or write \`_\``,
      },
    );
  if (isOwnCase && place === "pattern") reject();
  else if (isOwnCase || (place === "pattern" && isCapitalized(name) && names.isCase(text)))
    context.postpone(() => {
      if (!context.readLocals.has(local)) reject();
    });
  else if (place === "pattern" && !names.isTaken(text, self) && !names.isCase(text)) {
    const meant = names.imports.hasValue(text) ? text : caseSpelledLike(text, local.type);
    if (meant === undefined) return;
    const test = meant !== text && local.type.kind !== "bool" ? "is" : "=";
    context.postpone(() => {
      if (!context.readLocals.has(local))
        context.warn({
          rule: "shadowed-name",
          span,
          message: `\`${text}\` binds a name here and matches every value, not only ${meant === text ? "the imported " : ""}\`${meant}\``,
          hint: `bind a name such as \`value\`, and test it with \`value ${test} ${meant}\`; to match every value, write \`_\``,
        });
    });
  }
}

/** The case or Boolean of `type` that differs from `text` only in capitalization, as `True` does from `true`. */
const caseSpelledLike = (text: string, type: Type): string | undefined =>
  (type.kind === "bool" ? ["True", "False"] : [...(caseIndicesOf(type)?.keys() ?? [])]).find(
    (name) => name.toLowerCase() === text.toLowerCase(),
  );
