/** Tests that a `when` which appears to turn off the fairness of time gets a warning. */
import { expect, it } from "vitest";
import { modelOf } from "./program.ts";

it.each([
  ["weak tick when Off", ["no-effect"]],
  ["weak Node, tick when Off", ["no-effect"]],
  ["weak tick when not Off", []],
  ["strong tick when Off", []],
  ["weak model when Off", []],
])("`fair %s` gets the warnings %j", (fairness, rules) => {
  const { warnings } = modelOf(`model M
    param Off = False
    process Node as n { durable timer t: 0..2 = 2 action ring when expired(t) { stop t } }
    fair ${fairness}`);
  expect(warnings.map(({ rule }) => rule)).toEqual(rules);
});
