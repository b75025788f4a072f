/**
 * Finds strongly connected components with the forward-backward algorithm: the component of a pivot is the intersection
 * of its descendants and ancestors, and the remaining nodes are processed again. Nodes without predecessors or
 * successors are trimmed first.
 */

/**
 * Adjacency lists in CSR form: the edges of node n are `rows[offsets[n]]` up to, but not including,
 * `rows[offsets[n + 1]]`.
 */
export interface Rows {
  readonly offsets: Int32Array;
  readonly rows: Int32Array;
}

export interface Edges {
  readonly from: readonly number[];
  readonly to: readonly number[];
  /** The outgoing and incoming edges of each node. */
  readonly leaving: Rows;
  readonly arriving: Rows;
  readonly nodes: number;
}

export function edgesOf(from: readonly number[], to: readonly number[], nodes: number): Edges {
  return { from, to, leaving: rowsBy(from, nodes), arriving: rowsBy(to, nodes), nodes };
}

function rowsBy(ends: readonly number[], nodes: number): Rows {
  const offsets = new Int32Array(nodes + 1);
  for (const node of ends) offsets[node + 1]! += 1;
  for (let node = 0; node < nodes; node++) offsets[node + 1]! += offsets[node]!;
  const next = offsets.slice();
  const rows = new Int32Array(ends.length);
  for (const [edge, node] of ends.entries()) rows[next[node]!++] = edge;
  return { offsets, rows };
}

/** Yields the strongly connected components of the subgraph induced by `members`. */
export function* componentsOf(members: readonly number[], edges: Edges): Generator<readonly number[]> {
  /** For each node, the id of the subset that is being split, or 0 if the node is excluded. */
  const together = new Int32Array(edges.nodes);
  const waiting: (readonly number[])[] = [members];
  let number = 0;
  for (let all = waiting.pop(); all; all = waiting.pop()) {
    number += 1;
    for (const node of all) together[node] = number;
    for (const node of trim(all, edges, together)) {
      together[node] = 0;
      yield [node];
    }
    const rest = all.filter((node) => together[node] === number);
    const pivot = rest[rest.length >> 1];
    if (pivot === undefined) continue;
    const after = reached(pivot, edges.leaving, edges.to, together);
    const before = reached(pivot, edges.arriving, edges.from, together);
    yield rest.filter((node) => after.has(node) && before.has(node));
    const others = [
      rest.filter((node) => after.has(node) && !before.has(node)),
      rest.filter((node) => !after.has(node) && before.has(node)),
      rest.filter((node) => !after.has(node) && !before.has(node)),
    ];
    for (const node of rest) together[node] = 0;
    waiting.push(...others.filter(({ length }) => length > 0));
  }
}

/** Repeatedly removes the nodes that have no other predecessors or no other successors, and returns them. */
function trim(members: readonly number[], edges: Edges, together: Int32Array): readonly number[] {
  const found: number[] = [];
  const isFound = new Set<number>();
  for (const [{ offsets, rows }, ends, back, starts] of [
    [edges.leaving, edges.to, edges.arriving, edges.from],
    [edges.arriving, edges.from, edges.leaving, edges.to],
  ] as const) {
    const degree = new Map<number, number>();
    const neighbours = (node: number, { offsets: at, rows: list }: Rows, end: readonly number[]) => {
      const result: number[] = [];
      for (let offset = at[node]!; offset < at[node + 1]!; offset++) {
        const next = end[list[offset]!]!;
        if (next !== node && together[next] === together[node] && !isFound.has(next)) result.push(next);
      }
      return result;
    };
    const queue: number[] = [];
    for (const node of members) {
      if (isFound.has(node)) continue;
      const count = neighbours(node, { offsets, rows }, ends).length;
      degree.set(node, count);
      if (count === 0) queue.push(node);
    }
    for (const node of queue) {
      const others = neighbours(node, back, starts);
      found.push(node);
      isFound.add(node);
      for (const other of others) {
        const left = degree.get(other)! - 1;
        degree.set(other, left);
        if (left === 0) queue.push(other);
      }
    }
  }
  return found;
}

function reached(start: number, { offsets, rows }: Rows, ends: readonly number[], together: Int32Array): Set<number> {
  const found = new Set([start]);
  for (const node of found) {
    for (let offset = offsets[node]!; offset < offsets[node + 1]!; offset++) {
      const next = ends[rows[offset]!]!;
      if (together[next] === together[start]) found.add(next);
    }
  }
  return found;
}
