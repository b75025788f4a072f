/** Tests the hints for a missing `Some(…)` and for a private field. Following a hint must give a valid model. */
import { expect, it } from "vitest";
import { applyEdits, type Diagnostic } from "../../../../src/base/source/index.ts";
import { diagnose } from "./program.ts";

const model = (declarations: string, statements = "") => `model Hints
type V = 0..2
message Put { value: Option<V> }
state slot: Option<V> = None
define isEmpty(x: Option<V>) = x = None
${declarations}
process Node as n[1..2] {
  volatile seen: Bool = False
  durable timer lease: 0..2
  define hasSeen = seen
  action go(value in V, peer in Node) { ${statements} }
  on Put { }
}`;

it.each([
  ["", "slot := value", "Some(value)"],
  ["", "require isEmpty(value + 0)", "Some(value + 0)"],
  ["", "send Put { value: 1 } to peer", "Some(1)"],
  ["", "send Put { value } to peer", "value: Some(value)"],
  ["", "require slot = 1", "Some(1)"],
  ["", "require value != slot", "Some(value)"],
  ["", "require slot in {None, 1}", "Some(1)"],
  ["", "require slot in {2}", "Some(2)"],
  ["", "slot := if seen then value else None", "Some(value)"],
  ["state first: Option<V> = 0", "", "Some(0)"],
  ["state table: Map<V, Option<V>> = { k: 0 for k in V }", "", "Some(0)"],
  ["state entry: { at_: (V, Option<V>) } = { at_: (1, 2) }", "", "Some(2)"],
  ["state log: Seq<Option<V>, 2> = []", "append value to log", "Some(value)"],
  ["state any: Option<V> in {1}", "", "Some(1)"],
])("a missing Some: %s%s", (declarations, statements, advice) => {
  const text = model(declarations, statements);
  const [first] = diagnose(text);
  expect(first?.hint).toBe(`an option is expected here; write \`${advice}\``);
  expect(diagnose(applyEdits(text, (first as Pick<Diagnostic, "fix">).fix?.edits ?? []))).toEqual([]);
});

it.each(["require slot < 2", "require slot + 1 = 2", "start lease at slot"])(
  "an option as a value: %s",
  (statement) => {
    expect(diagnose(model("", statement))[0]?.hint).toContain("`slot.value`");
    expect(diagnose(model("", statement.replace("slot", "slot.value")))).toEqual([]);
  },
);

it.each(["require peer.seen", "peer.seen := True", "require peer.hasSeen", "require running(peer.lease)"])(
  "a private field: %s",
  (statement) => {
    const text = model("", statement);
    const [error, ...others] = diagnose(text);
    expect([error?.rule, others]).toEqual(["private-field", []]);
    const [, before, after] = /replace `(.+?)` with `(.+?)`/.exec(error!.hint!)!;
    expect(diagnose(text.replace(before!, after!))).toEqual([]);
  },
);
