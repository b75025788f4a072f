/** Logs in Lockstep's format for models with top-level actions and with one row for each id. */
import { expect, it } from "vitest";
import { conformResult } from "../../../conform-result.ts";
import { logOf, runConform } from "./command-run.ts";

const door = `model Door
state isOpen: Bool = False
state visits: 0..9 = 0
action open when not isOpen { isOpen := True; visits += 1 }
action close when isOpen { isOpen := False }`;

it.each([
  [0, [{ node: "b", action: "close" }]],
  [12, [{ node: "b", action: "open" }]],
  [0, [{ node: "b", action: "close", set: { isOpen: false, visits: 1 } }]],
  [12, [{ node: "b", action: "close", set: { visits: 2 } }]],
  [
    0,
    [
      { gap: "a", from: 2, to: 2 },
      { node: "a", action: "open" },
    ],
  ],
])("lets any node log a top-level action: exit %d for %j", async (code, more) => {
  const text = logOf("Door", ["a", "b"], [{ node: "a", action: "open" }, ...more]);
  expect((await runConform(door, text)).code).toBe(code);
  expect((await conformResult({ file: "door.spec", text: door }, { text })).report === "").toBe(code === 0);
});

const table = `model Table
type Id = symmetric row[1..200]
process Server as server {
  durable uses: Map<Id, 0..2> = { id: 0 for id in Id }
  action spend(id in Id) when uses[id] = 0 { uses[id] += 1 }
}`;

it.each([
  ["a guard", { args: { id: "uuid-a" } }, 'row1 is "uuid-a"'],
  ["a logged value", { args: { id: "uuid-b" }, set: { uses: { "#put": [["uuid-b", 2]] } } }, 'row2 is "uuid-b"'],
])("shows only the row that %s concerns, with its logged id", async (_name, last, expected) => {
  const events = [{ args: { id: "uuid-a" } }, last].map((more) => ({ node: "server", action: "spend", ...more }));
  const { code, text } = await runConform(table, logOf("Table", ["server"], events));
  expect([code, new Set(text.match(/row\d+/g)).size]).toEqual([12, 1]);
  expect(text).toContain(expected);
});

it.each([
  [12, { args: { id: "7" } }],
  [0, { args: { id: "07" } }],
  [0, { args: { id: 8 }, set: { uses: { 7: 1, 8: 1 } } }],
])("reads an integer and the string of its digits as one id: exit %d for %j", async (code, last) => {
  const lines = [{ args: { id: 7 } }, last].map((line) => ({ node: "server", action: "spend", ...line }));
  expect((await runConform(table.replace("200", "2"), logOf("Table", ["server"], lines))).code).toBe(code);
});
