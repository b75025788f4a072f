/** A sample of the mutants of three services. The extended tier has the others. */
import { expect, it } from "vitest";
import { standardSample } from "../../../../sample.ts";
import { processesOf, sourceOf } from "./mutants.ts";
import { serviceMutantTests, verdictOf } from "./services.suite.ts";

serviceMutantTests(standardSample);

it("rejects a request without trying every sequence of the other requests", { tags: "slow" }, async () => {
  const closesWithMoney = sourceOf("accounts").replace(" || balance[id] > 0", "");
  expect(await verdictOf("accounts", processesOf(closesWithMoney))).toBe("violated");
});

it("does not cut a wrong step because a parameter sizes a map", async () => {
  const keepsStock = sourceOf("orders").replace("stock: stock - count", "stock");
  expect(await verdictOf("orders", processesOf(keepsStock))).toBe("violated");
});

it("rejects a step that drops the other keys of such a map", async () => {
  const forgetsOthers = sourceOf("accounts").replace("...balance, ", "");
  expect(await verdictOf("accounts", processesOf(forgetsOthers))).toBe("violated");
});
