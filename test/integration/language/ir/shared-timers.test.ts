/** Tests `start p.t` and `stop p.t`, which set a shared timer of another process. */
import { describe, expect, it } from "vitest";
import { parse, print } from "../../../../src/language/syntax/index.ts";
import { check, summary } from "../../../unit/checker/search/liveness/check.ts";
import { diagnose } from "../../../unit/language/ir/program.ts";

const model = (code: string, more = ""): string => `model M
process Table as t[1..2] ordered { shared timer ttl: 0..2  durable timer own: 0..1  shared row: Bool = False }
process Writer as w { action touch(p in Table) { ${code} } }
${more}`;

describe.each(["compiled", "interpreter"] as const)("%s", (engine) => {
  it.each([
    ["start t1.ttl", "", "t2.ttl = None", "not expired(t1.ttl)"],
    ["start Table[2].ttl at 1", "", "t2.ttl != Some(2)", "not expired(t2.ttl)"],
    ["start p.ttl; stop t1.ttl", "", "t1.ttl = None", "t2.ttl = None"],
    ["let r = { all: [Some(t1)] }; start r.all[1].value.ttl", "", "t2.ttl = None", "not expired(t1.ttl)"],
    ["start t1.ttl", "fault byzantine { of: Writer }", "t2.ttl = None", "not expired(t1.ttl)"],
  ])("%s %s", async (code, fault, right, wrong) => {
    const text = model(code, `${fault}\ninvariant Right: ${right}\ninvariant Wrong: ${wrong}`);
    expect(summary(await check(text, { engine }))).toBe("Right: holds, Wrong: violated");
  });
});

it.each([
  ["start p.own", "private-field"],
  ["stop p.row", "type-mismatch"],
  ["start nobody.ttl", "unknown-name"],
])("rejects `%s`", (code, rule) => expect(diagnose(model(code))).toMatchObject([{ rule }]));

it.each(["of: Table", "who: {t1}", "atOnce: 1"])("rejects an owner that can be Byzantine with `%s`", (setting) => {
  for (const code of ["start p.ttl", "stop p.ttl"])
    expect(diagnose(model(code, `fault byzantine { ${setting} }`))).toMatchObject([{ rule: "not-assignable" }]);
});

it("prints the owner", () => {
  const printed = print(parse({ path: "", text: model("start Table[1].ttl at 1; stop p.ttl") }).value!);
  expect(printed).toMatch(/start Table\[1\]\.ttl at 1;?\s+stop p\.ttl/);
});
