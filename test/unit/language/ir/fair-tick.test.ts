/** Tests that a `when` which appears to turn off the fairness of time is an error. */
import { expect, it } from "vitest";
import { diagnose } from "./program.ts";

it.each([
  ["weak tick when Off", ["misleading-text"]],
  ["weak Node, tick when Off", ["misleading-text"]],
  ["weak tick when not Off", []],
  ["strong tick when Off", []],
  ["weak model when Off", []],
])("`fair %s` gets the errors %j", (fairness, rules) => {
  const errors = diagnose(`model M
    param Off = False
    process Node as n { durable timer t: 0..2 = 2 action ring when expired(t) { stop t } }
    fair ${fairness}`);
  expect(errors.map(({ rule }) => rule)).toEqual(rules);
});
