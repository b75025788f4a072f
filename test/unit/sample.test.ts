/** Checks the assumption of `.ci/run` that a test depends on the mode only if it imports `test/sample.ts`. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";

it("only test/sample.ts reads the mode from the environment", () => {
  const readers = ["src", "test"]
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`))
    .filter((file) => file.endsWith(".ts") && /env\.LOCKSTEP_(FULL|SLOW)/.test(readFileSync(file, "utf8")));
  expect(readers).toEqual(["test/sample.ts"]);
});
