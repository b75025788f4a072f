/**
 * Tests `copies(…)` and `inFlight(A before B)`: their values in known states, the engine against the interpreter, and
 * the errors for the places that reject them.
 */
import { describe, expect, test } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { checkSafety } from "../../../../src/checker/driver/search/safety.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { machineOf, verdict } from "../interpreter/spec.ts";
import { compare, modelOfText } from "./differential.ts";

/** One step fills the network. `wide` adds a field that makes an envelope too large for one cell or for a bitset. */
const burst = (network: string, extra: string, wide = false) => {
  const word = (n: number) => `Word { n: ${n}${wide ? ", a: 7, b: 9" : ""} }`;
  return `
model Burst
message Ping from Source to Sink
message Word { n: 1..3${wide ? ", a: 0..99999, b: 0..99999" : ""} } from Source to Sink
${network}
process Source as source {
  durable isDone: Bool = False
  action fill when not isDone {
    isDone := True
    send ${word(1)} to s1; send Ping to s1; send ${word(2)} to s1; send ${word(2)} to s1; send ${word(3)} to s2
  }
}
process Sink as s[1..2] ordered { on Word { } on Ping { } }
terminal when True
${extra}`;
};

/** Expects the formulas to hold after `fill`, and the engine to agree with the interpreter on them in every state. */
function expectAfterFill(network: string, formulas: readonly string[], wide: boolean): void {
  const properties = formulas.map((formula, at) => `invariant Q${at}: ${formula}`).join("\n");
  const model = modelOfText(burst(network, properties, wide));
  const machine = createMachine(model);
  const { target } = machine.expand(machine.initialStates().states[0]!).steps[0]!;
  for (const [at, formula] of formulas.entries())
    expect(machine.property(model.properties[at]!, target), formula).toEqual({ value: true });
  expect(compare(model, 100).difference).toBeUndefined();
}

test.for([
  ["unordered capacity 5", 2, false],
  ["unordered capacity 9 fault duplication { total: 1 }", 2, true],
  ["fifo capacity 4 each", 2, false],
  ["set", 1, false],
  ["set", 1, true],
] as const)("copies on network %s, with %i of a repeated message, wide: %s", ([network, twos, wide]) => {
  const formulas = [
    "copies(Ping) = 1",
    "copies(Ping to s2) = 0",
    `copies(Word {}) = ${twos + 2}`,
    `copies(Word { n: 2 }) = ${twos}`,
    `copies(Word from source to s1) = ${twos + 1}`,
    "copies(Word { n: 4 }) = 0",
    `sum(n * copies(Word { n }) for n in 0..4) = ${4 + 2 * twos}`,
    `{ copies(Word to k) for k in Sink } = {1, ${twos + 1}}`,
    "exists k in 1..copies(Word): k = 3",
    "inFlight(Word { n: copies(Ping) } to s1)",
  ];
  expectAfterFill(`network ${network}`, formulas, wide);
});

test("copies on a synchronous network", () => {
  const model = modelOfText(`
model Rounds
message Word { n: 1..2 } from Node to Node
network synchronous rounds 2
process Node as p[1..3] ordered {
  on round 0 { broadcast Word { n: if self = p1 then 1 else 2 } }
  on round 1 { require inbox(Word)[self] = None }
}
terminal when True
invariant Counts: copies(Word) = 6 and copies(Word { n: 2 }) = 4 and copies(Word { n: 2 } to p2) = 1`);
  const machine = createMachine(model);
  const { target } = machine.expand(machine.initialStates().states[0]!).steps[0]!;
  expect(machine.property(model.properties[0]!, target)).toEqual({ value: true });
  expect(compare(model, 100).difference).toBeUndefined();
});

test.for([
  ["fifo capacity 5", false],
  ["fifo capacity 5 each fault loss { total: 1 } fault duplication { total: 1 }", true],
] as const)("before on network %s, wide: %s", ([network, wide]) => {
  const formulas = [
    "inFlight(Word before Ping)",
    "inFlight(Ping from source to s1 before Word { n: 2 })",
    "inFlight(Word { n: 1 } before Word { n: 2 })",
    "inFlight(Word { n: 2 } before Word { n: 2 })",
    "not inFlight(Word { n: 1 } before Word { n: 1 })",
    "not inFlight(Word { n: 2 } before Ping)",
    "not inFlight(Word before Word { n: 3 })",
    "not inFlight(Word to s2 before Word)",
    "not inFlight(Word before Word { n: 6 })",
    "{ n for n in 0..6 where inFlight(Ping before Word { n }) } = {2}",
  ];
  expectAfterFill(`network ${network}`, formulas, wide);
});

test("dead data keeps the messages that `copies` counts", async () => {
  const text = burst("network unordered capacity 5", "reachable Both: copies(Word { n: 2 }) = 2");
  const { verdict: found } = await checkSafety(
    machineOf(text),
    { engine: "compiled", exact: false, continue: true, deadlock: true, removesDeadData: "always" },
    new Supervisor(idle),
  );
  expect(found.findings).toEqual([]);
  // The initial state, and every subset of the Words. The Ping is removed.
  expect(found.statistics.states).toBe(1 + 2 * 3 * 2);
});

describe("errors", () => {
  const fifo = "network fifo capacity 5";
  test.for([
    [fifo, "action peek when copies(Ping) > 0 { }", "in-flight-read: `copies` inspects"],
    [fifo, "define n = copies(Ping to s1) action peek { require n > 0 }", "in-flight-read: `n` inspects"],
    [fifo, "invariant I: copies(1) = 0", "argument-count: `copies` takes a single message name"],
    [fifo, "invariant I: copies(Ping before Word) = 0", "message-order: `before` is not allowed in `copies`"],
    [fifo, "invariant I: sent(Ping before Word)", "message-order: `before` is not allowed in `sent`"],
    [fifo, "invariant I: inFlight(Ping before Word to s1)", "message-order: both messages are in the same channel"],
    [fifo, "invariant I: inFlight(Ping before Ward)", "unknown-name: unknown message `Ward`"],
    ["network unordered capacity 5", "invariant I: inFlight(Ping before Word)", "`before` requires Ping to be on"],
    [`${fifo} carries Ping network set`, "invariant I: inFlight(Ping before Word)", "`before` requires Word to be on"],
    [`${fifo} carries Ping ${fifo}`, "invariant I: inFlight(Ping before Word)", "are on different networks"],
  ] as const)("%s: %s", ([network, text, error]) => {
    expect(() => machineOf(burst(network, text))).toThrow(error);
  });
});

test.for([
  "state copies: 0..2 = 1 invariant Own: copies = 1 and copies(Ping) <= 1",
  "param copies = 2 invariant Own: copies(Word { n: 2 }) <= copies",
  "define copies(k: Int) = k + 1 invariant Own: forall x in 1..2: copies(x) = x + 1 and copies(Ping {}) <= 1",
  "type Kind = Ping | Pong define copies(k: Kind) = 7 invariant Own: copies(Ping) = 7",
  "type Where = copies(k: 1..2) | Home invariant Own: copies(1) != Home",
  "invariant Own: forall copies in 1..2, before in 1..2: copies + before > 1",
  "invariant Own: forall before in Sink: not inFlight(Ping to before before Ping)",
])("a declared name keeps its meaning: %s", async (text) => {
  expect(await verdict(burst("network fifo capacity 5", text))).toMatch(/^\d+ states/);
});
