/** Tests that the number of times a step sends a message matters, unless the network is a set. */
import { expect, it } from "vitest";
import { checkLog, verdictOf } from "./logs.ts";

it.each([
  ["set", 0, "rejected"],
  ["set", 1, "accepted"],
  ["set", 3, "accepted"],
  ["unordered", 1, "rejected"],
  ["unordered", 3, "rejected"],
])("on network %s, the model sends twice and the code %i times: %s", (network, times, verdict) => {
  const model = `model Bell
message Ring from Node to Node
network ${network}
process Node as node {
  durable rung: Bool = False
  action ring when ¬rung { rung := True; send Ring to self; send Ring to self }
  on Ring { }
}`;
  const node = "node";
  const logged = { variables: ["rung"], args: false, msg: true, pre: false, faults: true, steps: true };
  const sent = Array(times).fill({ message: "Ring", from: node, to: node, fields: {} });
  const lines = [
    { trace: "lockstep/1", model: "Bell", constants: {}, nodes: [node], logged, order: ["lines"] },
    { node, i: 1, action: null, set: { rung: true }, msg: { sent } },
    { end: { node: 1 } },
  ];
  expect(verdictOf(checkLog(model, lines.map((line) => `${JSON.stringify(line)}\n`).join("")))).toBe(verdict);
});
