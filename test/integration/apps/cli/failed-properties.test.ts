/** Tests the verdict of a property that cannot be evaluated in some state, in a search that goes on after the error. */
import { expect, it } from "vitest";
import { runLine } from "./option-effects.ts";

const text = `model Failing
state x: 0..2 = 0
state chosen: Option<0..1> = None
action go when x < 2 { x += 1 }
invariant Chosen: x = 0 or chosen.value = 1
invariant Small: x < 3
terminal when True`;

it.each(["compiled", "interpreter"])("a property with a model error does not hold (%s)", async (engine) => {
  const { exit, output } = await runLine(`a.spec --continue --json --engine ${engine}`, { "a.spec": text });
  expect(exit).toBe(75);
  expect(JSON.parse(output).results[0].properties).toMatchObject([
    { name: "Chosen", verdict: "unknown" },
    { name: "Small", verdict: "holds" },
  ]);
});
