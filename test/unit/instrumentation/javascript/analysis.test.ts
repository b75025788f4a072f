import { expect, it } from "vitest";
import {
  assignedGlobals,
  factsOf,
  isOptionalProperty,
  parseFile,
  usesIn,
  variableNamed,
} from "../../../../src/instrumentation/javascript/index.ts";

const compile = (text: string) => new Function(`return (${text})`)();

it.each([
  ["function f(a, { b = c, [d]: e }, ...g) { return [a, b, e, g, { h, i: 1 }]; }", "c d h"],
  ["() => { a(); b(); c(); { var a; let b; } function c() {} }", "b"],
  ["() => { try {} catch (a) { a; } for (const b of c) b; b; }", "c b"],
  ["(function a() { b: for (;;) { c = a; d.e.f; g[h]; this.i; break b; } })", "c a d.e g h"],
  ["() => class A extends B { #c = d; e() { return A.#c; } }", "B d"],
  ["(a = b) => { var b; switch (c) { case 1: let c; } }", "b c"],
  ["{ m(a) { return super.b + c['d'] /* e */ + 'f'; } }.m", "c.d"],
  ["() => \\u0061", "a"],
])("finds the outside variables of %s", (text, expected) => {
  const variables = Array.from(factsOf(compile(text)).variables!, ([name, { members }]) =>
    [name, ...members].join("."),
  );
  expect(variables.join(" ")).toBe(expected);
});

it.each([
  ["a.ts", "@a export class A { f(@b c: number) { using d = <E>c; } }"],
  ["a.tsx", "const f = (a: string) => <p>{a}</p>;"],
  ["a.cjs", "exports.f = () => {}; return;"],
  ["a.mjs", 'import a from "a" assert { type: "json" }; await a; function f() {}'],
])("parses %s", (file, text) => {
  expect(parseFile(text, file)?.functions.map(({ name }) => name)).toEqual(["f"]);
});

it("assumes that a function with `eval` uses everything", () => {
  const fn = compile("() => eval('a')");
  expect([factsOf(fn).variables, usesIn(fn, variableNamed("a"))]).toEqual([undefined, ["readAll"]]);
});

it.each([
  ["async/**/é=>this", true],
  ["() => ' // ' + this.a", true],
  ["() => ({ [this.a]() {} })", true],
  ["() => function () { return this; }", false],
  ["() => 'this'", false],
])("knows whether %s captures `this`", (text, expected) => {
  expect(factsOf(compile(text)).capturesThis).toBe(expected);
});

it.each([
  ["a++", false],
  ["a = Math.max(a, b)", false],
  ["a = [...a, b]", false],
  ["a.set(b, (a.get(b) ?? 0) + 1)", false],
  ["b.then(() => a.push(1))", false],
  ["a ||= b()", true],
  ["a = a || b()", true],
  ["a = a.then(b)", true],
  ["a = b(a)", true],
  ["await a.add(b)", true],
  ["const next = () => a++; b(next())", true],
])("knows whether `%s` reads the variable", (body, expected) => {
  expect(usesIn(compile(`async () => { ${body} }`), variableNamed("a")).includes("read")).toBe(expected);
});

it.each([
  ["({ a = 0, db }) => db.a", true, true],
  ["({ 'a': b /* */ = 0 }: World) => b", true, true],
  ["class Bank { a = 0 }; ({ a }) => a > 1", false, false],
  ["({ a = 0 }) => a; ({ a }) => a > 1", false, false],
  ["({ a }) => a > 1 // { a = 0 }, if (a)", false, false],
  ["({ a }) => a > 1; (a) => a?.b", false, false],
  ["({ a: b }) => b?.info()", false, true],
  ["(w) => { if (w.a) w.a.info() }", false, true],
  ["class A { constructor({ a }) { this.a = a } f() { this.a?.info() } }", false, true],
  ["(w) => w[a]", false, false],
])("knows whether the property is optional in %s", (text, inCondition, inNode) => {
  const syntax = parseFile(text, "a.ts")!;
  expect([false, true].map((tests) => isOptionalProperty(syntax, "a", 1, tests))).toEqual([inCondition, inNode]);
});

it("finds assigned globals through aliases, but not the properties of other objects", () => {
  const text = "const g = global\ng.a ??= 1; let h; (h = globalThis)['b'] = h.c = other.d = g.e";
  expect(assignedGlobals(parseFile(text, "a.js")!)).toEqual(["a", "b", "c"]);
});
