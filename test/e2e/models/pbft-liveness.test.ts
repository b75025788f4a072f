/** Tests that PBFT's liveness does not depend on the votes of a Byzantine replica. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { examine } from "../../unit/checker/driver/vacuity/examine.ts";
import { type Edit, modelOf } from "./model.ts";

const textOf = (folder: string): string => readFileSync(`${folder}/pbft.spec`, "utf8");

it.each<[string, readonly Edit[], string]>([
  ["the model", [], "holds"],
  ["its released text", [[textOf("models"), textOf("released/fca27e01/models")]], "holds"],
  [
    "harmless edits",
    [
      ["stable := s", "stable := max(stable, s)"],
      ["∧ justified(view, stable, order)", "∧ canStart(order)"],
      ["  define primary =", "  define canStart(o: Order) = justified(view, stable, o)\n  define primary ="],
    ],
    "holds",
  ],
  ["unanimous commits", [["from q) }) ≥ 2 * F + 1", "from q) }) ≥ 3 * F + 1"]], "violated"],
  ["a unanimous view change", [["len(voters) = 2 * F", "len(voters) = 3 * F"]], "violated"],
])("StableViewExecutes with %s", async (_title, edits, expected) => {
  const model = modelOf("models/pbft.spec", { edits, settings: "Requests = 1, Period = 1, byzantine.who = {r2}" });
  expect(model.variables.filter(({ role }) => role === "forged")).toEqual([]);
  const { verdict } = await examine({ ...model, properties: [] });
  expect(verdict.properties).toMatchObject([{ name: "StableViewExecutes", verdict: expected }]);
});
