/** Checks the configurations of the bundled models that the integration tier leaves out, including each `deep` one. */
import { it } from "vitest";
import { expectVerdict, isStandardConfiguration, models } from "../../e2e/models/expectations.ts";
import { configurationsOf } from "../../e2e/models/model.ts";

for (const path of models)
  for (const own of configurationsOf(path).filter(({ name }) => !isStandardConfiguration(path, name)))
    it(`${path} ${own.name}: has the expected verdict`, () => expectVerdict(path, own));
