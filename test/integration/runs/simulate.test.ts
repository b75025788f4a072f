/** The command, the library and MCP decide the same about each input of `simulate`. */
import { expect, test } from "vitest";
import { simulate } from "../../../src/index.ts";
import {
  type Case,
  counter,
  definitionOf,
  expectAcceptance,
  expectAgreement,
  processes,
  system,
  useCases,
} from "./code-entry-points.ts";

useCases();

/** Two runs, with further options. */
const twice = (flags: readonly string[] = [], options: object = {}) => ({
  flags: ["--seeds", "2", ...flags],
  options: { seeds: 2, ...options },
  tool: { runs: 2, ...options },
});

const sideEffect: Case = {
  title: "a side effect",
  definition: processes({ statement: "Date.now()" }),
  ...{ ...twice(), exit: 15, says: "is not fully tested by 2 simulated runs: 1 warning" },
};
const exceededSize: Case = {
  title: "an exceeded size without `grow`",
  model: counter.replace("add when n < Max", "add").replace("invariant Small: box.n <= Max", ""),
  definition: processes({ condition: "true" }),
  ...{ ...twice(), exit: 3, says: "the run exceeds" },
};
const wrongWhenLarge = system("box.n < Math.min(box.Max, 2)");

const cases: readonly Case[] = [
  { title: "correct processes", definition: `${processes()}, grow: []`, ...twice(), exit: 0 },
  { title: "a correct system", definition: system(), ...twice(), exit: 0 },
  { title: "wrong processes", definition: `${processes({ condition: "n <= Max" })}, grow: []`, ...twice(), exit: 12 },
  {
    title: "a system that is wrong at another size",
    definition: `${wrongWhenLarge}, sizes: [{ Max: 3 }]`,
    ...twice(),
    exit: 12,
    says: "Max=3",
  },
  {
    title: "`set`, which overrides `runs` and `sizes`",
    definition: `${wrongWhenLarge}, runs: { Max: 3 }, sizes: [{ Max: 4 }]`,
    ...{ ...twice(["--set", "Max=2"], { set: { Max: 2 } }), exit: 0 },
  },
  sideEffect,
  exceededSize,
  {
    title: "one run",
    definition: `${wrongWhenLarge}, sizes: [{ Max: 3 }]`,
    ...{ flags: ["--seed", "7"], options: { seed: 7, seeds: 1 }, tool: { seed: 7, runs: 1 }, exit: 0 },
  },
  { title: "a negative seed", definition: system(), ...twice(["--seed=-1"], { seed: -1 }), exit: 151 },
  {
    title: "`validate` for a system",
    definition: system(),
    ...{ ...twice(["--validate", "none"], { validate: "none" }), exit: 151, says: "has no effect" },
  },
  {
    title: "`validate` for runs that the model drives",
    definition: processes(),
    ...{ ...twice(["--validate", "none"], { validate: "none" }), exit: 151, says: "has no effect" },
  },
];

test.each(cases)("$title", (one) => expectAgreement("simulate", one));

test.each([[sideEffect, 'accept: ["side-effect Date.now"],']] as const)(
  "the line that accepts warning %# works",
  async (one, line) => {
    expect(await expectAcceptance("simulate", one)).toBe(line);
  },
);

test("a time limit without `seeds` is the only end of the runs", { tags: ["slow"] }, async () => {
  const definition = await definitionOf({ definition: system("box.n < box.Max") });
  const stop = new AbortController();
  let starts = 0;
  const start = (parameters: object) => {
    if (++starts > 100) stop.abort(new Error("more than 100 runs"));
    return definition.system.start(parameters);
  };
  const counted = { ...definition, system: { ...definition.system, start } };
  await expect(simulate(counted, { maxTime: 600, signal: stop.signal })).rejects.toThrow("more than 100 runs");
});
