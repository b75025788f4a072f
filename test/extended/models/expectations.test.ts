/** Checks the `deep` configuration of each bundled model. */
import { it } from "vitest";
import { expectVerdict, models } from "../../e2e/models/expectations.ts";
import { configurationsOf } from "../../e2e/models/model.ts";

for (const path of models)
  for (const own of configurationsOf(path).filter(({ name }) => name === "deep"))
    it(`${path} deep: has the expected verdict`, () => expectVerdict(path, own));
