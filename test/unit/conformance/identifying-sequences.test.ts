/** Tests the identifying sequences on graphs with missing calls, against a plain search over pairs of positions. */
import { expect, it } from "vitest";
import { createRandom } from "../../../src/conformance/simulation/index.ts";
import type { Call } from "../../../src/conformance/system/calls.ts";
import { IdentifyingSequences, type Sequence } from "../../../src/conformance/system/identifying-sequences.ts";
import type { Edge, Node } from "../../../src/conformance/system/position-graph.ts";

const calls = [{}, {}, {}] as Call[];

/** All positions look the same. `step` gives the target and the output of a call, unless it is cut. */
function searched(size: number, step: (n: number, call: number) => readonly [number, number] | undefined) {
  let lookups = 0;
  class CountedMoves extends Map<Call, readonly Edge[]> {
    override get(call: Call) {
      lookups++;
      return super.get(call);
    }
  }
  const nodes: Node[] = Array.from({ length: size }, (_, id) => ({
    ...{ id, key: `${id}`, states: [], look: 0, moves: new CountedMoves(), isReached: true, apartFrom: [] },
  }));
  for (const node of nodes)
    for (const [at, call] of calls.entries()) {
      const edge = step(node.id, at);
      if (edge) node.moves.set(call, [{ to: nodes[edge[0]], output: edge[1], isSeen: true }]);
    }
  const identifiers = new IdentifyingSequences(nodes);
  Array.from(identifiers.search());
  return { nodes, identifiers, lookups };
}

function differ(first: Node, second: Node): boolean {
  const pairs = new Map([["", [first, second]]]);
  for (const [one, other] of pairs.values())
    for (const [call, [edge]] of one.moves)
      for (const { output, to } of other.moves.get(call) ?? []) {
        if (output !== edge.output) return true;
        pairs.set(`${edge.to.id} ${to.id}`, [edge.to, to]);
      }
  return false;
}

/** Whether two sequences give different outputs before their calls differ. */
function tells(one: Node, [call, ...rest]: Sequence, other: Node, [otherCall, ...otherRest]: Sequence): boolean {
  if (!call || call !== otherCall) return false;
  const [[edge], [otherEdge]] = [one.moves.get(call), other.moves.get(call)];
  return edge.output !== otherEdge.output || tells(edge.to, rest, otherEdge.to, otherRest);
}

it("gives a common sequence to exactly the pairs that calls tell apart, and counts the states", () => {
  for (let seed = 1; seed <= 300; seed++) {
    const [random, size] = [createRandom(seed), 3 + (seed % 11)];
    const { nodes, identifiers } = searched(size, () =>
      random.chance((seed % 5) / 8) ? undefined : [random.between(0, size - 1), Number(random.chance(0.15))],
    );
    const pairs = nodes.flatMap((one) => nodes.map((other) => [one, other] as const));
    const isTold = ([one, other]: readonly Node[]) =>
      identifiers.of(one).some((ours) => identifiers.of(other).some((theirs) => tells(one, ours, other, theirs)));
    const expected = pairs.map((pair) => differ(...pair));
    expect(pairs.map(isTold), `seed ${seed}`).toEqual(expected);
    expect(pairs.map((pair) => !identifiers.areAllAlike(pair))).toEqual(expected);
    const chosen: Node[] = [];
    for (const node of nodes.toSorted((one, other) => other.moves.size - one.moves.size))
      if (chosen.every((one) => differ(one, node))) chosen.push(node);
    const isExact = nodes.every((node) => chosen.filter((one) => !differ(one, node)).length === 1);
    expect(identifiers.countStates()).toBe(isExact ? chosen.length : undefined);
  }
});

it("does not compare all pairs of a stack whose `push` and `pop` are both cut somewhere", () => {
  // After its leading 1, the bits of n + 1 are the items.
  const { lookups } = searched(1023, (n, call) => {
    if (call < 2) return n < 511 ? [2 * n + 1 + call, 0] : undefined;
    return n > 0 ? [(n - 1) >> 1, n % 2] : undefined;
  });
  expect(lookups).toBeLessThan(1023 ** 2 / 2);
});

it("does not compare all pairs of a counter that nothing reveals", () => {
  const { nodes, identifiers, lookups } = searched(1000, (n, call) => (n + call < 1000 ? [n + call, 0] : undefined));
  expect([identifiers.areAllAlike(nodes), identifiers.countStates()]).toEqual([true, 1]);
  expect(lookups).toBeLessThan(100 * 1000);
});
