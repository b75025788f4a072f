/** Tests the warnings about the histories of simulated runs. */
import { expect, it } from "vitest";
import { register } from "../../../unit/conformance/simulation/register.ts";
import { simulatorOf } from "../../../unit/conformance/simulation/simulators.ts";

it.each([
  ["ok", []],
  ["stale", ["the results of `write` are not fully checked"]],
  [{ error: "disk full" }, ["the results of `write` are not fully checked"]],
])("a write that returns %j has the warnings %j", (written, messages) => {
  const simulator = simulatorOf({
    ...register,
    *workload(operation, context) {
      const result = yield* register.workload!(operation, context);
      return result === true ? written : result;
    },
  });
  for (const seed of [1, 2]) expect(simulator.run(seed).failure).toBeUndefined();
  expect(simulator.warnings().map(({ message }) => message)).toEqual(messages);
});
