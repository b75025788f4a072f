/** A state in which a formula fails must not count as one with a step. */
import { expect, it } from "vitest";
import { isDeadlockFree, selectJobs } from "../../../../src/checker/driver/index.ts";
import { textLibrary } from "../../../../src/output/view/index.ts";

it.each([
  ["action a(i in 1..x.value) when x is Some { x := None }", false],
  ["action a when x is Some { x := None }  terminal when x.value = 1  terminal when x is None", false],
  ["action a when x is Some { x := None }  terminal when x is None  terminal when x.value = 1", true],
  ["action a when x is Some and x.value > 0 { x := None }  action b when x is None { x := Some(1) }", true],
])("judges `%s`", (body, isFree) => {
  const library = textLibrary(() => `model M\nstate x: Option<1..2> = Some(2)\n${body}`);
  const { jobs } = selectJobs("m.spec", library, { all: false, only: [], settings: [] }).value!;
  expect(isDeadlockFree(jobs[0]!.model)).toBe(isFree);
});
