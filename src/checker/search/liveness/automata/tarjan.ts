/**
 * Tarjan's algorithm (1972) for the strongly connected components of a small graph. It uses an explicit stack, because
 * automata can be deep.
 */

/** Returns the components reachable from `initial`, in topological order. Nodes are numbered from 0. */
export function stronglyConnectedComponents(
  successors: readonly (readonly number[])[],
  initial: number,
): readonly (readonly number[])[] {
  const found: number[][] = [];
  /** Discovery order, from 1. 0 means unvisited. */
  const index = new Uint32Array(successors.length);
  const low = new Uint32Array(successors.length);
  const isOpen = new Uint8Array(successors.length);
  const open: number[] = [];
  const path: { readonly node: number; next: number }[] = [];
  let count = 0;
  const enter = (node: number): void => {
    count += 1;
    index[node] = count;
    low[node] = count;
    isOpen[node] = 1;
    open.push(node);
    path.push({ node, next: 0 });
  };
  const lower = (node: number, to: number): void => {
    if (to < (low[node] as number)) low[node] = to;
  };
  enter(initial);
  for (let top = path.at(-1); top; top = path.at(-1)) {
    const { node } = top;
    const target = successors[node]?.[top.next++];
    if (target !== undefined) {
      if (index[target] === 0) enter(target);
      else if (isOpen[target] === 1) lower(node, index[target] as number);
      continue;
    }
    path.pop();
    const parent = path.at(-1);
    if (parent) lower(parent.node, low[node] as number);
    if (low[node] !== index[node]) continue;
    const members = open.splice(open.lastIndexOf(node));
    for (const member of members) isOpen[member] = 0;
    found.push(members);
  }
  return found.reverse();
}
