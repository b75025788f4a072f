/**
 * Tests `inFlight(…)`: its value against the envelopes in each state, the engine against the interpreter, and the
 * contexts that reject it.
 */
import { describe, expect, test } from "vitest";
import { createMachine, type State } from "../../../../src/checker/interpreter/index.ts";
import { compare, modelOfText } from "../../../unit/checker/engine/differential.ts";
import { machineOf, verdict } from "../../../unit/checker/interpreter/spec.ts";

const chat = (network: string, extra = "") => `
model Chat
message Ping from Node to Node
message Word { n: 1..2 } from Node to Node
${network}
process Node as p[1..2] ordered {
  durable sends: 0..2 = 0
  ${
    network.includes("synchronous")
      ? "on round 0 { pick n in 1..2; broadcast Word { n } } on round 1 { if inbox(Word)[p1] != None { broadcast Ping } } on round 2 { require inbox(Ping)[self] = None }"
      : `action say(n in 1..2, q in Node minus {self}) when sends < 2 { sends += 1; send Word { n } to q }
         action ping(q in Node minus {self}) when sends = 0 { sends += 1; send Ping to q }
         on Word { } on Ping { }`
  }
}
terminal when True
${extra}`;

type Seen = { readonly name: string; readonly from: string; readonly to: string; readonly n: unknown };
const questions: readonly (readonly [formula: string, matches: (envelope: Seen) => boolean])[] = [
  ["inFlight(Ping)", ({ name }) => name === "Ping"],
  ["inFlight(Word {})", ({ name }) => name === "Word"],
  ["inFlight(Word to p2)", ({ name, to }) => name === "Word" && to === "p2"],
  ["inFlight(Word { n: 2 } from p2 to p1)", ({ name, n, from }) => name === "Word" && n === 2 && from === "p2"],
  ["inFlight(Word { n: 3 })", () => false],
  [
    "exists n in 2..300: inFlight(Word { n } from p1)",
    ({ name, n, from }) => name === "Word" && n === 2 && from === "p1",
  ],
];

test.for([
  "network unordered capacity 2 overflow block",
  "network unordered capacity 9 fault loss { total: 1 } fault duplication { total: 1 }",
  "network fifo capacity 4",
  "network fifo capacity 2 each",
  "network fifo capacity 3 overflow drop carries Word network set",
  "network set",
  "network set fault byzantine { atOnce: 1 }",
  "network unordered capacity 0",
  "network synchronous rounds 2",
])("%s", (network) => {
  const properties = questions.map(([formula], at) => `invariant Q${at}: ${formula}`).join("\n");
  const model = modelOfText(
    chat(network, `${properties} step invariant Arrives: old(inFlight(Ping)) => inFlight(Ping)`),
  );
  const machine = createMachine(model);
  const states = new Map<string, State>(machine.initialStates().states.map((state) => [machine.key(state), state]));
  for (const state of states.values()) {
    const seen = model.networks
      .flatMap(({ id }) => state.envelopes(id))
      .map(({ envelope: { message, from, to, fields } }) => ({ name: message.name, from, to, n: fields.get(0) }));
    for (const [at, [formula, matches]] of questions.entries())
      expect(machine.property(model.properties[at]!, state), formula).toEqual({ value: seen.some(matches) });
    if (states.size < 150)
      for (const { target } of machine.expand(state).steps) states.set(machine.key(target), target);
  }
  expect(states.size).toBeGreaterThan(3);
  expect(compare(model, 150).difference).toBeUndefined();
});

describe("where `inFlight` is allowed", () => {
  const model = (text: string) => chat("network fifo capacity 4", text);

  test.for([
    "action peek when inFlight(Ping) { }",
    "action peek bound not inFlight(Ping to p1) { }",
    "define busy = inFlight(Ping) define idle_ = not busy action peek { require idle_ }",
    "ghost seen: Bool = False action peek { seen := inFlight(Ping) }",
    "state busy: Bool = inFlight(Ping)",
    "param busy = { now: inFlight(Ping) }",
  ])("refused: %s", (text) => {
    expect(() => machineOf(model(text))).toThrow(/^not a model:\nin-flight-read: [^\n]*$/);
  });

  test("a constraint can read it, through a define", async () => {
    const limited = model(
      "define quiet = not inFlight(Word) constraint quiet invariant Few: p1.sends < 2 or inFlight(Word)",
    );
    expect(await verdict(limited)).toMatch(/^9 states/);
  });

  test.for([
    "state inFlight: Set<1..2> = {1} invariant Own: 1 in inFlight and (inFlight(Ping) or True)",
    "define inFlight(k: Int) = k + 1 invariant Own: inFlight(1) = 2 and (inFlight(Ping {}) or True)",
    "type Where = inFlight(k: 1..2) | Home invariant Own: inFlight(1) != Home",
    "action inFlight(inFlight_ in 1..2) { } invariant Own: forall inFlight in 1..2: inFlight > 0",
  ])("a declared name takes precedence: %s", async (text) => {
    expect(await verdict(model(text))).toMatch(/^\d+ states/);
  });
});
