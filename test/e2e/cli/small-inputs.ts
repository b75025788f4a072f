/** Small inputs for tests of the environment: a model that `prove` proves, and a system in which `explore` finds a race. */

export const provable = `model A
param N = 2
assume N ≥ 0
state x: 0..N + 1 = 0
action up when x < N { x += 1 }
invariant Low: x ≤ N
terminal when True
`;

export const race = `const add = async ({ db }) => db.set("n", (await db.get("n")) + 1);
export default {
  stores: { db: new Map([["n", 0]]) },
  nodes: { a: add, b: add },
  atEnd: ({ db }) => db.get("n") === 2,
};`;
