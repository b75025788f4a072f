/** Rejects a bound name that is spelled like a case, as in `exists (_, Yes) in votes`, where it would match every value. */
import type { Name } from "../../syntax/tree.ts";
import type { Local } from "../model/model.ts";
import { caseIndicesOf } from "../model/type-facts.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";

export const isCapitalized = ({ text }: Name): boolean => /^\p{Lu}/u.test(text);

/**
 * Checks `name`, which binds `local` in a pattern or as a plain binder. In a pattern, a case of the local's own type is
 * always an error. Any other case name is an error unless the model reads it as a variable, which is only deprecated.
 * A pattern that hides an imported value gets a warning unless the model reads the name.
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
  else if (place === "pattern" && !names.isTaken(text, self) && names.imports.hasValue(text) && !names.isCase(text))
    context.postpone(() => {
      if (!context.readLocals.has(local))
        context.warn({
          rule: "shadowed-name",
          span,
          message: `\`${text}\` binds a name here and matches every value, not only the imported \`${text}\``,
          hint: `bind a name such as \`value\`, and test it with \`value = ${text}\`; to match every value, write \`_\``,
        });
    });
}
