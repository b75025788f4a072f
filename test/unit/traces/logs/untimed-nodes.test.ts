/** A log that is ordered by time, and in which one node logs no times. */
import { expect, it } from "vitest";
import { conformResult } from "../../../conform-result.ts";

const text = `model Lock
  state isHeld: Bool = False
  action acquire when not isHeld { isHeld := True }
  action release when isHeld { isHeld := False }`;
const logged = { variables: [], args: true, msg: false, pre: false, faults: true };

it.each([
  [{ ts: 2 }, ["ts"], "rejected", []],
  [{ ts: 4 }, ["ts"], "accepted", []],
  [{ time: 2 }, ["ts"], "unknown", [expect.stringContaining("no event of b has a `ts`")]],
  [{}, ["ts", "lines"], "accepted", []],
])("judges an event with %j under the order %j", async (time, order, verdict, messages) => {
  const lines = [
    { trace: "lockstep/1", model: "Lock", constants: {}, nodes: ["a", "b", "idle"], logged, order },
    { node: "a", i: 1, action: "acquire", ts: 1 },
    { node: "a", i: 2, action: "release", ts: 3 },
    { node: "b", i: 1, action: "acquire", ...time },
    { end: { a: 2, b: 1, idle: 0 } },
  ];
  const result = await conformResult({ file: "m.spec", text }, { lines });
  expect(result.verdict).toBe(verdict);
  expect(result.checks.flatMap(({ rule, reason }) => (rule === "unchecked-log-data" ? reason : []))).toEqual(messages);
});
