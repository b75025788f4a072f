/** Tests the diagnostics for declarations that hide a member, a parameter or the built-in `round`. */
import { expect, it } from "vitest";
import { diagnose } from "./program.ts";

it.each(["process Node as n[1..2] ordered { }", "type Node = n[1..2] ordered"])(
  "a definition cannot hide a member of %s",
  (declaration) => {
    const errorsOf = (name: string) => diagnose(`model M ${declaration} define ${name} = n2`);
    expect(errorsOf("n1")).toMatchObject([{ message: expect.stringContaining("a definition and a member") }]);
    expect(errorsOf("n3")).toEqual([]);
  },
);

it("is an error if a variant hides the `round` that its base reads", () => {
  const errorsIn = (formula: string) =>
    diagnose(`model Base
      message Hello from Node to Node
      network synchronous rounds 2
      process Node as n[1..2] { on round 0 { broadcast Hello } }
      invariant I: ${formula}
      model Variant from Base
      ghost round: 0..2 = 0`);
  expect(errorsIn("round < 2")).toMatchObject([{ message: expect.stringContaining("the built-in `round`") }]);
  expect(errorsIn("True")).toEqual([]);
});

it.each(["define Bad = {1}", "state Bad: Set<1..2> = {}", "process P as p { durable Bad: Set<1..2> = {} }"])(
  "`%s` cannot hide a parameter that is a set",
  (declaration) => {
    const errorsOf = (name: string) => diagnose(`model M param ${name} = {1} ${declaration}`);
    expect(errorsOf("Bad")).toMatchObject([{ message: expect.stringContaining("and a parameter") }]);
    expect(errorsOf("Other")).toEqual([]);
  },
);
