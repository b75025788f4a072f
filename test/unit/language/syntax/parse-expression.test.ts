/** Tests the errors for an expression that stands alone. */
import { expect, it } from "vitest";
import { parseExpression } from "../../../../src/language/syntax/parse-expression.ts";

it.each([
  ["1 +", "the expression is incomplete"],
  ['1 + "end of the file"', 'unexpected `"end of the file"`'],
])("reports the error in %s", (text, message) => {
  expect(parseExpression(text).diagnostics).toMatchObject([{ message }]);
});
