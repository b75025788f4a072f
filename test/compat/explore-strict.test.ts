/** Release a2a68938 had other rules for conditions and model steps with `strict`. Its failures of both kinds replay. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { counterexampleOf } from "../unit/explore/outcomes.ts";
import * as exported from "./fixtures/a2a68938/explore-strict/systems.mjs";
import { fixtures } from "./fixtures.ts";

const systems = { ...exported };
const savedIn = (file: string) => JSON.parse(readFileSync(`${fixtures}/a2a68938/explore-strict/${file}`, "utf8"));

it.each([
  ["race", "race.json", "atEnd returned false"],
  ["race", "race.strict.json", "atEnd returned false"],
  ["zero", "zero.strict.json", "always returned 0"],
  ["unpaid", "unpaid.strict.json", "atEnd returned undefined"],
  ["twoSteps", "twoSteps.strict.json", "The model needs 2 steps"],
])("replays %s from %s", async (name, file, message) => {
  const saved = savedIn(file);
  const { violation, replay } = await counterexampleOf({ ...systems[name], replay: saved });
  expect([violation.message, replay.steps]).toEqual([expect.stringContaining(message), saved.steps]);
});

it.each([
  ["number", "must return true or false", { always: (world) => Boolean(systems.number.always(world)) }],
  ["twoSteps", 'sequences: [["pay", "ship"]]', { sequences: [["pay", "ship"]] }],
])("says what %s must declare, and then reaches its saved failure", async (name, message, upgrade) => {
  const system = { ...systems[name], replay: savedIn(`${name}.json`) };
  expect((await counterexampleOf(system)).violation.message).toContain(message);
  expect((await counterexampleOf({ ...system, ...upgrade })).replay).toEqual(system.replay);
});
