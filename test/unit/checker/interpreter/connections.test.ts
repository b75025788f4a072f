/** Tests `fault disconnect`: what a reset discards, who is notified, and the errors in its declarations. */
import { expect, test } from "vitest";
import { machineOf, verdict } from "./spec.ts";

const line = (rest: string, network = "network fifo capacity 3 each") => `model M
  message Data { n: 1..2 } from A to B
  ${network}
  process A as a {
    shared sent_: 0..2 = 0
    shared told: Bool = False
    action post when sent_ < 2 { sent_ += 1 send Data { n: sent_ } to b }
    on disconnect { told := True }
  }
  process B as b {
    shared got: Set<1..2> = {}
    shared told: Bool = False
    on Data { insert msg.n into got }
    on disconnect from peer { told := peer = a }
  }
  terminal when True ${rest}`;
const once = "fault disconnect { total: 1 }";

test("a reset loses messages, and a gap on a fifo channel always follows a notice", async () => {
  const claims = "reachable Gap: b.got = {2} invariant Told: b.got = {2} => b.told reachable Both: a.told and b.told";
  expect(await verdict(line(`${once} ${claims}`))).toMatch(/^\d+ states/);
  expect(await verdict(line(`${once} ${claims}`, "network unordered"))).toMatch(/^Told violated/);
  expect(await verdict(line("fault disconnect { total: 0 } reachable Told: a.told"))).toBe("Told unreached");
});

test("notices are not lost, and are not held back by a partition", async () => {
  const silent = "inFlight(disconnect to a) or a.told <=> inFlight(disconnect to b) or b.told";
  expect(await verdict(line(`${once} fault loss invariant Both: ${silent}`))).toMatch(/^\d+ states/);
  const across = "step invariant Never: partitioned() => a.told = old(a.told)";
  expect(await verdict(line(`${once} fault partition { total: 1 } ${across}`))).toMatch(/^Never violated/);
});

test("a reset is disabled if a full network would drop a notice", async () => {
  const text = line(`${once} reachable Told: a.told or b.told`, "network fifo capacity 1 overflow drop");
  expect(await verdict(text)).toBe("Told unreached");
});

test("there is one step for each connection, and none between types that exchange no messages", () => {
  const machine = machineOf(`model M message X from C to S fault disconnect
    process C as c[1..3] { action go { send X to s } } process S as s { on X { } }`);
  const { steps } = machine.expand(machine.initialStates().states[0]!);
  expect(steps.filter(({ label }) => label.action.kind === "disconnect")).toHaveLength(3);
});

test.each([
  [line(`${once} fault loss { of: disconnect }`), "cannot apply to `disconnect`"],
  [line(once).replace("told := True", "send disconnect to b"), "only `fault disconnect` sends"],
  [line(`${once} message disconnect`), "is a built-in message"],
  [line("fault disconnect { of: A }"), "no connection to reset"],
  [line(once, "network set"), "needs a `fifo` or `unordered` network"],
])("rejects misuse %#", (text, message) => {
  expect(() => machineOf(text)).toThrow(message);
});

test("`disconnect` remains usable as a name", async () => {
  const text = `model M state on_: Bool = True message disconnect from P to P
    process P as p { action leave when on_ { on_ := False send disconnect to p } on disconnect { } }
    action disconnect { } action connect { } run r { disconnect connect }`;
  expect(machineOf(text).model.runs[0]!.steps).toHaveLength(2);
  expect(await verdict(text)).toMatch(/^3 states/);
});
