/** Verifies the bundled models. The helpers that compile generated and inline models verify those. */
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { modelOf } from "../../e2e/models/model.ts";
import { loweringErrors } from "./verifier.ts";

it.each(readdirSync("models").filter((file) => file.endsWith(".spec")))("%s is lowered to a valid model", (file) => {
  expect(loweringErrors(modelOf(`models/${file}`))).toEqual([]);
});
