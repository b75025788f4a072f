/**
 * Tests which parameters may be raised to fit a log: those that only bound the search, but none that affects a
 * process's behaviour.
 */
import { expect, it } from "vitest";
import { parse } from "../../../../src/language/syntax/index.ts";
import { boundingParameters } from "../../../../src/traces/logs/index.ts";

const model = (start: string) => `model Lease
param Most = 2
param Lent = 3
state asked: 0..Most = 0
process Server as server {
  volatile timer lease: 0..Lent
  action lend when asked < 2 { ${start}; asked += 1 }
}
`;

it.each([
  ["start lease", ["Most"]],
  ["start lease at 2", ["Most", "Lent"]],
  ["start lease at Lent", ["Most"]],
])("%s: only %j", (start, bounding) => {
  const unit = parse({ path: "lease.spec", text: model(start) }).value?.units[0];
  expect([...boundingParameters(unit!)]).toEqual(bounding);
});
