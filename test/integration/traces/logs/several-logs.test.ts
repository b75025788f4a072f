/** Tests that `conform` merges the logs of one run's nodes, and refuses the logs of separate runs. */
import { expect, it } from "vitest";
import { conformResult } from "../../../conform-result.ts";

const model = (more = "") => ({
  file: "m.spec",
  text: `model M
    message Ping from Node to Node
    network unordered
    process Node as n[1..3] {
      durable hasPing: Bool = False
      action ping(peer in Node) { send Ping to peer }
      on Ping { hasPing := True }
    }
    ${more}`,
});

const logged = { variables: [], args: true, msg: false, pre: false, faults: true };
const header = { trace: "lockstep/1", model: "M", constants: {}, nodes: ["n1", "n2", "n3"], logged, order: ["vc"] };
const ping = { node: "n1", i: 1, action: "ping", args: { peer: "n2" }, vc: { n1: 1 } };
const receive = (i: number) => ({ node: "n2", i, action: "on Ping", vc: { n1: 1, n2: i } });
const log = (file: string, ...lines: (object | string)[]) => ({ file, lines: [header, ...lines] });
const a = log("a", ping, { end: { n1: 1 } });
const b = log("b", "starting", receive(1), { end: { n2: 1 } });
const c = log("c", { end: { n3: 0 } });

it("accepts the files in any order, and names a node that has no file", async () => {
  const all = await conformResult(model(), [b, c, a]);
  expect(all).toMatchObject({ verdict: "accepted", events: 2 });
  expect(JSON.stringify(all.notChecked ?? [])).not.toContain("n3");
  expect((await conformResult(model(), [a, b])).notChecked).toMatchObject([{ name: "the events of n3" }]);
});

it("reports a rejection, a violation and a contradiction at the line of the node's own file", async () => {
  const rejected = await conformResult(model(), [
    a,
    log("b", "", "starting", receive(1), receive(2), { end: { n2: 2 } }),
  ]);
  expect(rejected.checks[0]).toMatchObject({ verdict: "violated", file: "b", line: 5 });
  expect(rejected.report).toMatch(/a \+ b does not conform.*b:5 event 2 of n2/s);
  const violated = await conformResult(model("invariant Quiet: forall n in Node: not n.hasPing"), [b, a]);
  expect(violated.report).toContain("does not hold after b:3");
  const late = await conformResult(model(), [a, log("b", { ...receive(1), vc: { n1: 1, n2: 2 } }, { end: { n2: 1 } })]);
  expect([late.verdict, late.report]).toEqual(["rejected", expect.stringContaining("b:2")]);
});

it("checks what a killed node has logged, and says so", async () => {
  const killed = (...lines: object[]) => conformResult(model(), [a, log("b", ...lines, '{"node":"n2","i'), c]);
  expect((await killed(receive(1))).verdict).toBe("accepted");
  expect((await killed(receive(1), receive(2))).report).toMatch(/n2: incomplete.*b: skipped line 4/s);
});

const whole = (file: string) => log(file, ping, receive(1), { end: { n1: 1, n2: 1 } });

it.each<[string, ReturnType<typeof log>[], string]>([
  ["two whole runs", [whole("x"), whole("y")], "both contain events of n1"],
  ["a whole run and a part", [whole("x"), b], "only one node"],
  ["a run without a file that it needs", [b, c], "events of n1, but no file"],
  ["one file twice", [a, a], "both contain events of n1"],
  ["a run in which the other node was idle", [log("x", ping, { end: { n1: 1, n2: 0 } }), b], "n2 has no events"],
  ["other constants", [a, { file: "y", lines: [{ ...header, constants: { N: 1 } }] }], "differ in `constants`"],
])("refuses %s", async (_, logs, message) => {
  await expect(conformResult(model(), logs)).rejects.toMatchObject({
    diagnostics: [{ message: expect.stringContaining(message), hint: expect.stringContaining("one run") }],
  });
});

it("refuses a file that has lost a line", async () => {
  await expect(conformResult(model(), [a, log("b", { end: { n2: 1 } })])).rejects.toThrow(
    "`end` counts 1 events of n2",
  );
});

it("assumes no restart of a node because another file does not log faults", async () => {
  const text = `model M
    process Node as n[1..3] {
      volatile isHeld: Bool = False
      action acquire when not isHeld { isHeld := True }
    }
    fault crash { total: 1 }`;
  const acquire = (node: string, i: number) => ({ node, i, action: "acquire", vc: { [node]: i } });
  const fileOf = (node: string, faults: boolean, ...events: object[]) => ({
    file: node,
    lines: [{ ...header, logged: { ...logged, faults } }, ...events, { end: { [node]: events.length } }],
  });
  const check = (first: boolean, second: boolean) =>
    conformResult({ file: "m.spec", text }, [
      fileOf("n1", first, acquire("n1", 1), acquire("n1", 2)),
      fileOf("n2", second, acquire("n2", 1)),
    ]);
  expect((await check(true, false)).verdict).toBe("rejected");
  expect((await check(false, true)).verdict).toBe("accepted");
  expect((await check(true, true)).verdict).toBe("rejected");
  expect((await check(false, false)).verdict).toBe("accepted");
});
