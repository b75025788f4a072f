/** Tests the errors for parameters and types that `refines` substitutes, and that weaken the abstract model. */
import { expect, it } from "vitest";
import { diagnose } from "./program.ts";

const errorsIn = (abstract: string, concrete: string, mapping: string): readonly string[] =>
  diagnose(`model C ${concrete} state done: Bool = False refines A with { done = done${mapping} }
    model A ${abstract} state done: Bool = False`).map(({ message }) => message);

it.each([
  ["N div 2 + 1", "N div 2", "", ["`Quorum` = 2 replaces that of A, where `N div 2 + 1` is 3"]],
  ["N div 2 + 1", "2", "", ["`Quorum` = 2 replaces that of A, where `N div 2 + 1` is 3"]],
  ["N div 2 + 1", "N div 2", ", Quorum = Quorum", []],
  ["N div 2 + 1", "(N + 1) div 2", "", []],
  ["3", "2", "", []],
])("the abstract quorum `%s` and the concrete `%s`, with `%s`", (abstract, concrete, mapping, expected) => {
  const declared = (size: number, quorum: string): string => `param N = ${size} param Quorum = ${quorum}`;
  expect(errorsIn(declared(3, abstract), declared(5, concrete), mapping)).toEqual(expected);
});

const majority = "action finish(votes in subsets(Id)) when len(votes) > half { done := True } define half = N div 2";

it.each([
  [`param N = 3 type Id = symmetric i[1..N] ${majority}`, "", 1],
  [`param N = 3 type Id = 1..N ${majority}`, ", Id = 1..Ids", 1],
  [`param F = 1 param N = 2 * F + 1 type Id = i[1..N] action finish when F > 0 { done := True }`, "", 1],
  [`param N = 3 type Id = symmetric i[1..N] ${majority}`, ", N = Ids", 0],
  [`param N = 3 type Id = 1..N ${majority}`, "", 0],
  ["param N = 3 assume N > 0 type Id = symmetric i[1..N]", "", 0],
])("five values replace those of `%s`, with `%s`: %i errors", (abstract, mapping, count) => {
  const errors = errorsIn(abstract, "param Ids = 5 type Id = symmetric i[1..Ids]", mapping);
  expect(errors).toEqual(Array(count).fill(expect.stringContaining("`Id` has 3 values in A")));
});
