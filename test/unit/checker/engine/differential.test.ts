/**
 * Differential tests: the compiled code must match the interpreter in every state, on model files and on a small model
 * for each language construct.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { includesSlow, isFull, isSampled } from "../../../sample.ts";
import { constructs } from "./constructs.ts";
import { compare, configurationNames, modelOf, modelOfText } from "./differential.ts";
import { largeIntegers } from "./large-integers.ts";
import { sparseTypes } from "./sparse-types.ts";

const root = new URL("../../../..", import.meta.url).pathname;

/** The number of states compared per model. The TLC oracle and the random models cover more. */
const maxStates = 80;

const files = ["models/from-tla", "test/fixtures/models", "models"]
  .flatMap((folder) => readdirSync(join(root, folder)).map((name) => join(folder, name)))
  // Skip theories, which have no states, and the documentation's examples, which are tested with the docs.
  .filter((path) => path.endsWith(".spec") && !path.includes("language-"))
  .filter((path) => configurationNames(join(root, path)).length > 0);

describe("files", () => {
  test.each(files.filter((_, at) => isSampled(at, 8)))("%s", (path) => {
    for (const name of configurationNames(join(root, path)).slice(0, includesSlow ? undefined : isFull ? 2 : 1)) {
      const { states, difference } = compare(modelOf(join(root, path), name), maxStates);
      expect(`${name}: ${difference ?? "same"}`).toBe(`${name}: same`);
      expect(states).toBeGreaterThan(0);
    }
  });
});

describe("constructs", () => {
  test.each([...constructs, ...largeIntegers, ...sparseTypes].filter((_, at) => isSampled(at, 16)))(
    "%s",
    (_name, text) => {
      expect(compare(modelOfText(text), maxStates).difference).toBeUndefined();
    },
  );
});
