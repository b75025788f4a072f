/**
 * Tests the layout of long counterexamples: references to the sending step, the width, and the shortened last state.
 */
import { expect, test } from "vitest";
import { inFlightTexts } from "../../../../src/checker/counterexample/formatted-trace.ts";
import { explainFinding, lastState, runScenario } from "../../../../src/checker/counterexample/index.ts";
import { sendingSteps } from "../../../../src/checker/counterexample/sending-steps.ts";
import { createPaint, formatCounterexample } from "../../../../src/output/report/index.ts";
import { machineOf, walk } from "../../checker/counterexample/fixtures.ts";

const machine = machineOf(`model Copies
message Update { sequenceNumber: 0..9, acknowledgedUpTo: 0..9, isUrgent: Bool } from Sender to Receiver
network unordered capacity 8
process Sender as a {
  durable next: 0..9 = 0
  action one when next < 9 { next += 1; send Update { sequenceNumber: next, acknowledgedUpTo: 0, isUrgent: False } to b }
  action two {
    send Update { sequenceNumber: 0, acknowledgedUpTo: 0, isUrgent: False } to b
    send Update { sequenceNumber: 0, acknowledgedUpTo: 0, isUrgent: True } to b
  }
}
process Receiver as b {
  durable latest: 0..9 = 0
  on Update { latest := msg.sequenceNumber }
}
process Idle as i[1..6] { durable unrelated: Bool = False }
fault loss
fault duplication
invariant Never: b.latest = 9
run long {
  a.one; a.one; a.one
  duplicate Update { sequenceNumber: 1 } from a to b
  deliver Update { sequenceNumber: 3 } from a to b
  deliver Update { sequenceNumber: 1 } from a to b
  lose Update { sequenceNumber: 2 } from a to b
  deliver Update { sequenceNumber: 1 } from a to b
  a.two
  deliver Update { isUrgent: True } from a to b
}`);

function report(view: { full: boolean; first?: number }, width = 70, steps = 10): string {
  const whole = runScenario(machine, machine.model.runs[0]!).trace!;
  const trace = { ...whole, steps: whole.steps.slice(0, steps) };
  const explanation = explainFinding({ kind: "violated", property: machine.model.properties[0]!, trace }, machine);
  const options = { width, paint: createPaint(false), trace: view, shortest: false, path: "test.spec" };
  return formatCounterexample(explanation, options);
}

test("refers to the sending step of reordered, duplicated and lost messages, unless that is ambiguous", () => {
  expect(report({ full: false })).toMatchInlineSnapshot(`
    "✗ invariant Never violated    10 steps    test.spec:19
      why    b.latest ≠ 9   (line 19)
             b.latest = 0
             step 10 wrote b.latest
      #   process, action, what changed, messages (#N: sent in step N)
      1   a        one  next: 0 → 1 · a ─Update{sequenceNumber: 1,
                     acknowledgedUpTo: 0, isUrgent: False}→ b
      2   a        one  next: 1 → 2 · a ─Update{sequenceNumber: 2,
                     acknowledgedUpTo: 0, isUrgent: False}→ b
      3   a        one  next: 2 → 3 · a ─Update{sequenceNumber: 3,
                     acknowledgedUpTo: 0, isUrgent: False}→ b
      4   network  duplicate  duplicated a ─Update→ b #1
      5   b        on Update from a #3  latest: 0 → 3
      6   b        on Update from a #1  latest: 3 → 1
      7   network  lose  lost a ─Update→ b #2
      8   b        on Update from a #1
      9   a        two  a ─Update{sequenceNumber: 0, acknowledgedUpTo: 0,
                     isUrgent: False}→ b · a ─Update{sequenceNumber: 0,
                     acknowledgedUpTo: 0, isUrgent: True}→ b
      10  b        on Update  received Update{sequenceNumber: 0,
                     acknowledgedUpTo: 0, isUrgent: True} from a
                   latest: 1 → 0
      end    b          latest = 0
             in flight  a ─Update{sequenceNumber: 0, acknowledgedUpTo: 0,
                          isUrgent: False}→ b
             … and variables that the formula does not read (see --trace
             full)"
  `);
});

test("spells out a message whose sending step is not shown", () => {
  const text = report({ full: false, first: 2 }, 60);
  expect(text).toContain("on Update from a #3");
  expect(text).toContain("Update{sequenceNumber: 1,");
  expect(text).not.toContain("#1");
});

test("keeps the table and the whole state for a short trace, and with `--trace full`", () => {
  for (const text of [report({ full: false }, 70, 2), report({ full: true })]) {
    expect(text).toMatch(/# +process +action +what changed/);
    expect(text).toMatch(/end +a +next = /);
  }
});

test.each([50, 60, 80])("fits in %i columns", (width) => {
  const lines = report({ full: false }, width).split("\n");
  expect(lines.filter((line) => line.length > width)).toEqual([]);
});

const senderOn = (network: string) =>
  machineOf(`model Repeats
    message M { v: 0..1 } from A to B
    network ${network}
    process A as a { action put(v in 0..1) { send M { v } to b } }
    process B as b { on M { } }
    run again { a.put(0); deliver M from a to b; a.put(0); deliver M from a to b }`);

test("refers to the first send on a set network", () => {
  const sender = senderOn("set");
  const trace = runScenario(sender, sender.model.runs[0]!).trace!;
  expect(sendingSteps(trace, sender)(trace.steps[3]!.label.envelope!, 4)).toBe(1);
});

test("counts adjacent copies in a queue, and keeps the place of a later one", () => {
  const sender = senderOn("fifo capacity 4");
  const state = lastState(walk(sender, "a.put(0)", "a.put(0)", "a.put(1)", "a.put(0)"));
  expect(inFlightTexts(state, sender)).toEqual(["a ─M{v: 0}→ b × 2", "a ─M{v: 1}→ b", "a ─M{v: 0}→ b"]);
});
