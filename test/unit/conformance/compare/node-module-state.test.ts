/** Tests that the search for hidden state, which resets what it finds, leaves the state of Node's modules alone. */
import { expect, it } from "vitest";
import { Inspector, Reachable } from "../../../../src/instrumentation/interception/index.ts";

it("does not reach the pool of `Buffer`", () => {
  const inspector = Inspector.open()!;
  const { variables } = new Reachable(inspector, { allocate: Buffer.allocUnsafe });
  inspector.close();
  expect([...variables.values()].flat().map(({ name }) => name)).toEqual([]);
});
