/**
 * Determines from the syntax whether a name such as `v3` is a member of `v[1..N]`. The sizes are not known when a
 * component is copied, but a valid model cannot declare the name of a member again, not even as a local.
 */
import {
  type BoundName,
  type Declaration,
  type Expression,
  type Name,
  nodesIn,
  type Pattern,
  type Statement,
  type TypeNode,
} from "../../syntax/tree.ts";
import { declaredBy } from "./exports.ts";

type Node = Declaration | Statement | Expression | TypeNode;

const namesOf = (nodes: readonly { readonly name: Name }[] = []): readonly Name[] => nodes.map(({ name }) => name);
const inTuple = (name: BoundName): readonly Name[] => name.parts?.flatMap(inTuple) ?? [name];
const inPattern = (pattern: Pattern): readonly Name[] => [
  pattern.name,
  ...(pattern.arguments ?? []).flatMap(inPattern),
];

/** The locals, fields and definitions that `node` itself declares. */
function valuesDeclaredBy(node: Node): readonly Name[] {
  const own = "binders" in node ? node.binders : "binder" in node ? [node.binder] : [];
  const binders = "comprehension" in node ? node.comprehension.binders : own;
  const bound = namesOf(binders).flatMap(inTuple);
  switch (node.kind) {
    case "field":
      return "storage" in node ? [node.name] : [];
    case "define":
      return [node.name, ...namesOf(node.parameters)];
    case "procedure":
      return namesOf(node.parameters);
    case "object":
      return node.operations.flatMap(({ parameters }) => namesOf(parameters));
    case "handler":
      return node.event.kind === "message" && node.event.from ? [node.event.from] : [];
    case "after":
      return node.sender ? [node.sender] : [];
    case "loop invariant":
      return [node.variable];
    case "let":
      return inTuple(node.name);
    case "letIn":
    case "fold":
      return [...inTuple(node.local.name), ...bound];
    case "match":
      return node.arms.flatMap(({ pattern }) => inPattern(pattern));
    default:
      // Other nodes declare only their binders.
      return bound;
  }
}

/** False if a literal end of `range` excludes `index`. */
function mayContain(range: Expression, index: number): boolean {
  if (range.kind !== "binary" || range.operator !== "..") return true;
  const { left, right } = range;
  return !(left.kind === "integer" && index < left.value) && !(right.kind === "integer" && index > right.value);
}

/** Returns a function that lists the prefixes, as they are declared, of the numbered members that a name can be. */
export function memberPrefixesOf(declarations: readonly Declaration[]): (name: string) => readonly Name[] {
  const nodes = nodesIn(declarations) as readonly Node[];
  const families = nodes.flatMap((node) => {
    if (node.kind === "memberType") return { prefix: node.prefix, range: node.range };
    return node.kind === "process" && node.range ? { prefix: node.alias, range: node.range } : [];
  });
  // The locals of a nested component are not the model's.
  const locals = nodes.flatMap(valuesDeclaredBy).filter(({ span }) => !span.component);
  const others = new Set([...declarations.flatMap(declaredBy), ...locals.map(({ text }) => text)]);
  return (name) => {
    if (!/\d$/.test(name) || others.has(name)) return [];
    return families.flatMap(({ prefix, range }) => {
      const index = name.slice(prefix.text.length);
      return name.startsWith(prefix.text) && /^\d+$/.test(index) && mayContain(range, Number(index)) ? prefix : [];
    });
  };
}
