/** Tests how `check`, `fmt` and the editor treat a misleading layout or precedence, and a comment like a division. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";
import { opened } from "../../../unit/apps/lsp/language/files.ts";

function sessionWith(files: Readonly<Record<string, string>>) {
  const session = createSession(200);
  for (const [path, text] of Object.entries(files)) session.files.set(path, text);
  return session;
}

/** `seats` reaches -1, but only while `guests` is empty. */
const model = (formula: string): string => `model Seats
param Rows = 2
state guests: Set<1..2> = {}
state seats: -1..1 = 1
action invite(g in 1..2) when seats > 0 { insert g into guests }
action sell when guests = {} and seats >= 0 { seats -= 1 }
terminal when True
invariant Safe:
  ${formula.replaceAll("\n", "\n  ")}
`;
const variant = 'use "m.spec"\nmodel Variant from Seats\n';
const refusal = { refused: expect.stringContaining("hide a likely mistake on line") };
const implication = "(guests != {} => seats > 0) and\nseats >= 0";

describe.each([
  ["forall g in guests:\n  seats > 0\nand seats >= 0", "(forall g in guests:\n  seats > 0)\nand seats >= 0"],
  ["guests != {} =>\n  seats > 0\nand seats >= 0", implication],
  ["guests != {} => seats > 0 and\nseats >= 0", implication],
  ["seats < Rows // 2", "seats < Rows div 2"],
])("%j", (written, meant) => {
  const isLayout = !written.includes("//");
  const rule = isLayout ? "misleading-layout" : "comment-as-division";
  const text = model(written);

  it.each(["interpreter", "compiled"])("is an error, and violated as it was meant (%s)", async (engine) => {
    const session = sessionWith({ "m.spec": text, "meant.spec": model(meant) });
    const refused = { code: 150, text: expect.stringContaining(`error[${rule}]`) };
    expect(await session.run(["m.spec", "--engine", engine])).toMatchObject(refused);
    expect((await session.run(["meant.spec", "--engine", engine])).code).toBe(12);
  });

  it("is still an error after `fmt`, also through an import", async () => {
    const session = sessionWith({ "m.spec": text, "v.spec": variant });
    expect((await session.run(["fmt", "--write", "m.spec"])).code).toBe(isLayout ? 150 : 0);
    expect(session.files.get("m.spec") === text).toBe(isLayout);
    expect(await session.run(["v.spec"])).toMatchObject({ code: 150, text: expect.stringContaining(rule) });
  });

  it("is shown in the editor", () => {
    for (const { file } of [opened(text), opened(variant, [{ path: "m.spec", text }])])
      expect(file.diagnostics()).toContainEqual(expect.objectContaining({ rule, severity: "error" }));
    expect(opened(text).file.format()).toEqual(isLayout ? refusal : expect.any(String));
  });
});

it("a division of imported names is reported", () => {
  const { file } = opened(`${variant}define share = seats // Rows`, [{ path: "m.spec", text: model("seats < 2") }]);
  expect(file.diagnostics()).toMatchObject([{ rule: "comment-as-division" }]);
});

it("`fmt` does not move such a division to where it is no longer reported", () => {
  expect(opened(`${variant}define share = (Rows // 2\n, 1)`).file.format()).toEqual(refusal);
});

it("`fmt` does not choose a grouping for mixed connectives", async () => {
  const text = model("a => b <=> c");
  const session = sessionWith({ "m.spec": text });
  const result = await session.run(["fmt", "--write", "m.spec"]);
  expect(result).toMatchObject({ code: 150, text: expect.stringContaining("error[operator-chain]") });
  expect(session.files.get("m.spec")).toBe(text);
});

it("refuses a misleading precedence, also through an import", async () => {
  const session = sessionWith({
    "m.spec": model("if guests = {} then seats <= 1 else True and seats >= 0"),
    "meant.spec": model("(if guests = {} then seats <= 1 else True) and seats >= 0"),
    "v.spec": variant,
  });
  const text = expect.stringContaining("error[misleading-precedence]");
  expect(await session.run(["m.spec"])).toMatchObject({ code: 150, text });
  expect(await session.run(["v.spec"])).toMatchObject({ code: 150, text });
  expect((await session.run(["meant.spec"])).code).toBe(12);
});
