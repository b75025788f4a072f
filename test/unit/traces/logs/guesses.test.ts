/** Tests the guessing of parameters for a node that has unlogged variables. */
import { describe, expect, it } from "vitest";
import { type CheckOptions, checkLog, verdictOf } from "./logs.ts";

const modelWith = (storage: string) => `model Guessed
type Value = 0..99
process Node as node {
  durable value: Value = 0
  ${storage} hidden: Value = 0
  durable revealed: Value = 0
  action put(given in Value) when value = 0 { value := given }
  action putHidden(secret in Value) when value = 0 { value := 7; hidden := secret }
  action reveal when value > 0 { revealed := hidden }
}
`;

function check(storage: string, events: readonly object[], options: CheckOptions = {}) {
  const logged = { variables: ["value", "revealed"], args: false, msg: true, pre: false, faults: true, steps: true };
  const header = { trace: "lockstep/1", model: "Guessed", constants: {}, nodes: ["node"], logged, order: ["lines"] };
  const lines = [
    header,
    ...events.map((event, at) => ({ node: "node", i: at + 1, ...event })),
    { end: { node: events.length } },
  ];
  return verdictOf(checkLog(modelWith(storage), lines.map((line) => `${JSON.stringify(line)}\n`).join(""), options));
}

const put = (given: number) => ({ input: "request", args: { given }, set: { value: given } });

describe.each(["durable", "durable optional"])("with an unlogged %s variable", (storage) => {
  it("does not enumerate the parameters of other actions if the event's arguments explain it", () => {
    expect(check(storage, [put(7)], { limits: { instances: 10 } })).toBe("accepted");
  });

  it("accepts a log in which a later event needs a value that was not guessed", () => {
    expect(check(storage, [put(7), { set: { revealed: 42 } }])).toBe("accepted");
  });

  it("rejects a log that no value explains", () => {
    expect(check(storage, [put(8), { set: { revealed: 42 } }])).toMatch(/^rejected/);
  });
});
