/** Tests that the number of conditions in a fairness group depends on what it names, and not on the fault budgets. */
import { expect, it } from "vitest";
import { modelOf } from "./program.ts";

const countOf = (faults: string, other: string): number =>
  modelOf(`model M
    process Node as n[1..2] { durable x: 0..1 = 0 action flip { x := 1 - x } }
    process Disk as disk { shared y: 0..1 = 0 }
    ${faults}
    fair weak (Node | ${other}) as System`).behaviours.fairness.length;

it.each([
  ["partition", "", "heal", 1],
  ["crash", "", "restart", 1],
  ["crash", "of: Disk,", "restart", 1],
  ["crash", "of: Node,", "restart", 2],
  ["pause", "", "resume", 1],
  ["pause", "of: Node,", "resume", 2],
])("with `fault %s { %s … }`, a group with `%s` has %i conditions for every budget", (fault, of, other, count) => {
  expect([0, 1].map((total) => countOf(`fault ${fault} { ${of} total: ${total} }`, other))).toEqual([count, count]);
});

it.each(["Disk", "tick", "round", "heal", "restart"])(
  "a group with `%s`, which has no steps, is one condition",
  (other) => {
    expect(countOf("", other)).toBe(1);
  },
);
