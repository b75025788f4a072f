/** Tests the loops that visit only one case of the variants in a set, in each representation of sets. */
import { expect, test } from "vitest";
import { layOut } from "../../../../src/checker/engine/index.ts";
import { compare, modelOfText } from "../../../unit/checker/engine/differential.ts";

const conditions = [
  "exists m in s: m is Ask",
  "exists m in s: m is Stop",
  "exists m in s: x > 0 and m is Vote and m.n > 0",
  "exists m in s: m is Ack and m.n = 0",
  "exists m in s: not (m is Vote)",
  "exists m in s: m is Ask or m is Ack",
  "forall m in s: m is Vote",
  "forall m in s: not (m is Ack)",
  "forall m, k in s: m is Vote and k is Ack => m.n <= k.n",
  "forall m, k in s: k is Vote => m = k",
  // These fail for an item of another case.
  "exists m in s: m.n > 0 and m is Vote",
  "exists m in s: 1 div x = 1 and m is Ack",
  "exists m in s, i in 0..m.n: m is Vote",
];

const model = (high: number, max: number): string => `model M
  type N = 0..${high}
  type Note = Ask(n: N) | Stop | Vote(n: N) | Ack(n: N)
  define edges = {Ask(0), Ask(${high}), Stop, Vote(0), Vote(${high}), Ack(0), Ack(${high}), Vote(${high - 1})}
  state s: Set<Note, ${max}> in { t for t in subsets(edges) where len(t) <= ${max} }
  state x: 0..1 = len(s) mod 2
  state seen: Seq<Note, 8> = []
  ${conditions.map((condition, at) => `action test${at} when ${condition} { }`).join("\n")}
  action take(m in s) when x = 0 and m is Vote bound m.n > 0 { seen := [m] }
  action both(m in s, k in s) when k is Ack and m is Ask { seen := [m, k] }
  action fails(m in s) when m.n = 0 and m is Ack { seen := [m] }
  action list { seen := [m for m in s where m is Vote] }
  action all { seen := [m for m in s] }
  action filter { s := { m for m in s where m is Ack } }
  action total when count(m in s where m is Vote and m.n > 0) = 1 { }
  action any { pick m in s where m is Ask { seen := [m] } }
  terminal when True`;

test.each([
  ["bits", 4, 8],
  ["bits", 31, 64],
  ["bits", 40, 64],
  ["row", 100, 3],
  ["row", 100, 8],
  ["row", 100, 11],
  ["list", 2 ** 20, 65],
])("%s of up to %i and %i items: the steps and errors are the interpreter's", (form, high, max) => {
  const lowered = modelOfText(model(high, max));
  const { type } = lowered.variables[0]!;
  expect(type.kind === "set" && layOut(lowered).plan.shapes.setForm(type).kind).toBe(form);
  expect(compare(lowered, 256).difference).toBeUndefined();
});
