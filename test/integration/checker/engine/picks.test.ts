/** Tests that the branches of a `pick`, which share one list of candidates, are those of the interpreter, in order. */
import { expect, it } from "vitest";
import { runLine } from "../../apps/cli/option-effects.ts";

const modelOf = (body: string): string => `model Picks
type Node = n[1..3] ordered
state x: 0..200000 = 0
state y: 0..9 = 1
state marks: Map<Node, 0..9> = { n: 0 for n in Node }
procedure raise(n: Node) { pick v in 0..9 where v > marks[n] and v <= marks[n] + 2; marks[n] := v }
procedure among(s: Set<0..3>) { pick v in s; x += v }
action go when x = 0 and y < 3 { ${body} }
terminal when True
invariant Small: x + (sum(marks[n] for n in Node)) < 6
`;

it.each([
  "pick v in y..y + 3; x := v + 3",
  "pick v in 3..y; x := v",
  "pick v in 0..y; y += 1; pick w in v..y where w != 1; x := w + 3",
  "pick q in subsets(Node) where isQuorum(q); for n in q { marks[n] := 2 }; y += 1",
  "pick a in 1..3, b in a..4 where a != b; x := a + b",
  // Each iteration has a list of its own, whose length depends on the earlier choices.
  "for n in Node { pick v in 0..3 where v <= y; marks[n] := v; y := v + 1 }",
  "for n in Node { pick q in subsets(Node) where n in q; raise(n); x += len(q) }",
  "for n in Node { if n != n2 or x = 1 { pick v in {1, 2}; x += v }; pick b in Bool; if b { marks[n] := 1 } }",
  // A later `let` depends on an earlier choice, and on a variable that changes after it.
  "let low = { v for v in 1..3 where v >= y }; y += 1; pick a in low; let high = { v for v in 0..5 where v > a }; pick b in high; x := b + len(low)",
  "for n in Node { let free = { v for v in 1..3 where (forall m in Node: marks[m] != v) }; pick v in free; marks[n] := v }",
  // So does every other kind of statement before a choice.
  "pick a in 1..2; if exists v in 1..3: v = a + y { y += 1; pick b in 0..max(v for v in 0..y); x := a + b } else { x := 9 }",
  "pick a in 1..3; require count(v in 1..3 where v > a) > 0; var s = { v for v in 0..a }; insert 5 into s; pick b in s; x := b + len(s)",
  "pick a in 1..2; y := sum(v for v in 0..a); match Some(count(v in 0..y)) { Some(c) { pick b in 0..c; x := b } None { } }",
  "pick a in 1..2; among({ v for v in 0..3 where v != a }); among({ v for v in 0..3 where v != x })",
  // The table has to grow.
  "pick v in 1..140000 where v mod 2 = 0; require v > 139990; x := v",
])("%s", async (body) => {
  const resultOf = async (engine: string) => {
    const { output } = await runLine(`m.spec --engine ${engine} --continue --symmetry off --json`, {
      "m.spec": modelOf(body),
    });
    const [{ states, transitions, verdict, trace }] = JSON.parse(output).results;
    return { states, transitions, verdict, steps: trace?.states };
  };
  expect(await resultOf("compiled")).toEqual(await resultOf("interpreter"));
});
