/** Tests that the `when` of a fairness declaration is decided or refused, and never assumed. */
import { expect, it } from "vitest";
import { diagnose, modelOf } from "./program.ts";

const text = (when: string) => `model M
  type Mode = Fast | Slow
  param mode: Mode = Slow
  param options = { retries: 2 }
  state x: 0..1 = 0
  define isFast = mode = Fast
  define isDone = x = 1
  action finish { x := 1 }
  fair weak finish when ${when}`;

it.each([
  ["mode = Slow", 1],
  ["isFast", 0],
  ["mode is Slow and not isFast", 1],
  ["mode in {Fast} or options.retries > 2", 0],
  ["mode notin {Fast} => options.retries = 2", 1],
])("`when %s` gives %i fairness conditions", (when, count) => {
  expect(modelOf(text(when)).behaviours.fairness).toHaveLength(count);
});

it.each([
  ["x = 1", "constant-expected"],
  ["isDone", "constant-expected"],
  ["isFats", "unknown-name"],
  ["0", "type-mismatch"],
])("`when %s` is an error", (when, rule) => {
  expect(diagnose(text(when))).toMatchObject([{ rule }]);
});
