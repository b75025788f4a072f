/** Compares syntax trees. */
import type { Expression, File } from "./index.ts";

/** The properties of a node that do not affect its meaning: location, documentation, spelling and bullets. */
const presentation = new Set(["span", "doc", "symbol", "leading"]);

const isObject = (part: unknown): part is Record<string, unknown> => typeof part === "object" && part !== null;

export const withoutParentheses = (part: unknown): unknown =>
  isObject(part) && part.kind === "paren" ? withoutParentheses(part.inner) : part;

/** Whether two trees are equal, ignoring layout. `normalize` is applied to each part first. */
export function isSameTree(first: unknown, second: unknown, normalize = (part: unknown): unknown => part): boolean {
  const [a, b] = [normalize(first), normalize(second)];
  if (!isObject(a) || !isObject(b)) return a === b;
  return Object.keys({ ...a, ...b }).every((key) => presentation.has(key) || isSameTree(a[key], b[key], normalize));
}

/** Whether two files, or two expressions, differ only in comments, layout, spelling and redundant parentheses. */
export function isSameCode<Code extends File | Expression>(first: Code, second: Code): boolean {
  const codeOf = (one: File | Expression) => ("units" in one ? [one.uses, one.units] : one);
  return isSameTree(codeOf(first), codeOf(second), withoutParentheses);
}
