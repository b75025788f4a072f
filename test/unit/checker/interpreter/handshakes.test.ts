/**
 * Tests handshakes (networks with `capacity 0`): the step counts in both evaluators, and the models that are rejected.
 */
import { expect, it } from "vitest";
import { dispatches } from "../../../../src/checker/counterexample/text/label.ts";
import { diagnose, modelOf } from "../../language/ir/program.ts";
import { compare } from "../engine/differential.ts";
import { machineOf, verdict } from "./spec.ts";

const model = (sender: string, receiver: string, rest = "") => `model M
  message Job { n: 1..2 }  network unordered capacity 0  state x: 0..9 = 0
  process A as a { action give when x = 0 { ${sender} } }
  process B as b { ${receiver} }
  ${rest}`;
const send = "send Job { n: 2 } to b";
const take = "on Job { x := msg.n }";
const ends = "terminal when x > 0";

it.each([
  [
    "the handler runs last",
    model(`${send} x := 1 return`, "on Job when x = 1 { x += msg.n + old(x) }", "terminal when x = 3"),
    "2 states, 2 transitions",
  ],
  ["no handler accepts the message", model(`x := 1 ${send}`, "on Job when msg.n = 1 { }"), "deadlock at depth 1"],
  [
    "any handler may accept the message",
    model(send, `${take} on Job { pick k in 3..4 x := k }`, ends),
    "4 states, 4 transitions",
  ],
  ["the handler's bound cuts the step", model(send, "on Job bound x > 0 { }"), "1 cut"],
  ["the receiver is down", model(send, take, `${ends} fault crash { of: B }`), "deadlock at depth 2"],
  ["the receiver is partitioned", model(send, take, `${ends} fault partition`), "deadlock at depth 2"],
  ["the receiver is the sender", model("require False", `${take} action own { ${send} }`), "deadlock at depth 1"],
  [
    "nothing is lost or duplicated",
    model(send, take, `${ends} fault loss fault duplication { total: 1 }`),
    "2 states, 2 transitions",
  ],
  [
    "a step has at most one handshake",
    model(`${send} send Stop to b`, `${take} on Stop { }`, "message Stop network fifo capacity 0 carries Stop"),
    "Stop is a second handshake",
  ],
  [
    "`enabled` ignores the pending handshake",
    model(`${send} require enabled(c.other)`, take, `${ends} process C as c { action other when x = 0 { ${send} } }`),
    "2 states, 3 transitions",
  ],
])("%s", async (_name, text, expected) => {
  expect(await verdict(text)).toContain(expected);
  expect(compare(modelOf(text)).difference).toBeUndefined();
});

it.each([
  [model("broadcast Job { n: 1 }", take), "it must have a single receiver"],
  [model(send, `on Job { again() } procedure again() { ${send} }`), "already contains the handshake Job"],
  [model(send, `${take} on restart { ${send} }`, "fault crash"), "a restart, which cannot wait"],
  [model(send, take, "fair weak deliver Job"), "not a separate step"],
  [model(send, take, "invariant I: enabled(B.on Job)"), "not a separate step"],
  [model(send, take, "run r { deliver Job }"), "not a separate step"],
  ["model M network set capacity 0", "stores its messages"],
  ["model M network fifo capacity 0 overflow drop", "cannot overflow"],
])("rejects model %#", (text, message) => {
  expect(diagnose(text)).toMatchObject([{ rule: "handshake", message: expect.stringContaining(message) }]);
});

it("a handshake is shown once, as a step of the sender", () => {
  const machine = machineOf(model(send, take));
  const { label, sent } = machine.expand(machine.initialStates().states[0]!).steps[0]!;
  expect([label.self, ...dispatches({ label, sent }, String).map(({ text }) => text)]).toEqual([
    "a",
    "a ═Job{n: 2}═ b",
  ]);
});
