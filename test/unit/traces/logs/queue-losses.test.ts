/**
 * Tests lossy FIFO networks. If received messages are logged, the search need not guess the losses, and order is still
 * enforced.
 */
import { expect, it } from "vitest";
import { checkLog, verdictOf } from "./logs.ts";

const model = `model Line
message Number { n: 0..9 } from Sender to Receiver
network fifo capacity 2 overflow bound
process Sender as sender { action say(n in 0..9) { send Number { n } to receiver } }
process Receiver as receiver { on Number { } }
fault loss
`;

function verdict(sent: readonly number[], received: readonly number[], text = model): string {
  const message = (n: number) => ({ message: "Number", from: "sender", to: "receiver", fields: { n } });
  const logged = { variables: [], args: false, msg: true, pre: false, faults: false };
  const lines = [
    { trace: "lockstep/1", model: "Line", constants: {}, nodes: ["sender", "receiver"], logged, order: ["lines"] },
    ...sent.map((n, at) => ({ node: "sender", i: at + 1, msg: { sent: [message(n)] } })),
    ...received.map((n, at) => ({ node: "receiver", i: at + 1, msg: { received: message(n) } })),
    { end: { sender: sent.length, receiver: received.length } },
  ];
  return verdictOf(checkLog(text, lines.map((line) => `${JSON.stringify(line)}\n`).join("")));
}

const forty = Array.from({ length: 40 }, (_, at) => at % 10);

it("accepts messages that arrive in order, however many are lost", () => {
  expect(verdict(forty, [7, 5, 3, 1])).toBe("accepted");
});

it("rejects a reordered message without trying every set of losses", () => {
  expect(verdict(forty, [7, 5, 3, 1, 0])).toMatch(/^rejected/);
});

it("respects the model's loss budget", () => {
  const once = model.replace("fault loss", "fault loss { total: 1 }");
  expect(verdict([1, 2, 1, 3], [2, 1, 3], once)).toBe("accepted");
  expect(verdict([1, 2, 3], [3], once)).not.toBe("accepted");
});
