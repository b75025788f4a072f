/** Tests that the header of a merged log does not depend on which file comes first. */
import { expect, it } from "vitest";
import type { HeaderLine } from "../../../../src/base/log/index.ts";
import { joinHeaders, type Part } from "../../../../src/traces/logs/merge/joined-header.ts";

const logged = { variables: [], args: true, msg: true, pre: false, faults: true, steps: true };
const common: HeaderLine = { trace: "lockstep/1", model: "M", constants: {}, nodes: ["a", "b"], logged, order: ["vc"] };
const partOf = (node: string, fields: Partial<HeaderLine>): Part => ({
  path: node,
  node,
  header: { ...common, ...fields },
});

it("keeps the declarations of every file", () => {
  const declared = { sequences: [["pay:", "pay", "ship"]], watched: ["b"], byzantine: [] };
  const parts = [
    { path: "clients", header: common },
    partOf("a", { requests: { a: ["wake"], b: [] } }),
    partOf("b", { requests: { b: ["pay", "ship"] }, ...declared }),
  ];
  for (const files of [parts, parts.toReversed()])
    expect(joinHeaders(files).header).toMatchObject({ requests: { a: ["wake"], b: ["pay", "ship"] }, ...declared });
});

it("keeps the faults that each node logs", () => {
  const join = (...all: HeaderLine["logged"]["faults"][]) =>
    joinHeaders(all.map((faults, at) => partOf("ab"[at]!, { logged: { ...logged, faults } }))).header.logged.faults;
  expect(join(true, false)).toEqual({ a: true, b: false });
  expect(join({ a: false, b: false }, ["crash"])).toEqual({ a: false, b: ["crash"] });
  expect(join(["crash", "restart"], ["restart", "crash"])).toEqual(["crash", "restart"]);
  expect(join(false, false)).toBe(false);
});
