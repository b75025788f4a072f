/** Compares the compiled code with the interpreter in the first states of every configuration of the model files. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Sample } from "../../../sample.ts";
import { compare, configurationNames, modelOf } from "../../../unit/checker/engine/differential.ts";

const root = new URL("../../../..", import.meta.url).pathname;

/** The number of states compared per model. The TLC oracle and the random models cover more. */
export const maxStates = 80;

const files = ["models/from-tla", "test/fixtures/models", "models"]
  .flatMap((folder) => readdirSync(join(root, folder)).map((name) => join(folder, name)))
  // Skip theories, which have no states, and the documentation's examples, which are tested with the docs.
  .filter((path) => path.endsWith(".spec") && !path.includes("language-"))
  .filter((path) => configurationNames(join(root, path)).length > 0);

export function differentialTests(sample: Sample): void {
  describe("files", { tags: "slow" }, () => {
    test.each(sample.cases(files, 8))("%s", (path) => {
      for (const name of configurationNames(join(root, path))) {
        const { states, difference } = compare(modelOf(join(root, path), name), maxStates);
        expect(`${name}: ${difference ?? "same"}`).toBe(`${name}: same`);
        expect(states).toBeGreaterThan(0);
      }
    });
  });
}
