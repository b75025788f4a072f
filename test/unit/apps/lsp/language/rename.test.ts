/**
 * Tests that renaming changes exactly the occurrences of one symbol, or explains why it is refused. `‸` marks the
 * cursor.
 */
import { expect, it } from "vitest";
import { edited, opened } from "./files.ts";

/** Returns the renamed sources, or the reason for refusing. The text after `¶` is a second file, `b.spec`. */
function renamed(marked: string, name = "fresh"): string {
  const [own = "", ...rest] = marked.split(" ¶ ");
  const others = rest.map((text) => ({ path: "b.spec", text }));
  const { source, file, at } = opened(own, others);
  const answer = file.rename(at, name, others);
  return "refused" in answer ? answer.refused : [source, ...others].map((one) => edited(one, answer.edits)).join(" ¶ ");
}

// Each `$` is an occurrence of the symbol `x`. Renaming is tried from each occurrence in the first file.
it.each([
  "model M invariant I: (∀ $ ∈ Bool: $) ∨ ∃ x ∈ Bool: x",
  "model M state a: { $: Bool } = { $: True } state b: { x: Bool } = { x: a.$ } action f { a.$ := b.x }",
  "model M state a: { $: Bool } = { $: True } state b: Set<{ $: Bool }> = {a with { $: False }}",
  "model M state a: $ | y = $ state b: x | z = x invariant I: a is $ ∧ match b { x: True, z: False }",
  "model M message A { $: Bool } message B { x: Bool } process P as p { on A when msg.$ { } on B when msg.x { } }",
  "model M message $ network fifo process P as p { on $ { } } invariant I: copies($) = copies($ to p) ∧ inFlight($ before $)",
  "model M message A { $: Bool } message B { x: Bool } network fifo process P as p { on A { } on B { } } invariant I: inFlight(B { x: True } before A { $: True })",
  "model M message A { n: Bool } network fifo process P as p { on A { } } invariant I: ∀ $ ∈ Bool: inFlight(A before A { n: $ })",
  "model M param $ = 1 param K = if True then 1 else $ state s: Seq<Bool, $> = [] check c for $ in 1..2 { } expect holds",
  "model M param R = { $: 1 } invariant I: R.$ > 0 check a { } expect holds check b { R = { $: 2 } } expect holds",
  "model M process P as $[1..2] { action a { } } run r { $1.a; expect $1 ≠ $2 }",
  "model M process P as p { task t { step $ { goto $ } } } invariant I: p at $ fair weak P.$ run r { p.$ }",
  "model M procedure f() { pick $ in Bool } action a { f() } action b { pick x in Bool } run r { a with { $: True } }",
  "theory T param $ = 1 type S = 0..$ model M state s: S = 0 check a { $ = 2 } expect holds check b { T.$ = 3 } expect holds",
  "theory T param $ = 1 type S = 0..$ model M param $ = 1 state s: S = $ check a { $ = 2 } expect holds",
  "model M param $ = 1 process P as p { task t { step s when $ > 0 bound $ < 2 { } } }",
  "model M action a($ in Bool) { } fair weak a for each $",
  'model M define $ = True invariant I: $ ¶ use "test" model V from M replace state $: Bool = True',
  'theory T state s: Bool axiom $: s ¶ use "test" model M satisfies T only { $ } with { s = True } check c { } expect violates $',
  'use "b" model M state x: Bool = True refines B with { $ = x } ¶ model B state $: Bool = True',
  "model B type V = $[0..1] ordered state v: V = $0 model M type V = $[0..1] ordered refines B with { v = $0 }",
  "model B message $ network set process P as p { on $ { } } model M message $ network set process P as p { } refines B with { }",
  "model B message A { $: Bool } from P to P network set process P as p { } model M message A { $: Bool } from P to P network set process P as p { } refines B with { }",
  "model M lemma $: True lemma L using $: True proof p { } proves $ proves L proof q { } proves noModelError using $",
  "model M ghost g: Bool = True after $ { g := k } action $(k in Bool) { for i in 1..2 { } } loop invariant L in $ for i: g",
  "model M ghost g: Bool = True after a { g := old($) } action a($ in Bool) { for i in 1..2 { } } loop invariant L in a for i: $",
  "model M lemma K: True action a { for $ in 1..2 { require $ > 0 } } loop invariant L in a for $ using K: $ > 0",
  "model M message $ process P as p { on $ { } after on $ { } }",
  'model M process P as p { action a($ in Bool) { } } ¶ use "test" model V from M process P { ghost g: Bool = True after a { g := $ } }',
  "model M property $: ◇ True proof p { } proves $, deadlock",
  "model M process P as p[1..2] { shared $: Bool = True } property L: ∀ q ∈ P: ◇ q.$ proof a { } proves L decreases q.$",
  "model M proof p { } proves L decreases $ proves K decreases x property L: ∀ $ ∈ Bool: ◇ $ property K: ∀ x ∈ Bool: ◇ x",
  "model M property L: initially(∀ a ∈ Bool: a → □ (∀ $ ∈ Bool: ◇ $)) proof p { } proves L decreases a, $",
  'model M property L: ∀ $ ∈ Bool: ◇ $ ¶ use "test" model V from M proof p { } proves L decreases $',
  "theory T state s: Bool axiom L: ∀ $ ∈ Bool: ◇ s = $ model M satisfies T with { s = True } proof p { } proves L decreases $",
  "theory T state s: Bool axiom L: ◇ s model M satisfies T for ($ in Bool) with { s = $ } proof p { } proves L decreases $",
  "model M property L: ∀ (a, $) ∈ {(True, True)}: ◇ a = $ proof p { } proves L decreases $",
  "model M param $ = 1 proof p { $ = 2, crash.total = any }",
  "model M state $: Bool = True invariant I: $ invariant Broken: 1 +",
])("%s", (text) => {
  for (const { index } of text.split("¶")[0]!.matchAll(/\$/g))
    expect(renamed(`${text.slice(0, index)}‸${text.slice(index)}`.replaceAll("$", "x"))).toBe(
      text.replaceAll("$", "fresh"),
    );
});

