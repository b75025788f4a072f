/** Tests what a client of the gateway reports after several tries. */
import { expect, it } from "vitest";
import { WorkloadClient } from "../../../src/conformance/protocol/runtime/index.ts";
import { workload } from "../../../src/protocols/gateway/workload.ts";

const fallback = { type: "answer", sequence: 1, isFallback: true, result: null };
const refusal = { type: "refused", sequence: 1, reason: "nobody may call" };

/** Adds 1, with these answers to its tries. The last one repeats, and `undefined` is a timeout. */
function add(...answers: readonly (object | undefined)[]) {
  const client = new WorkloadClient({
    ...{ name: "c", workload, object: "counter", operations: 1, nodes: {}, parameters: {}, recipients: ["gateway"] },
    ...{ random: () => 0.5, fresh: () => 1, operationSource: { next: () => ({ kind: "add", value: 1 }), ended() {} } },
  });
  let action = client.begin();
  for (let tries = 0; action.within !== undefined; ) {
    const message = action.ask && answers[Math.min(tries++, answers.length - 1)];
    action = message ? client.receive({ to: "c", message }) : client.timeOut();
  }
  expect(action.historyLines).toMatchObject([{ operation: "info" }]);
  return action.failure;
}

it("reports a refusal, and whether an earlier attempt may have taken effect", () => {
  expect(add(refusal)).toBe("refused: nobody may call");
  for (const first of [undefined, fallback])
    expect(add(first, refusal)).toBe("refused: nobody may call; an earlier attempt may have taken effect");
});

it("tells a gateway that gives only fallbacks from one that does not answer", () => {
  expect(add(fallback)).toMatch(/^unavailable: .* may or may not have taken effect$/);
  expect(add(fallback, undefined)).toBeUndefined();
});
