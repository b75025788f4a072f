/** Generic traversal of the syntax tree. */
export interface Node {
  readonly kind: string;
  readonly [part: string]: unknown;
}

/** All nodes in `part`, including `part` itself, in preorder. */
export function nodesIn(part: unknown): readonly Node[] {
  const nodes: Node[] = [];
  const visit = (inner: unknown): void => {
    if (typeof inner !== "object" || inner === null || "text" in inner) return;
    if ("kind" in inner && typeof inner.kind === "string") nodes.push(inner as Node);
    for (const key in inner) if (key !== "span") visit((inner as Node)[key]);
  };
  visit(part);
  return nodes;
}

/** The outermost nodes inside `part`. */
export function childrenOf(part: object): readonly Node[] {
  const nodes: Node[] = [];
  const visit = (inner: unknown): void => {
    if (typeof inner !== "object" || inner === null || "text" in inner) return;
    if (inner !== part && "kind" in inner) nodes.push(inner as Node);
    else for (const key in inner) if (key !== "span") visit((inner as Node)[key]);
  };
  visit(part);
  return nodes;
}

/** The names used in the expressions of `part`. */
export const namesIn = (part: unknown): readonly string[] =>
  nodesIn(part).flatMap(({ kind, name }) => (kind === "name" ? [String(name)] : []));
