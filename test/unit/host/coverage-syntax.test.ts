import { expect, it } from "vitest";
import { contains, parse } from "../../../src/host/coverage/syntax.ts";

it.each([
  ["function f(a, { b = c, [d]: e }, ...g) { return [a, b, e, g, { h, i: 1 }]; }", "c d h"],
  ["() => { a(); b(); c(); { var a; let b; } function c() {} }", "b"],
  ["() => { try {} catch (a) { a; } for (const b of c) b; b; }", "c b"],
  ["(function a() { b: for (;;) { c = a; d.e.f; g[h]; this.i; break b; } })", "d.e g h this"],
  ["() => class A extends B { #c = d; e() { return A.#c; } }", "B d"],
])("finds the outside variables of %s", (text, expected) => {
  const { functions, references } = parse(text, "a.js")!;
  const outside = references.filter(({ scope }) => !scope || !contains(functions[0]!, scope));
  expect(outside.map(({ name, member }) => (member ? `${name}.${member}` : name)).join(" ")).toBe(expected);
});

it.each([
  ["a.ts", "@a export class A { f(@b c: number) { using d = <E>c; } }"],
  ["a.tsx", "const f = (a: string) => <p>{a}</p>;"],
  ["a.cjs", "exports.f = () => {}; return;"],
  ["a.mjs", 'import a from "a" assert { type: "json" }; await a; function f() {}'],
])("parses %s", (file, text) => {
  expect(parse(text, file)?.functions.map(({ name }) => name)).toEqual(["f"]);
});
