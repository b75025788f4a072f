/** Tests that the report of a stale read shows the write that it returned. */
import { expect, it } from "vitest";
import { explainFinding } from "../../../../src/checker/counterexample/index.ts";
import { machineOf, walk } from "../../checker/counterexample/fixtures.ts";
import { op, runHistory } from "./history-command.ts";

const writes = [1, 2, 2, ...Array.from({ length: 20 }, (_, at) => at + 3)]
  .map((value) => op("write", `${value}`))
  .join("");

it("shows the latest write of the value, however far back", async () => {
  const { text } = await runHistory(writes + op("read", "2"), []);
  expect(text).toMatch(/the value of write 2 by client \S+ \(lines 5–6\), which write 3 /);
  expect(text).toContain("write 2 5–6");
  const { output } = await runHistory(writes + op("read", "2"), ["--json"]);
  expect(JSON.parse(output).results[0].partitions[0].violation.stale).toEqual({ write: 2, overwrite: 3 });
});

it("tells the initial value from one that was never written", async () => {
  expect((await runHistory(writes + op("read", "nil"), [])).text).toContain("the initial value, which write 1 ");
  const { exit, text } = await runHistory(writes + op("read", "99"), []);
  expect([exit, text.includes("stale")]).toEqual([12, false]);
});

it.each([
  ["counter", op("add", "5") + op("add", "1") + op("add", "1") + op("read", "nil", "6")],
  ["queue", op("enqueue", "1") + op("dequeue", "nil", "1") + op("enqueue", "2") + op("dequeue", "nil")],
])("names no write for a %s", async (_name, history) => {
  const { exit, text } = await runHistory(history, []);
  expect([exit, text.includes("stale")]).toEqual([12, false]);
});

it("names a writer that is not in the cycle of an isolation anomaly", async () => {
  const history = ["[:append :x 1]", "[:append :x 2]", "[:r :x [1]]", "[:r :x [1 2]]"].map((one) =>
    op("txn", `[${one}]`),
  );
  expect((await runHistory(history.join(""), [])).text).toContain("wrote 1 at line 1");
});

it("names the write in the history of a model", () => {
  const machine = machineOf(`model Stuck
object Cell {
  state value: 0..2 = 0
  op read(): 0..2 { return value }
  op write(v: 0..2): 0..2 { value := v; return v }
}
history ops: Cell by Client
process Client as c {
  action write(v in 1..2) { invoke ops.write(v); respond ops with v }
  action read { invoke ops.read(); respond ops with 1 }
}
invariant Atomic: linearizable(ops)`);
  const trace = walk(machine, "c.write(1)", "c.write(2)", "c.read");
  const { unexplained } = explainFinding({ kind: "violated", property: machine.model.properties[0]!, trace }, machine);
  expect(unexplained?.stale).toBe(
    "it returned the value of write(1) → 1 by c (step 1), which write(2) → 2 by c (step 2) replaced",
  );
});

it("says that the later write is pending", () => {
  const machine = machineOf(`model Flicker
object Cell {
  state value: 0..1 = 0
  op read(): 0..1 { return value }
  op write(v: 0..1) { value := v }
}
history ops: Cell by Client
process Client as c[1..2] {
  action write { invoke ops.write(1) }
  action read(v in 0..1) { invoke ops.read(); respond ops with v }
}
invariant Atomic: linearizable(ops)`);
  const trace = walk(machine, "c1.write", "c2.read(1)", "c2.read(0)");
  const { unexplained } = explainFinding({ kind: "violated", property: machine.model.properties[0]!, trace }, machine);
  expect(unexplained?.stale).toContain("write(1) by c1 (pending since step 1) replaces in the last valid order");
});
