/** Tests logs of a model with `fault disconnect`: a FIFO queue may skip messages only directly after a notice. */
import { expect, it } from "vitest";
import { logOf, runConform } from "./command-run.ts";
import { checkLog, verdictOf } from "./logs.ts";

const model = `model Line
message Number { n: 0..9 } from Sender to Receiver
network fifo capacity 2 overflow bound
process Sender as sender { action say(n in 0..9) { send Number { n } to receiver } }
process Receiver as receiver { on Number { } on disconnect { } }
fault disconnect { total: 1 }
`;

function verdict(sent: readonly number[], received: readonly (number | "reset")[], text = model): string {
  const ends = { from: "sender", to: "receiver" };
  const message = (n: number | "reset") =>
    n === "reset" ? { message: "disconnect", ...ends, fields: {} } : { message: "Number", ...ends, fields: { n } };
  const logged = { variables: [], args: false, msg: true, pre: false, faults: true };
  const lines = [
    { trace: "lockstep/1", model: "Line", constants: {}, nodes: ["sender", "receiver"], logged, order: ["lines"] },
    ...sent.map((n, at) => ({ node: "sender", i: at + 1, msg: { sent: [message(n)] } })),
    ...received.map((n, at) => ({ node: "receiver", i: at + 1, msg: { received: message(n) } })),
    { end: { sender: sent.length, receiver: received.length } },
  ];
  return verdictOf(checkLog(text, lines.map((line) => `${JSON.stringify(line)}\n`).join("")));
}

it("accepts a gap after a notice", () => {
  expect(verdict([1, 2, 3, 4, 5], [1, "reset", 3, "reset", 5])).toBe("accepted");
  expect(verdict([1, 2, 1, 2, 3], ["reset", 1, 2, 3])).toBe("accepted");
});

it("rejects a gap without a notice", () => {
  expect(verdict([1, 2, 3], [1, 3])).toMatch(/^rejected/);
  expect(verdict([1, 2, 3, 4], ["reset", 2, 4])).toMatch(/^rejected/);
});

it("rejects a notice if the model has no such fault", () => {
  expect(verdict([1], ["reset"], model.replace("total: 1", "total: 0"))).toMatch(/^rejected/);
});

it("accepts any gap if the receiver is not notified", () => {
  expect(verdict([1, 2, 3], [1, 3], model.replace("on disconnect { }", ""))).toBe("accepted");
});

const number = (n: number) => ({ message: "Number", from: "sender", to: "receiver", fields: { n } });
const notice = { message: "disconnect", from: "receiver", to: "sender", fields: {} };

it.each([
  ["nothing", true, []],
  ["the sender's notice", false, [{ node: "sender", action: "on disconnect", msg: { received: notice } }]],
  ["a loss line", false, [{ fault: "loss", msg: number(1) }]],
])("assumes a reset for a skipped message if %s shows it: %s", async (_name, isAssumed, more) => {
  const text = model.replace("on disconnect { }", "").replace("to receiver } }", "to receiver } on disconnect { } }");
  const lines = [
    ...[1, 2].map((n) => ({ node: "sender", action: "say", args: { n }, msg: { sent: [number(n)] } })),
    { node: "receiver", action: "on Number", msg: { received: number(2) } },
    ...more,
  ];
  const result = await runConform(text, logOf("Line", ["sender", "receiver"], lines, { msg: true }));
  expect(result.code).toBe(0);
  expect(result.text.includes("assumed 1 disconnect")).toBe(isAssumed);
});
