/**
 * The consistent-hash ring (Karger et al., §4), divided into equal ranges as in Dynamo (§6.2, strategy 2). Each range is
 * a shard. Its replica group is the first nodes that follow it clockwise.
 */

const ringSize = 2 ** 32;

/** The number of points, or virtual nodes, that each node has on the ring. More points spread the shards more evenly. */
const pointsPerNode = 32;

/** FNV-1a, followed by MurmurHash3's finalizer so that similar names land far apart. */
function hash(text: string): number {
  let bits = 0x811c9dc5;
  for (const character of text) bits = Math.imul(bits ^ character.codePointAt(0)!, 0x01000193);
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return (bits ^ (bits >>> 16)) >>> 0;
}

/** The shard that contains a key, from 1 to `shards`. */
export const shardOf = (key: unknown, shards: number): number =>
  Math.floor((hash(`key:${key}`) / ringSize) * shards) + 1;

/** The clockwise distance from a position to the node's next point. */
function distance(position: number, node: string): number {
  let nearest = ringSize;
  for (let point = 0; point < pointsPerNode; point++)
    nearest = Math.min(nearest, (hash(`${node}-${point}`) - position) >>> 0);
  return nearest;
}

/** The nodes in the order in which they follow the end of a shard. Adding or removing one keeps the order of the rest. */
export function successors<Name extends string>(shard: number, shards: number, nodes: readonly Name[]): Name[] {
  const end = Math.floor((shard / shards) * ringSize);
  const ranked = nodes.map((node) => ({ node, distance: distance(end, node) }));
  return ranked.sort((one, other) => one.distance - other.distance).map(({ node }) => node);
}
