/** Runs the fuzzers, and checks that the bugs that test them can still be planted. */
import { expect, it } from "vitest";
import { standardSample } from "../../sample.ts";
import { fuzzerTests } from "./fuzzers.suite.ts";
import { planted } from "./planted.ts";
import { edited } from "./planted-run.ts";

fuzzerTests(standardSample);

it("every planted bug still applies to the sources", () => {
  const stale = planted.filter((one) => edited(".", one) === undefined);
  expect(stale.map(({ name }) => name)).toEqual([]);
});
