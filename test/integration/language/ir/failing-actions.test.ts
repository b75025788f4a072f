/** A failure under `enabled` or `urgent` is a model error, unless another branch completes. */
import { describe, expect, it } from "vitest";
import { triesOnlySearchedSteps } from "../../../../src/checker/driver/resume/corrected-constructs.ts";
import { check } from "../../../unit/checker/search/liveness/check.ts";
import { modelOf } from "../../../unit/language/ir/program.ts";

const model = (text: string): string => `model M
state table: Seq<Bool, 1> = [True]
state x: Bool = False
terminal when True
${text}`;

const renewal = `message Renew from Leader to Follower
network unordered capacity 1
process Follower as f[1..2] { on Renew { } }
process Leader as leader {
  durable timer lease: 0..1 = 1
  urgent action renew when lease = Some(1) { broadcast Renew; stop lease }
}
invariant Held: ¬expired(leader.lease)`;

/** The constraint keeps the search from taking the action itself. */
const asking = (action: string): string => `action set { x := True }
${action}
constraint ¬x
invariant Ready: x → enabled(a)`;

const inGuard = "action b when ¬enabled(a) { x := True }\naction a { x := table[2] }\ninvariant Never: ¬x";

describe.each(["compiled", "interpreter"] as const)("%s", (engine) => {
  it.each([
    [renewal, ["error"]],
    [inGuard, ["error"]],
    [asking("action a when x { x := table[2] }"), ["error"]],
    [asking("action a when x ∧ table[2] { }"), ["error"]],
    [asking("action a(b in {table[2]}) when x { }"), ["error"]],
    [asking("action a(i in 1..2, b in {table[i]}) when x { }"), ["error"]],
    [asking("action a(i in 1..2, b in {table[i]}) when x ∧ i = 1 { }"), ["error"]],
    [asking("action a(i in 1..1, b in {table[i]}) when x { }"), []],
    [asking("action a(i in { j for j in 1..2 where table[j] }) when x { }"), ["error"]],
    [asking("action a when x { pick i in 1..2, b in {table[i]} }"), ["error"]],
    [asking('action a when x { assert False, "never" }'), ["error"]],
    [asking("action a when enabled(c) { }\naction c when x ∧ table[2] { }"), ["error"]],
    [asking("action a(i in 0..2) when x { x := table[i] }"), []],
    [asking("action a when x { pick i in 0..2; x := table[i] }"), []],
    [asking("action a { require False; x := table[2] }"), ["violated"]],
  ])("%s", async (text, kinds) => {
    const { verdict } = await check(model(text), { engine });
    expect([...new Set(verdict.findings.map(({ kind }) => kind))]).toEqual(kinds);
  });
});

it.each([
  ["", "`a`"],
  ["urgent ", "the urgent action `a`"],
])("names the %saction that was only tried", async (modifier, name) => {
  const { verdict } = await check(model(asking(`${modifier}action a when x { x := table[2] }`)));
  const message = expect.stringContaining(`, while evaluating whether ${name} is enabled`);
  expect(verdict.findings).toMatchObject([{ failure: { message } }]);
});

it("trusts an earlier checkpoint only if its search took each step that it tried", () => {
  const texts = [renewal, inGuard, asking("action a { }"), "action a { }\naction b { x := enabled(a) }"];
  expect(texts.map((text) => triesOnlySearchedSteps(modelOf(model(text))))).toEqual([true, true, false, false]);
});
