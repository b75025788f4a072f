/** The command, the library and MCP decide the same about each input of `compare`. */
import { expect, test } from "vitest";
import { asBundled } from "../../../src/host/bundled-protocol.ts";
import { lockstep } from "../../../src/index.ts";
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

const searches = "searches: { small: {}, large: { set: { Max: 4 } } }";
const wrongWhenLarge = processes({ condition: "n < Max", statement: "if (n === 3) return { state: { n: 1 } }" });
const unbounded = counter.replace("add when n < Max", "add").replace("invariant Small: box.n <= Max", "");
const broken = counter.replace("<= Max", "< Max");

const sideEffects: Case = {
  title: "two side effects",
  definition: processes({ statement: "Date.now(); Math.random()" }),
  exit: 15,
  says: "is not fully checked against Counter: 2 warnings",
};
const exceededSize: Case = {
  title: "an exceeded size without `grow`",
  model: unbounded,
  definition: processes({ condition: "true" }),
  exit: 3,
  says: "the run exceeds",
};

const idleSetting: Case = {
  title: "a setting of a fault that the configuration turns off",
  model: `${counter}fault crash { total: 1 }\ncheck default { crash.total = 0 } expect holds\ncheck calm { crash.total = 0 } expect holds\n`,
  definition: `${processes()}, set: { "crash.restart": false }`,
  exit: 15,
  says: "in the definition, `crash.restart` has no effect",
};

const cases: readonly Case[] = [
  { title: "correct processes", definition: processes(), exit: 0 },
  { title: "a correct system", definition: system(), exit: 0 },
  { title: "wrong processes", definition: `${processes({ condition: "n <= Max" })}, grow: []`, exit: 12 },
  { title: "a wrong system", definition: system("box.n < 1"), exit: 12 },
  { title: "correct named searches", definition: `${processes()}, ${searches}`, exit: 0, says: "of 2 searches" },
  { title: "a bug in a named search", definition: `${wrongWhenLarge}, ${searches}`, exit: 12, says: "large:" },
  {
    title: "a search that the user selects",
    definition: `${wrongWhenLarge}, ${searches}`,
    ...{ flags: ["--search", "small"], options: { search: "small" }, exit: 0 },
  },
  {
    title: "`set`, which is merged into the definition's",
    model: `${counter}param Spare = 1\n`,
    definition: `${wrongWhenLarge}, set: { Max: 4 }`,
    ...{ flags: ["--set", "Spare=2"], options: { set: { Spare: 2 } }, exit: 12 },
  },
  { title: "a broken design", model: broken, definition: processes(), exit: 12, says: "is broken" },
  { title: "a broken design of a system", model: broken, definition: system(), exit: 12, says: "is broken" },
  { title: "a broken design in the first search", model: broken, definition: `${processes()}, ${searches}`, exit: 12 },
  { title: "a property in `unchecked`", model: broken, definition: `${processes()}, unchecked: ["Small"]`, exit: 0 },
  sideEffects,
  exceededSize,
  idleSetting,
  {
    ...idleSetting,
    title: "a setting that a search inherits, and whose fault it turns off",
    definition: `${idleSetting.definition}, searches: { calm: { config: "calm" } }`,
    exit: 0,
  },
  {
    ...sideEffects,
    title: "a warning in named searches",
    definition: `${sideEffects.definition}, ${searches}`,
    says: "in 2 searches: 2 warnings",
  },
  {
    ...sideEffects,
    title: "one of two warnings accepted by an option",
    flags: ["--accept", "side-effect Date.now"],
    options: { accept: ["side-effect Date.now"] },
    ...{ tool: null, says: ": 1 warning" },
  },
  { title: "a strict definition", definition: `${processes()}, strict: true`, exit: 0 },
  {
    title: "a limit",
    definition: processes(),
    ...{ flags: ["--max-states", "2"], options: { maxStates: 2 }, exit: 3, says: "inconclusive" },
  },
  {
    title: "an unknown search",
    definition: `${processes()}, ${searches}`,
    ...{ flags: ["--search", "lage"], options: { search: "lage" }, exit: 151, says: "did you mean `large`" },
  },
  { title: "a negative seed", definition: system(), flags: ["--seed=-1"], options: { seed: -1 }, exit: 151 },
  {
    title: "a seed for processes",
    definition: processes(),
    ...{ flags: ["--seed", "2"], options: { seed: 2 }, exit: 151, says: "has no effect without `system`" },
  },
  {
    title: "`grow` for a system",
    definition: system(),
    ...{ flags: ["--grow", "Max"], options: { grow: ["Max"] }, exit: 151, says: "has no effect" },
  },
];

test.each(cases)("$title", (one) => expectAgreement("compare", one));

test.each([
  [sideEffects, 'accept: ["side-effect Date.now", "side-effect Math.random"],'],
  [idleSetting, 'accept: ["no-effect"],'],
  [{ title: "a name", definition: `${processes()}, values: { Id: String }`, exit: 15 }, 'accept: ["ignored-name Id"],'],
] as const)("the line that accepts warning %# works", async (one, line) => {
  expect(await expectAcceptance("compare", one)).toBe(line);
});

test("a replay without `search` uses the definition's own settings", async () => {
  const definition = await definitionOf({ definition: `${wrongWhenLarge}, ${searches}` });
  expect(await lockstep(definition, {}, { replay: ["box: add from client"] })).not.toHaveProperty("searches");
});

test("an unused part of a bundled protocol is a note, unless the user has written it", async () => {
  const bundled = asBundled(await definitionOf({ definition: `${processes()}, values: { Id: String }` }));
  const { warnings } = await lockstep({ ...bundled, set: { Max: 3 } });
  expect(warnings).toMatchObject([{ rule: "ignored-name", severity: "note" }]);
  await expect(lockstep({ ...bundled, values: { Key: String } })).rejects.toThrow("`Key` in `values` is ignored");
});
