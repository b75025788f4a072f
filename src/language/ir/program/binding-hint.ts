/** Suggests the entry of `with` whose absence makes a type or process of a component differ from the includer's. */
import type { Diagnostic } from "../../../base/source/index.ts";
import type { Unit } from "../../syntax/tree.ts";
import { qualifiedWord } from "./component-names.ts";
import { isTypeOrProcess } from "./includes.ts";

/** Adds the hint to a type error in the includer's text. Many checks report such errors, and all name the two types. */
export function withBindingHint(error: Diagnostic, { declarations }: Unit): Diagnostic {
  const { rule, span, hint, message, expected = "", found = "" } = error;
  if (rule !== "type-mismatch" || hint || span?.component) return error;
  const types = new Map(declarations.filter(isTypeOrProcess).map((node) => [node.name.text, node]));
  const words = [expected, found, message].flatMap((text) => text.replace(/`.*`/, "").match(qualifiedWord) ?? []);
  const named = [...new Set(words)].flatMap((word) => types.get(word) ?? []);
  const inner = named.find((node) => node.span.component);
  if (!inner) return error;
  const { text } = inner.name;
  const component = text.slice(0, text.indexOf("."));
  const include = declarations.find((node) => node.kind === "include" && node.name.text === component);
  const other = named.find(({ kind, name }) => kind === inner.kind && !name.text.startsWith(`${component}.`));
  // A type without a name of its own, such as `Bool`, can take the place of a type too.
  if (!include || !(other || (inner.kind === "type" && named.length === 1))) return error;
  const entry = `${text.slice(component.length + 1)} = ${other?.name.text ?? "…"}`;
  return {
    ...error,
    hint: `if ${other?.name.text ?? "another type"} should take the place of ${text}, say so in the \`include\`: \`with { ${entry} }\``,
    related: [...(error.related ?? []), { span: include.span, message: `\`${component}\` is included here` }],
  };
}
