/** Tests that lowering for a proof records every size in the bundled models. */
// @module-tag slow
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import type { Expr, ProcessKind } from "../../../../src/language/ir/index.ts";
import { evaluateSize, lowerForProof, type Size, type Type } from "../../../../src/language/ir/index.ts";
import { reachableFrom } from "../../../../src/language/ir/model/nodes.ts";
import { provedParts } from "../../../../src/language/ir/proof/finish-sizes.ts";
import { pinsOf, programAt } from "../../../unit/language/ir/proof-lowering.ts";

const paths = ["models", "models/from-tla"].flatMap((folder) =>
  readdirSync(folder).flatMap((name) => (name.endsWith(".spec") ? `${folder}/${name}` : [])),
);

/** The reasons that a site gives. Any other reason comes from a safety net. */
const foreseen = /needs fixed sizes$|^a budget of 0|^the model requires|does not map it$/;

function foldedBounds(owner: Type | ProcessKind, low: unknown): readonly unknown[] {
  if ("members" in owner) return [low, Number(low) + owner.members.length - 1];
  return owner.kind === "int" ? [owner.low, owner.high] : [0, "max" in owner && owner.max];
}

it.each(paths)("records the sizes of the first model in %s", (path) => {
  const program = programAt(path, (at) => readFileSync(at, "utf8"));
  const unit = program.units.find(({ kind }) => kind === "model") ?? program.units[0]!;
  const model = lowerForProof(program, unit, [], { isFixed: () => true, looksAt: () => false }).value!;
  const sizes = model.sizes!;
  expect(Object.entries(pinsOf(model)).filter(([, reason]) => !foreseen.test(reason))).toEqual([]);

  const values = new Map(sizes.parameters.flatMap((one) => (one.kind === "arbitrary" ? [[one.name, one.value]] : [])));
  const valueOfSize = (size: Size | undefined) => (size === undefined ? undefined : evaluateSize(size, values));
  for (const { condition } of sizes.assumptions) expect(valueOfSize(condition)).toBe(true);
  for (const { kind, total, atOnce } of model.faults)
    expect([sizes.ofFault(kind).total, sizes.ofFault(kind).atOnce].map(valueOfSize)).toEqual([total, atOnce]);
  for (const node of reachableFrom([provedParts(model), model.processes])) {
    const size = sizes.ofLiteral(node as unknown as Expr);
    if (size !== undefined) expect(valueOfSize(size)).toBe(node.value);
    const bounds = sizes.boundsOf(node as Type);
    if (bounds) expect([bounds.low, bounds.high].map(valueOfSize)).toEqual(foldedBounds(node as Type, bounds.low));
  }
});
