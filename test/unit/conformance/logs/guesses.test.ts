/** Tests the guessing of parameters for a node that has unlogged variables. */
import { expect, it } from "vitest";
import { type CheckOptions, checkLog, verdictOf } from "./logs.ts";

const model = `model Guessed
type Value = 0..99
process Node as node {
  durable value: Value = 0
  durable optional hidden: Value = 0
  durable revealed: Value = 0
  action put(given in Value) when value = 0 { value := given }
  action putHidden(secret in Value) when value = 0 { value := 7; hidden := secret }
  action reveal when value > 0 { revealed := hidden }
}
`;

function check(events: readonly object[], options: CheckOptions = {}) {
  const logged = { variables: ["value", "revealed"], args: false, msg: true, pre: false, faults: true, steps: true };
  const header = { trace: "lockstep/1", model: "Guessed", constants: {}, nodes: ["node"], logged, order: ["lines"] };
  const lines = [
    header,
    ...events.map((event, at) => ({ node: "node", i: at + 1, ...event })),
    { end: { node: events.length } },
  ];
  return verdictOf(checkLog(model, lines.map((line) => `${JSON.stringify(line)}\n`).join(""), options));
}

const put = (given: number) => ({ input: "request", args: { given }, set: { value: given } });

it("does not enumerate the parameters of other actions if the event's arguments explain it", () => {
  expect(check([put(7)], { limits: { instances: 10 } })).toBe("accepted");
});

it("accepts a log in which a later event needs a value that was not guessed", () => {
  expect(check([put(7), { set: { revealed: 42 } }])).toBe("accepted");
});

it("rejects a log that no value explains", () => {
  expect(check([put(8), { set: { revealed: 42 } }])).toMatch(/^rejected/);
});
