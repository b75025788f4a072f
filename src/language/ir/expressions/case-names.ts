/** Rejects a bound name that is spelled like a case, as in `exists (_, Yes) in votes`, where it would match every value. */
import { closest, didYouMean } from "../../../base/source/index.ts";
import type { Name } from "../../syntax/tree.ts";
import type { Local } from "../model/model.ts";
import { showType } from "../model/relations.ts";
import { caseIndicesOf } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { bindHidden, declareLocal, type Scope } from "../names/scope.ts";

export const isCapitalized = ({ text }: Name): boolean => /^\p{Lu}/u.test(text);

/**
 * Returns a scope in which `name` binds `local`, in a pattern or as a plain binder. A name that is a case is an
 * error, and so is a capitalized one in a pattern for a value that has cases, since it may be a misspelled case.
 */
export function declareBound(
  context: Context,
  scope: Scope,
  name: Name,
  local: Local,
  place: "pattern" | "binder",
): Scope {
  const { text, span } = name;
  const cases = caseIndicesOf(local.type);
  const names = scope.names.seenBy(text, span);
  const isOwnCase = Boolean(cases?.has(text)) && scope.names.mayBeCase(text, span);
  const looksLikeCase = place === "pattern" && isCapitalized(name);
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
  const isCase = isOwnCase || (looksLikeCase && names.isCase(text));
  const mayMatch = place === "pattern" && (isOwnCase || (looksLikeCase && cases !== undefined));
  if (!mayMatch && !(isCase && names.describeShadowed(text))) {
    // A local may hide an imported case, as it may hide any imported name. If nothing reads it, the case was meant.
    if (isCase)
      context.postpone(() => {
        if (!context.readLocals.has(local)) reject();
      });
    else if (place === "pattern") checkUnreadValue(context, { ...scope, names }, name, local);
    return declareLocal(context, scope, name, local);
  }
  if (isCase) reject();
  else reportUnknownCase(context, local.type, name, lowercaseHint);
  // Bind the name anyway, to avoid follow-on errors.
  return bindHidden(scope, text, local);
}

export const lowercaseHint = "to bind a variable in a pattern, start its name with a lowercase letter";

/** Reports a name that is not a case of `type`. `otherwise` is the hint if no case is spelled like it. */
export function reportUnknownCase(context: Context, type: Type, { text, span }: Name, otherwise?: string): void {
  const cases = [...(caseIndicesOf(type)?.keys() ?? [])];
  context.report("unknown-case", span, `${showType(type)} has no case \`${text}\``, {
    expected: cases.join(", ") || undefined,
    hint: otherwise,
    ...didYouMean(closest(text, cases), span),
  });
}

/**
 * Reports a name in a pattern that hides an imported value, or is a value of its type in other capitalization, unless
 * the model reads the name.
 */
function checkUnreadValue(context: Context, { names, self }: Scope, { text, span }: Name, local: Local): void {
  if (names.isTaken(text, self) || names.isCase(text)) return;
  const meant = names.imports.hasValue(text) ? text : span.component ? undefined : caseSpelledLike(text, local.type);
  if (meant === undefined) return;
  const test = meant !== text && local.type.kind !== "bool" ? "is" : "=";
  context.postpone(() => {
    if (!context.readLocals.has(local))
      context.reportAmbiguity({
        rule: "shadowed-name",
        span,
        message: `\`${text}\` binds a name here and matches every value, not only ${meant === text ? "the imported " : ""}\`${meant}\``,
        hint: `bind a name such as \`value\`, and test it with \`value ${test} ${meant}\`; to match every value, write \`_\``,
      });
  });
}

/** The case or Boolean of `type` that differs from `text` only in capitalization, as `True` does from `true`. */
const caseSpelledLike = (text: string, type: Type): string | undefined =>
  (type.kind === "bool" ? ["True", "False"] : [...(caseIndicesOf(type)?.keys() ?? [])]).find(
    (name) => name.toLowerCase() === text.toLowerCase(),
  );
