/**
 * Splits an object into one object per key, if it is a single map and every operation accesses only the entry of its
 * first argument. Linearizability is local (Herlihy and Wing, theorem 1), so each key can be checked separately.
 */
import { type Expression, nodesIn, type ObjectDeclaration } from "../../../language/syntax/index.ts";

const isName = (node: Expression, name: string): boolean => node.kind === "name" && node.name === name;
const timesIn = (part: unknown, name: string): number =>
  nodesIn(part).filter((node) => isName(node as Expression, name)).length;

/** Returns the object for a single key, or undefined if the keys are not independent. */
export function objectOfOneKey(object: ObjectDeclaration): ObjectDeclaration | undefined {
  const [field, another] = object.fields;
  if (!field?.initial || another || field.type.kind !== "namedType" || field.type.name.text !== "Map") return undefined;
  const entry = field.type.arguments[1];
  const first = field.initial.value;
  if (entry?.kind !== "type" || first.kind !== "mapOf") return undefined;
  if (first.comprehension.binders.some(({ name }) => name.parts || timesIn(first.value, name.text) > 0))
    return undefined;

  const operations = object.operations.flatMap(({ parameters: [key, ...parameters], ...operation }) => {
    if (!key) return [];
    let entries = 0;
    const rewrite = (part: unknown): unknown => {
      if (Array.isArray(part)) return part.map(rewrite);
      if (typeof part !== "object" || part === null || "source" in part) return part;
      const node = part as Expression;
      if (node.kind !== "index" || !isName(node.object, field.name.text) || !isName(node.index, key.name.text))
        return Object.fromEntries(Object.entries(part).map(([name, inner]) => [name, rewrite(inner)]));
      entries++;
      return { ...node.object, span: node.span };
    };
    const body = rewrite(operation.body) as typeof operation.body;
    const isLocal = timesIn(body, field.name.text) === entries && timesIn(body, key.name.text) === 0;
    return isLocal ? [{ ...operation, parameters, body }] : [];
  });
  if (operations.length < object.operations.length) return undefined;
  return {
    ...object,
    operations,
    fields: [{ ...field, type: entry.type, initial: { ...field.initial, value: first.value } }],
  };
}
