/** Tests logs of models whose network has an `overflow` clause. */
import { expect, it } from "vitest";
import { conformResult } from "../../../conform-result.ts";
import { logOf, runConform } from "../../../unit/traces/logs/command-run.ts";

const channel = (overflow: string) => `model Channel
param MaxItem = 3
param Buffer = 1
message Item { n: 1..MaxItem } from Producer to Consumer
network fifo capacity Buffer overflow ${overflow}
process Producer as p {
  durable last: 0..MaxItem = 0
  action put bound last < MaxItem { last += 1; send Item { n: last } to c }
}
process Consumer as c {
  durable got: 0..MaxItem = 0
  on Item { got := msg.n }
}`;

/** A number stands for the receipt of that item. */
const eventsOf = (log: string) =>
  log.split(" ").map((word) => (word === "put" ? { action: word } : { action: "on Item", n: Number(word) }));

const check = (overflow: string, log: string) =>
  conformResult(
    { file: "m.spec", text: channel(overflow) },
    { lines: eventsOf(log) },
    { grow: ["MaxItem"], mapping: { read: ({ action, n }) => ({ action, ...(n && { args: { n } }) }) } },
  );

it.each([
  ["drop", "put put 1 put 3", "accepted"],
  ["drop", "put put 1 put put put 3 put 6", "accepted"],
  ["drop", "put put put 1 2 3", "accepted"],
  ["drop", "put 1 put put 3", "rejected"],
  ["block", "put put 1 put 3", "rejected"],
])("with `overflow %s`, `%s` is %s", async (overflow, log, verdict) => {
  expect((await check(overflow, log)).verdict).toBe(verdict);
});

it.each([
  ["put put put 1 3", 0],
  ["put put put 3", 12],
])("finds the order of nodes in which a full network drops a message: %s", async (log, code) => {
  const lines = eventsOf(log).map(({ action, n }) =>
    n ? { node: "c", action, set: { got: n } } : { node: "p", action },
  );
  const text = logOf("Channel", ["p", "c"], lines, { variables: ["got"] }).replace('"order":["lines"]', '"order":[]');
  expect((await runConform(channel("drop"), text)).code).toBe(code);
});

it("says that a pass does not cover `overflow block`", async () => {
  const note = expect.objectContaining({ name: "the capacity of `overflow block`" });
  expect(await check("block", "put put put")).toMatchObject({ report: "", notChecked: expect.arrayContaining([note]) });
  expect((await check("drop", "put put put")).notChecked ?? []).not.toContainEqual(note);
});
