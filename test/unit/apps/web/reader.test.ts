/** Tests navigation within a result, and the marks on the model's source lines at each position. */
import { expect, it } from "vitest";
import { lineMarks } from "../../../../src/apps/web/result/line-marks.ts";
import { createReader, stepAfter } from "../../../../src/apps/web/result/reader.ts";
import type { ResultData } from "../../../../src/output/view/run/index.ts";
import { result, run, step } from "../../../e2e/web/runs.ts";

const failing = (steps: string) => result([run(["a", "b"], [...steps])]);
const holding = result([run(["a"], ["a"], { kind: "witness", tone: "good", title: "reached" })], { tone: "good" });

function reading(...results: ResultData[]) {
  const reader = createReader();
  reader.show(results);
  return reader;
}

it("starts at the last step of the first failure, or at the summary if there is none", () => {
  expect(reading(holding, failing("aba")).address.value).toBe("2.1.3");
  expect(reading(holding).address.value).toBe("summary");
});

it("keeps the current step in a new result if that row is unchanged", () => {
  const reader = reading(failing("aba"));
  reader.goTo("2");
  const addresses = [failing("abab"), failing("aaaa"), holding, failing("a")].map((next) => {
    reader.show([next]);
    return reader.address.value;
  });
  expect(addresses).toEqual(["2", "4", "summary", "1"]);
});

it.each([
  ["1", "1"],
  ["99", "3"],
  ["2.1.0", "2.1.0"],
  ["summary", "summary"],
  ["7.1.1", "3"],
  ["-1", "3"],
])("goes from the address %s to %s", (address, reached) => {
  const reader = reading(failing("aba"), holding);
  reader.goTo(address);
  expect(reader.address.value).toBe(reached);
});

it("wraps around a loop, and otherwise stays at the last step", () => {
  expect([0, 1, 3, undefined].map((loop) => stepAfter(run(["a"], [..."aaa"], { loop }), 3))).toEqual([1, 2, 3, 3]);
});

it("marks the lines of the step and the property, or shows counts in the summary", () => {
  const lines = (first: number, last = first, path = "m.spec") => ({ path, first, last });
  const steps = [step("a", { places: [lines(2, 3), lines(4, 4, "other.spec")] })];
  const actions = [12_345, 0].map((steps, index) => ({
    name: "act",
    place: lines(index + 1),
    steps,
    newStates: 0,
    cut: 0,
  }));
  const reader = reading(result([run(["a"], steps, { place: lines(9) })], { actions }));
  const marks = () =>
    [...lineMarks(reader, "m.spec")].map(([line, { kind, gutterText = "" }]) => `${line} ${kind} ${gutterText}`);
  expect(marks()).toEqual(["2 lit 1", "3 lit ", "9 false ✗"]);
  reader.goTo("summary");
  expect(marks()).toEqual(["1 count 12K", "2 never 0"]);
});

it("opens a lasso at the first step of its loop, and a stuttering lasso at its last step", () => {
  const lasso = (loop: number) => reading(result([run(["a"], [..."aaaa"], { loop })])).step.value;
  expect([0, 2, 4].map(lasso)).toEqual([1, 3, 4]);
});
