/** Generates the text of a complete random model: well typed, finite, and determined by the seed. */
import {
  canStart,
  declareAction,
  declareDefine,
  declareHandlers,
  declareProcedure,
  declareRounds,
  declareTask,
  guardOf,
  writeField,
} from "./code.ts";
import { declareFields, declareKinds, declareTypes, type Profile } from "./declarations.ts";
import { type Dice, rolled } from "./dice.ts";
import { declareDrivers } from "./drivers.ts";
import { declareFaults, declareMessages, noticeFor } from "./environment.ts";
import { declareClaims, declareTheory, mostStates } from "./formulas.ts";
import { withImports } from "./imports.ts";
import type { GenContext } from "./reads.ts";
import { braced } from "./statements.ts";
import { emptyWorld, type Kind } from "./world.ts";

/** The model for the given seed and run number. */
export const modelOf = (seed: number, run: number): string => rolled(writeModel, seed, run);

/**
 * All processes run a round in one step, so their choices multiply, and the order check repeats them for each order of
 * the processes. No limit on states bounds that work, so a model with more choices in a round is generated again.
 */
const maxRoundChoices = 500;

function writeModel(dice: Dice): string {
  const gen: GenContext = { dice, world: emptyWorld(dice.chance(17)) };
  const { world } = gen;
  const messages = dice.chance(73);
  const profile: Profile = {
    messages,
    faults: dice.chance(72),
    rounds: messages && dice.chance(12),
    timers: dice.chance(30),
    tasks: dice.chance(25),
    history: dice.chance(10),
  };
  declareKinds(gen);
  const types = declareTypes(gen);
  declareFields(gen, profile);
  for (const list of [world.state, ...world.kinds.map(({ fields }) => fields)]) {
    const self = world.kinds.find(({ fields }) => fields === list);
    list.splice(0, list.length, ...list.filter(({ shape }) => canStart(gen, shape, self)));
  }
  const network = declareMessages(gen, profile);
  const faults = declareFaults(gen, profile);
  const budget = { choices: 12 };
  const state = world.state.map((field) => writeField(gen, field, undefined, budget));
  const past = profile.history ? declareHistory(gen) : [];
  const shared = [
    ...Array.from({ length: dice.between(0, 1) }, () => declareDefine(gen, undefined)),
    ...(dice.chance(20) ? declareProcedure(gen, undefined) : []),
  ];
  const processes = world.kinds.flatMap((kind) => writeProcess(gen, kind, profile, budget));
  if (world.roundChoices > maxRoundChoices) return writeModel(dice);
  const actions = [
    ...Array.from({ length: dice.chance(35) ? 1 : 0 }, () => declareAction(gen, undefined, profile)).flat(),
    ...declareDrivers(gen, undefined, 60, (scope) => guardOf(gen, scope)),
  ];
  const claims = declareClaims(gen);
  const start = budget.choices < 12 && dice.chance(25) ? [`initially ${mostStates(gen)}`] : [];
  const { theory, satisfies } = declareTheory(gen);
  const parts = [
    theory,
    ["model Random"],
    types,
    network,
    state,
    start,
    past,
    shared,
    processes,
    actions,
    faults,
    claims,
    satisfies,
  ];
  return withImports(dice, `${parts.flat().join("\n")}\n`);
}

function declareHistory({ dice, world }: GenContext): string[] {
  const by = dice.one(world.kinds);
  world.history = { name: world.fresh("ops"), by };
  return [
    "object Cell {",
    "  state cell: 0..1 = 0",
    "  op read(): 0..1 { return cell }",
    "  op write(to_: 0..1) { cell := to_ }",
    "}",
    `history ${world.history.name}: Cell by ${by.members.name}`,
    ...(dice.chance(70) ? [`invariant ${world.fresh("Linear")}: linearizable(${world.history.name})`] : []),
  ];
}

function writeProcess(gen: GenContext, kind: Kind, profile: Profile, budget: { choices: number }): string[] {
  const { dice, world } = gen;
  const { members, alias } = kind;
  const range = members.single ? "" : `[${members.first}..${members.first + members.names.length - 1}]`;
  const received = [...world.messages.filter(({ to }) => to.includes(kind)), ...noticeFor(gen, kind)];
  const lines = [
    ...kind.fields.map((field) => writeField(gen, field, kind, budget)),
    ...kind.timers.map(({ name, most, storage }) => `${storage} timer ${name}: 0..${most}`),
    ...Array.from({ length: dice.between(0, 1) }, () => declareDefine(gen, kind)),
    ...(dice.chance(25) ? declareProcedure(gen, kind) : []),
    ...Array.from({ length: dice.between(1, 2) }, () => declareAction(gen, kind, profile)).flat(),
    ...declareDrivers(gen, kind, 75, (scope) => guardOf(gen, scope)),
    ...received
      .filter(({ network }) => network.discipline !== "synchronous")
      .flatMap((message) => declareHandlers(gen, kind, message)),
    ...(profile.rounds ? declareRounds(gen, kind) : []),
    ...(profile.tasks && dice.chance(70) ? declareTask(gen, kind) : []),
    ...(world.faults.has("crash") && dice.chance(30) ? braced("on restart", restart(gen, kind)) : []),
  ];
  return braced(`process ${members.name} as ${alias}${range}${members.ordered ? " ordered" : ""}`, lines);
}

/** The body of `on restart`. */
function restart({ dice }: GenContext, { fields }: Kind): string[] {
  const counters = fields.filter(({ shape, storage }) => shape.kind === "int" && storage !== "ghost");
  return dice
    .some(counters, 60)
    .flatMap(({ name, shape }) => (shape.kind === "int" ? [`${name} := ${shape.low}`] : []));
}
