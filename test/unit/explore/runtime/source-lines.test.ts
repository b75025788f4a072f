/** Tests that an error's line is found in each spelling of a path that Windows' stack traces have. */
// @module-tag node
import { expect, it } from "vitest";
import { errorSite } from "../../../../src/explore/runtime/errors/source-lines.ts";

it.each([
  ["Q:\\my shop\\pay.ts", "Q:\\my shop\\pay.ts"],
  ["Q:/my shop/pay.ts", "Q:\\my shop\\pay.ts"],
  ["\\\\server\\shop\\pay.ts", "\\\\server\\shop\\pay.ts"],
])("finds %s", (written, file) => {
  const stack = `Error: no\n    at query (Q:/node_modules/pg/index.js:1:1)\n    at pay (${written}:7:3)`;
  expect(errorSite({ stack })).toEqual({ file, line: 7 });
});
