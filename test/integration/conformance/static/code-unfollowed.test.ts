/** Tests that a name proves nothing to `code`, and that it names the durable state which it cannot follow. */
import { expect, it } from "vitest";
import { durabilityFindings, tracePointFindings, unfollowed } from "./code-snippets.ts";

const classWith = (body: string) => `class P { x = 0; items = []; handle(message) { ${body} } }`;
const skippingWrite = (other: string, value: string) =>
  classWith(`this.x = ${value}; if (${other}.x !== this.x) persist(); send();`);

it.each(["holder", "threshold", "ballast", "unsaved", "prevote"])("does not take `%s` for a previous value", (name) => {
  expect(durabilityFindings(skippingWrite(name, "1"))).toEqual(["sent-before-durable 1"]);
});

it.each(["old", "previous", "restored", "lastRequest", "state_before", "this.peer"])(
  "only assumes it of `%s`",
  (name) => {
    expect(durabilityFindings(skippingWrite(name, "1"))).toEqual([]);
    expect(unfollowed(skippingWrite(name, "1"))).toEqual(["x: assumed to be compared with its previous value"]);
    expect(durabilityFindings(skippingWrite(name, `${name}.x`))).toEqual(["sent-before-durable 1"]);
  },
);

it("accepts a change that may be rolled back", () => {
  const body = "const a = { ...this }; this.x++; if (message) this.x = a.x; if (a.x !== this.x) persist(); send();";
  expect(durabilityFindings(classWith(body))).toEqual([]);
});

it("reads the trace points of a function that has only a part of the trace function's name", () => {
  const findings = (name: string) =>
    tracePointFindings(`function step(name) { journal.step(${name}); }`, { trace: ["journal.step"] });
  expect(findings('"jump"')).toEqual([expect.stringContaining("unknown-trace-point")]);
  expect(findings("name")).toEqual([]);
});

it.each([
  ["truncate(this.items);", "items: passed to a function"],
  ["const list = this.items; truncate(list!);", "items: passed to a function"],
  ["Object.assign(this, message);", "x: passed to a function"],
  ["this.items.truncate(1);", "items: a method"],
  ["this.cache = this.items;", "items: it may be changed under another name"],
  ["return this.items;", "items: it may be changed under another name"],
  ["this.state = { x: 1 };", "x: its object is replaced"],
  ["this[message.field] = 1;", "x: its object is changed through a computed key"],
  ["this.x = 1; this.handle(); persist();", "x: unpersisted at a recursive"],
])("names %s", (body, note) => {
  expect(unfollowed(classWith(body))).toContainEqual(expect.stringContaining(note));
});

it.each([
  "this.items.push(1); persist({ items: this.items }); send(this.items);",
  "print(this.x, this.items.length, this.items.slice(1));",
  "this.state = { ...this.state, x: 1 }; persist(this);",
  "const old = { ...this }; this.x = 1; if (old.x !== this.x) persist();",
])("follows %s", (body) => {
  expect(unfollowed(classWith(body))).toEqual([]);
});
