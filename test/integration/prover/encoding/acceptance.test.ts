/** Tests which models the encoder accepts. */
import { expect, it } from "vitest";
import { acceptanceOf, bundledModels } from "./acceptance.ts";

it("accepts most bundled models, and most of their safety properties", { tags: "slow" }, async () => {
  const blocked: string[] = [];
  let properties = 0;
  for (const path of bundledModels) {
    const found = await acceptanceOf(path);
    if (found.blockers.length > 0) blocked.push(`${path}: ${found.blockers.join(", ")}`);
    else properties += found.properties.filter((blocker) => !blocker).length;
  }
  expect(bundledModels.length - blocked.length, blocked.join("\n")).toBeGreaterThanOrEqual(65);
  expect(properties).toBeGreaterThanOrEqual(347);
});

const failing = "state log: Seq<Bool, 1> = []\naction fails { log[1] := True }\n";

it.each([
  [
    "a map whose keys are sets or bags with a maximum size",
    "type Key = Set<0..2, 1>\nstate table: Map<Key, Bool> = { key: False for key in Key }",
  ],
  ["`enabled` in an initial condition", `${failing}initially ¬enabled(fails)`],
  ["`enabled` in a `constraint`", `${failing}constraint ¬enabled(fails)`],
  [
    "`enabled` in an abstract model",
    `${failing}action add when enabled(fails) { log := [True] }\nmodel Concrete\nrefines Example with { log = [] }`,
  ],
])("refuses %s, which it would encode wrongly", async (construct, text) => {
  const { blockers, properties } = await acceptanceOf(`model Example\n${text}\n`);
  expect([...blockers, ...properties]).toEqual([construct]);
});
