/** Checks the verdict on logs that exceed a type which no parameter sizes. `test/fuzz/compare` varies the type. */
import { expect, it } from "vitest";
import { logOf, runWithOfferedGrow } from "../../../unit/traces/logs/command-run.ts";

const model = `model Ticker
type Count = 0..2
process Node as node {
  volatile n: Count = 0
  action add bound n < 2 { n += 1 }
  MORE
}`;
const add = (n: number) => ({ node: "node", action: "add", set: { n } });
const put = { node: "node", action: "put", args: { v: 50 }, set: { n: 50 } };

it.each([
  ["a longer run", "", [1, 2, 3, 4].map(add), 3, "exceeds `0..2` (line 2); if that limit only"],
  ["a wrong value beyond the type", "", [1, 9].map(add), 12, "✗"],
  ["an argument beyond the type", "action put(v in Count) { n := v }", [put], 3, "exceeds `0..2` (line 2)"],
  ["a gap that exceeds the type", "", [{ gap: "node", from: 1, to: 5 }, add(6)], 3, "omits, the run exceeds `0..2`"],
])("decides %s", async (_, more, events, exit, phrase) => {
  const log = logOf("Ticker", ["node"], events, { variables: ["n"] });
  const { code, text } = await runWithOfferedGrow(model.replace("MORE", more), log);
  expect(text).toContain(phrase);
  expect(code).toBe(exit);
});

it.each([
  [[1, 2, 3, 5, 9], 0],
  [[1, 2, 3, 1], 12],
])("raises the parameter of a choice that runs out: %j", async (values, exit) => {
  const text = model
    .replace("0..2", "0..Most\nparam Most = 2")
    .replace("MORE", "action jump { pick b in Count where b > n { n := b } }");
  const log = logOf(
    "Ticker",
    ["node"],
    values.map((n) => ({ ...add(n), action: "jump" })),
    { variables: ["n"] },
  );
  expect((await runWithOfferedGrow(text, log)).code).toBe(exit);
});

const sender = (body: string) => `model Sender
param Most = 2
type Count = 0..Most
message Note { v: Count } from Node to Node
network unordered capacity 2
process Node as node {
  volatile isOn: Bool = True
  action tell(v in Count) { ${body} }
  on Note { }
}`;

it.each([
  ["send Note { v } to self", [1, 3, 6, 11], 0],
  ["if isOn { send Note { v } to self }", [1, 3, 6, 11], 0],
  ["for p in Node { send Note { v: max(v, 1) } to p }", [1, 3, 6, 11], 0],
  ["if v mod 2 = 1 { send Note { v } to self }", [1, 3, 6], 12],
  ["if isOn { send Note { v } to self }", [1, -1], 12],
])(
  "raises the range of an argument that only a message shows: %s, %j",
  { tags: "slow" },
  async (body, values, exit) => {
    for (const action of ["tell", null]) {
      const sent = (v: number) => [{ message: "Note", from: "node", to: "node", fields: { v } }];
      const events = values.map((v) => ({ node: "node", action, msg: { sent: sent(v) } }));
      const log = logOf("Sender", ["node"], events, { variables: ["isOn"], args: false, msg: true });
      const { code, text } = await runWithOfferedGrow(sender(body), log);
      expect(code, `${action}: ${text}`).toBe(exit);
    }
  },
);
