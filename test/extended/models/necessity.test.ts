/**
 * Checks that every part of every model is needed. If an action is disabled or a variable keeps its initial value, some
 * configuration must no longer have its expected verdict.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { checkExpectation } from "../../../src/checker/driver/selection/expectation.ts";
import { expectationText } from "../../../src/output/report/index.ts";
import {
  configurationsOf,
  membersOf,
  modelOfUnit,
  quickCheckOf,
  root,
  settingsOf,
  textUnitOf,
  unitOf,
} from "../../e2e/models/model.ts";
import { verdictOf } from "../../e2e/models/verdicts.ts";
import { type Reduced, reductions } from "./necessity.ts";

/** A variant without actions or variables of its own is covered by its base. */
const models = readdirSync(join(root, "models"))
  .filter((name) => name.endsWith(".spec"))
  .map((name) => `models/${name}`)
  .filter((path) => reductions(textUnitOf(path)).length > 0);

/** The state limits for each configuration, in a first and a second pass. At the limit, the next one is tried. */
const [fewStates, manyStates] = [400_000, 5_000_000];

/** The configurations in the order to try them: the quick check first, a larger `default` last, and `deep` never. */
function cheapFirst(path: string) {
  const rank = ({ name }: { readonly name: string }) => (name === quickCheckOf(path) ? 0 : name === "default" ? 2 : 1);
  return configurationsOf(path)
    .filter(({ name }) => name !== "deep")
    .sort((a, b) => rank(a) - rank(b));
}

/** The first configuration whose verdict is unexpected, and that verdict. */
async function difference(path: string, { unit }: Reduced, maxStates: number): Promise<string | undefined> {
  for (const own of cheapFirst(path)) {
    const { name, settings, checks, outcomes } = own;
    const endings = outcomes.filter(({ kind }) => kind !== "states" && kind !== "transitions");
    for (const member of membersOf(path, own)) {
      const model = modelOfUnit(path, unit, [...settings, ...settingsOf(member)]);
      const verdict = await verdictOf(model, { only: checks, maxStates });
      const { met, found } = expectationText(checkExpectation(endings, verdict), verdict);
      if (met === false) return `${name}: ${found}`;
    }
  }
  return undefined;
}

/** The same reduction of the variant in `models/guarded`, which checks the claims of progress that the model's bounds cut. */
async function guardedDifference(path: string, { what }: Reduced): Promise<string | undefined> {
  const guarded = path.replace("models/", "models/guarded/");
  const reduced = existsSync(join(root, guarded)) && reductions(unitOf(guarded)).find((one) => one.what === what);
  return reduced ? difference(guarded, reduced, manyStates) : undefined;
}

describe.each(models)("%s", (path) => {
  for (const reduced of reductions(unitOf(path))) {
    it(`${reduced.what}: changes a verdict`, async () =>
      expect(
        (await difference(path, reduced, fewStates)) ??
          (await guardedDifference(path, reduced)) ??
          (await difference(path, reduced, manyStates)),
      ).toBeDefined());
  }
});
