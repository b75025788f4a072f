/** Everything inside of a part of the tree, for those who look for something wherever it stands. */
export interface Node {
  readonly kind: string;
  readonly [part: string]: unknown;
}

/** The part itself and all nodes inside, each before what it is made of. */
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

/** The names in its expressions. */
export const namesIn = (part: unknown): readonly string[] =>
  nodesIn(part).flatMap(({ kind, name }) => (kind === "name" ? [String(name)] : []));
