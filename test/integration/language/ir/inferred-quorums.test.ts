/** Tests that a verdict names the whole that `isQuorum(S)` has inferred. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const base = `model M
param N = 5
type Id = 1..N
type Node = symmetric n[1..3]
state votes: Set<(Id, Bool)> = {(1, True), (2, True)}
state alive: Set<Id> = {1, 2}
define east: Set<Id> = {1, 2}
terminal when True
`;
const set = "{ i for i in 1..2 where (i, True) in votes }";

async function run(declarations: string, ...args: string[]) {
  const host = createFakeHost(new Map([["m.spec", base + declarations]]));
  const exit = await main([...args, "m.spec"], host);
  const text = host.written.map((one) => one.text).join("");
  return {
    exit,
    text: text.replace(/\s+/g, " "),
    result: () => JSON.parse(text.slice(text.search(/^\{$/m))).results[0],
  };
}

it("names the whole and the explicit call, and passes", async () => {
  const [model, explicitCall] = [`invariant I: isQuorum(${set})`, `isQuorum(${set}, 1..2)`];
  expect(await run(model)).toMatchObject({ exit: 0, text: expect.stringContaining(explicitCall) });
  expect((await run(model, "--json")).result().inferredQuorums).toEqual([
    { source: "m.spec:9", whole: "1..2", explicitCall },
  ]);
});

it.each<[string, string[] | undefined]>([
  ["invariant I: isQuorum(alive) ∨ isQuorum(east)", undefined],
  ["define most(s: Set<Id>) = isQuorum(s) invariant I: most({1})", undefined],
  ["invariant I: isQuorum({ p for p in Node })", undefined],
  [`invariant I: isQuorum(${set}, Id)`, undefined],
  [`define yes = ${set} invariant I: isQuorum(yes)`, ["1..2"]],
  [`invariant I: let s = ${set} in isQuorum(s)`, ["1..2"]],
  ["invariant I: isQuorum({ (i, True) for i in east })", ["(1..5, Bool)"]],
  ["action a { var n = 0; for i in 1..3 { if isQuorum({ j for j in 1..3 where j < i }) { n += 1 } } }", ["1..3"]],
  ["refines A with { x = True }\nmodel A state x: Bool = isQuorum({ i for i in 1..3 })", ["1..3"]],
])("in `%s`, the inferred wholes are %j", async (model, wholes) => {
  expect((await run(model, "--json")).result().inferredQuorums?.map(({ whole }) => whole)).toEqual(wholes);
});

it("names the whole of a proof for all sizes", { tags: "slow" }, async () => {
  const model = "assume N ≥ 2 invariant I: ¬isQuorum(alive minus alive)";
  const { exit, text } = await run(model, "prove");
  expect([exit, text]).toEqual([0, expect.stringMatching(/for any N.*took 1\.\.N as the whole/)]);
  expect((await run(model, "prove", "--json")).result().scope.inferredQuorums).toContainEqual(
    expect.objectContaining({ whole: "1..N" }),
  );
});
