/** Tests the vacuity of step invariants about states that have no steps. */
import { describe, expect, it } from "vitest";
import { warningsIn } from "../../../../unit/checker/driver/vacuity/examine.ts";
import { runLine } from "../../../apps/cli/option-effects.ts";

const model = (formula: string, rules = "action up when x < 2 { x += 1 }") =>
  `model M\nstate x: 0..3 = 0\nstep invariant Final: ${formula}\n${rules}\nterminal when True`;
const warning = [expect.stringMatching(/^empty-implication 3 /)];

describe.each([
  "old(x) in {2, 3} => x = old(x)",
  "if old(x) = 2 then x = old(x) else True",
  "forall v in { w for w in 2..3 where w = old(x) }: x = v",
])("%s", (formula) => {
  it("is not vacuous if the final state is reachable", async () => {
    expect(await warningsIn(model(formula))).toEqual([]);
  });

  it.each([
    ["is unreachable", "action up when x < 1 { x += 1 }"],
    ["is final only because of a bound", "action up bound x < 2 { x += 1 }"],
    ["is outside the constraints", "action up { x += 1 }  constraint x < 2"],
  ])("is vacuous if the state %s", async (_case, rules) => {
    expect(await warningsIn(model(formula, rules))).toEqual(warning);
  });

  it("passes `--mutate`", { tags: "slow" }, async () => {
    const { exit, output } = await runLine("m.spec --mutate --json", { "m.spec": model(formula) });
    expect([exit, JSON.parse(output).mutations]).toMatchObject([0, [{ weakProperties: [], undecidedProperties: [] }]]);
  });
});

it.each(["old(x) = 2 => x = 0", "x < old(x) => x = 0", "old(x) = 2 => 2 mod (x - old(x)) = 0"])(
  "%s is vacuous, because it describes a change that never happens",
  async (formula) => expect(await warningsIn(model(formula))).toEqual(warning),
);
