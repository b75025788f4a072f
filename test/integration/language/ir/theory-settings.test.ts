/** Tests that a setting of a theory's parameter uses the model's constants, even if the theory has the same names. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

const theory = `theory Limits
  param N = 1
  param Banned: Set<0..3> = {0}
  define Low = {1}
  type Level = 0..1
  object Filter { state used: Bool = False op bans(): Bool { return 2 in Banned } }`;

/** In both, the invariant is violated exactly if the setting contains 2. */
const models = {
  check: (setting) => `state x: 0..3 = 2
    invariant Allowed: x notin Banned
    check default { Banned = ${setting} } expect holds`,
  history: (setting) => `history ops: Filter by C with { Banned = ${setting} }
    process C as c { action ask { invoke ops.bans(); respond ops with False } }
    invariant Allowed: linearizable(ops)`,
};

describe.each(Object.keys(models))("a setting in a %s", (place) => {
  async function check(setting: string, engine: string) {
    const session = createSession(200);
    const own = "define N = 2 define K = 2 define Low = {2} type Level = 0..2 terminal when True";
    session.files.set("m.spec", `${theory}\nmodel M\n${own}\n${models[place](setting)}`);
    return (await session.run(["m.spec", "--model", "M", "--engine", engine])).text;
  }

  it.each([
    ["{N}", true],
    ["({N})", true],
    ["({N - 1})", false],
    ["{ n for n in 1..N }", true],
    ["{ n + N for n in {0} }", true],
    ["{ n for n in 0..3 where n != N }", false],
    ["if N = 2 then {2} else {0}", true],
    ["let s = {N} in s", true],
    ["[{N}][1]", true],
    ["{ [True]: {N}, [False]: {0} }[True]", true],
    ["({ s: {2} } with { s: {N} }).s", true],
    ["match Some(0) { Some(k): {k + N}, None: {0} }", true],
  ])("%s has the model's N", async (setting, isViolated) => {
    for (const engine of ["compiled", "interpreter"]) {
      const text = await check(setting, engine);
      expect(text).toContain(isViolated ? "invariant Allowed violated" : "✓ M holds");
      expect(text).not.toContain("means that of");
    }
  });

  it("keeps a bound name that hides a constant", async () => {
    expect(await check("{ K for K in {3} }", "interpreter")).toContain("✓ M holds");
  });

  it.each(["Low", "Level"])("warns that %s is the theory's", async (name) => {
    expect(await check(name, "interpreter")).toContain(`\`${name}\` means that of Limits, not the model's`);
  });
});
