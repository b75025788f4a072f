/**
 * Tests logs of implementation steps against a model whose parameters and quantifiers have far too many values to
 * enumerate.
 */
import { expect, it } from "vitest";
import { model } from "./large-types.ts";
import { checkLog, verdictOf } from "./logs.ts";

it.each([
  [{ 7: true }, "accepted"],
  [{ 7: false }, "rejected"],
  [{ 1: true, 7: true }, "rejected"],
])("takes the values from the messages: %j is %s", (plan, verdict) => {
  const node = "planner";
  const logged = { variables: ["seen"], args: false, msg: true, pre: false, faults: true, steps: true };
  const lines = [
    { trace: "lockstep/1", model: "Plans", constants: {}, nodes: [node], logged, order: ["lines"] },
    { node, i: 1, action: null, msg: { sent: [{ message: "Planned", from: node, to: node, fields: { plan } }] } },
    { node, i: 2, action: null, set: { seen: true } },
    { end: { planner: 2 } },
  ];
  expect(verdictOf(checkLog(model, lines.map((line) => `${JSON.stringify(line)}\n`).join("")))).toBe(verdict);
});
