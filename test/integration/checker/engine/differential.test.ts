/**
 * Differential tests: the compiled code must match the interpreter in every state, on model files and on a small model
 * for each language construct.
 */
import { describe, expect, test } from "vitest";
import { standardSample } from "../../../sample.ts";
import { constructs } from "../../../unit/checker/engine/constructs.ts";
import { compare, modelOfText } from "../../../unit/checker/engine/differential.ts";
import { differentialTests, maxStates } from "./differential.suite.ts";
import { largeIntegers } from "./large-integers.ts";
import { sparseTypes } from "./sparse-types.ts";

describe("constructs", () => {
  test.each([...constructs, ...largeIntegers, ...sparseTypes])("%s", (_name, text) => {
    expect(compare(modelOfText(text), maxStates).difference).toBeUndefined();
  });
});

differentialTests(standardSample);
