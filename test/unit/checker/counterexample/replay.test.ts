/** Tests that a replay confirms a saved trace only if a search of the changed model could report it. */
import { expect, test } from "vitest";
import { encodeTrace, type Replay, replay, type TraceOrigin } from "../../../../src/checker/counterexample/index.ts";
import { machineOf, walk } from "./fixtures.ts";

const model = "model Counter\nstate x: 0..3 = 0\naction up when x < 3 { x += 1 }\n";
const trace = walk(machineOf(model), "up", "up", "up");

test.each<[TraceOrigin["kind"], string, Replay["kind"]]>([
  ["deadlock", "terminal when x = 2", "confirmed"],
  ["deadlock", "terminal when x = 3", "possible"],
  ["deadlock", "constraint x < 3", "possible"],
  ["violated", "invariant P: x < 3 constraint x < 3", "confirmed"],
  ["violated", "invariant P: x < 3 constraint x < 2", "impossible"],
  ["violated", "property P: always x < 3 constraint x < 3", "confirmed"],
  ["violated", "property P: always x < 3 constraint x != 1", "impossible"],
  ["violated", "reachable P: x < 3", "possible"],
  ["error", "action over when x = 3 { x += 1 }", "confirmed"],
  ["error", "action over when x = 3 { x += 1 } constraint x < 3", "possible"],
  ["error", "constraint 1 div (3 - x) >= 0", "confirmed"],
  ["error", "terminal when 1 div (3 - x) >= 0", "confirmed"],
])("a trace of kind %s, with `%s`, is %s", (kind, declarations, outcome) => {
  const settings = { configuration: "default", parameters: {}, set: [], fault: [] };
  const origin: TraceOrigin = { source: "test.spec", model: "Counter", ...settings, kind, property: "P" };
  expect(replay(encodeTrace(trace, origin), origin, machineOf(model + declarations)).kind).toBe(outcome);
});
