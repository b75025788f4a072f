/** Tests the error for `old` applied to a process instead of its field. */
import { expect, it } from "vitest";
import { diagnose } from "./program.ts";

const errorsIn = (declaration: string, code = "") =>
  diagnose(`model M state leader: Node = n1
    process Node as n[1..2] ordered { durable x: 0..2 = 1 ghost g: 0..2 = 0 action down when x > 0 { x -= 1 } ${code} }
    ${declaration}`);

it.each([
  ["step invariant I: forall p in Node: p.x >= old(p).x", ""],
  ["step invariant I: forall p in Node: p = old(p)", ""],
  ["step invariant I: n1.x >= old(n1).x", ""],
  ["step invariant I: forall i in 1..2: Node[i].x >= old(Node[i]).x", ""],
  ["step invariant I: forall (p, q) in {(n1, n2)}: p.x >= old(q).x", ""],
  ["define grew(p: Node) = p.x >= old(p).x step invariant I: grew(n1)", ""],
  ["", "action note { g := old(self).x }"],
  ["", "after down { g := old(self).x }"],
])("rejects %s%s", (declaration, code) => {
  expect(errorsIn(declaration, code)).toMatchObject([{ message: expect.stringContaining("is the same process") }]);
});

it.each([
  "step invariant I: forall p in Node: p.x >= old(p.x)",
  "step invariant I: leader != old(leader) => old(leader).x = 0",
  "define first = n1 step invariant I: first = old(first)",
  "fault crash { total: 0 } step invariant I: leader = old(if up(n1) then n1 else n2)",
])("accepts %s", (declaration) => {
  expect(errorsIn(declaration)).toEqual([]);
});
