/** Finds the uses of bound names in a syntax tree. A use shows that the text around it belongs to the name's scope. */
import type { BoundName, Expression, MessageValue } from "../tree/index.ts";
import { childrenOf } from "../tree/walk.ts";

const namesOf = ({ text, parts }: BoundName): readonly string[] => (parts ? parts.flatMap(namesOf) : [text]);

function namesBoundBy(node: Expression): readonly string[] {
  return [
    ...("binders" in node ? node.binders : []),
    ...("binder" in node ? [node.binder] : []),
    ...("comprehension" in node ? node.comprehension.binders : []),
    ...("local" in node ? [node.local] : []),
  ].flatMap(({ name }) => namesOf(name));
}

const hasShorthand = (message: MessageValue | undefined, names: readonly string[]): boolean =>
  message?.fields.some(({ name, value }) => !value && names.includes(name.text)) ?? false;

/** Whether a name that `owner` binds is used at `offset` or later, other than where it is bound again. */
export function usesBoundName(owner: Expression, offset: number): boolean {
  const uses = (node: Expression, names: readonly string[]): boolean => {
    if (names.length === 0 || node.span?.end <= offset) return false;
    if (node.kind === "name") return names.includes(node.name);
    if (node.kind === "sent" && (hasShorthand(node.message, names) || hasShorthand(node.before, names))) return true;
    const free = node === owner ? names : names.filter((name) => !namesBoundBy(node).includes(name));
    return childrenOf(node).some((child) => uses(child as Expression, free));
  };
  return uses(owner, namesBoundBy(owner));
}