it.each([
  [
    "model M message A { ‸x: Bool } process P as p { action a(x in Bool) { send A { x } to p } on A { } }",
    "A { fresh: x }",
  ],
  [
    "model M message A { x: Bool } process P as p { action a(‸x in Bool) { send A { x } to p } on A { } }",
    "A { x: fresh }",
  ],
  [
    "model B param N = 1 model M param ‸N = 2 refines B with { }",
    "param N = 1 model M param fresh = 2 refines B with { N = fresh }",
  ],
  [
    'use "lockstep/objects/register" model M type ‸Value = Bool type C = 1..2 history h: Register by C',
    "C with { Value = fresh }",
  ],
  ["model M\ndefine ‸x = ∧ True\n           ∧ False", "fresh = ∧ True\n               ∧ False"],
])("keeps the meaning of %s", (text, part) => expect(renamed(text)).toContain(part));

it.each([
  ["model M param ‸x = 1 param y = 2", "y", "declared twice"],
  ["model M param ‸x = 1 invariant I: ∀ y ∈ Bool: y", "y", "is already a parameter"],
  ['model M param ‸x = 1 ¶ use "test" model V from M param y = 1', "y", "b.spec:1"],
  ["model M define ‸f(s: Set<Bool>) = 0 invariant I: f({True}) = count({True})", "count", "would conflict"],
  ["model M process P as p { action ‸a { } } process Q as q { action b { } } fair weak b", "b", "would conflict"],
  ["model B param N = 1 model M param ‸K = 2 refines B with { }", "N", "would conflict"],
  ["model M state ‸x: Bool = True message A process P as p { on A when x = x { } }", "msg", "would conflict"],
  ["model M param ‸x = 1", "if", "reserved"],
  ["model M param ‸x = 1", "a b", "not a valid name"],
  ["model M param ‸x = 1 invariant I: x +", "y", "Fix it first"],
  ["model M invariant I: ‸abs(1) = 1", "y", "built in"],
  ["model M check ‸default { } expect holds", "y", "when a check runs"],
  [
    'use "lockstep/objects/register" model M type Value = Bool history h: ‸Register by Value',
    "y",
    "outside the workspace",
  ],
])("refuses %s as %s", (text, name, why) => expect(renamed(text, name)).toContain(why));

it("references are found in files that import this one", () => {
  const others = [{ path: "b.spec", text: 'use "test" model V from M assume N > 0' }];
  const { file, at } = opened("model M param ‸N = 1", others);
  expect(file.references(at, others)).toEqual([
    { path: "test.spec", start: 14, end: 15, declares: true },
    { path: "b.spec", start: 33, end: 34, declares: false },
  ]);
});
