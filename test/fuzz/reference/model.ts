/** Generates the behaviour of a reference model (a "twin"): its declarations, initial states and successor function. */

import type { Dice } from "../soundness/dice.ts";
import { type Act, action, handlers, type Step, task } from "./actions.ts";
import {
  declareFaults,
  declareFields,
  declareMessages,
  declareParameters,
  declareSorts,
  faultText,
  messageText,
  networkText,
  type Profile,
  profile,
  settingsText,
  sortText,
  variantText,
} from "./declarations.ts";
import { define, procedure } from "./definitions.ts";
import { truth } from "./expressions.ts";
import { faultSteps, isHurried, type Surroundings, timeSteps, trying } from "./faults.ts";
import { withHandshakes } from "./handshakes.ts";
import { read } from "./reads.ts";
import { type RoundHandler, roundAct, roundHandlers } from "./rounds.ts";
import { sending } from "./sending.ts";
import { allStarts, declareStarts, restored, type Starts } from "./starts.ts";
import { type Expr, having, type Notes, placeIn, type Run, type State, type Value } from "./state.ts";
import { block, braced, doing, type Statement, textOf, timing } from "./statements.ts";
import { valuesOf, write } from "./types.ts";
import {
  abbreviationsOf,
  type Hand,
  hasFault,
  type Kind,
  newHand,
  piece,
  type Scope,
  type Switch,
  scopeOf,
} from "./world.ts";

export interface Part extends Switch {
  readonly lines: () => readonly string[];
}

export interface Twin {
  readonly hand: Hand;
  /** The model's text, without its properties. */
  readonly lines: () => readonly string[];
  readonly acts: readonly Act[];
  readonly starts: () => readonly State[];
  readonly steps: (state: State, notes: Notes) => readonly Step[];
  /** Whether an enabled urgent action prevents time from passing. */
  readonly isHurried: (state: State, notes: Notes) => boolean;
}

const everything = (hand: Hand, self?: Kind): Scope => scopeOf(hand, "formula", self);

export function makeTwin(dice: Dice, isRoomy: boolean): Twin {
  const hand = newHand(dice, isRoomy);
  const { world } = hand;
  const kinds = profile(hand);
  declareSorts(hand, kinds);
  declareParameters(hand);
  declareFields(hand, kinds);
  declareMessages(hand, kinds);
  declareFaults(hand, kinds);
  const starts = declareStarts(hand);
  const initially = Array.from({ length: dice.chance(8) ? dice.between(1, 2) : 0 }, () =>
    piece<Expr & Switch>(hand, truth(hand, everything(hand), 1)),
  );
  if (hasFault(world, "byzantine") && dice.chance(70)) initially.push(somebodyLies(hand));
  const defines = definitions(hand, undefined);
  const own = world.kinds.map((kind) => ownCode(hand, kind, kinds));
  const shared = Array.from({ length: kinds.lean ? 0 : dice.one([0, 0, 1, 1, 2]) }, () =>
    action(hand, undefined, kinds.timers && dice.chance(20)),
  );
  const wide = dice.chance(1) ? counter(hand) : undefined;
  if (wide) shared.push(wide.act);
  const rounds = own.flatMap((code) => code.rounds);
  const acts = [
    ...withHandshakes(
      world,
      own.flatMap((code) => code.acts),
    ),
    ...shared,
  ];
  if (world.rounds !== undefined) acts.push(roundAct(hand, rounds));
  const restart =
    (code: readonly Statement[]): Run =>
    (place) =>
      doing(code)(place);
  const surroundings: Surroundings = {
    world,
    acts,
    restore: (state, member) => restored(world, starts, state, member),
    onRestart: new Map(own.flatMap(({ kind, onRestart }) => (onRestart ? [[kind, restart(onRestart)]] : []))),
  };
  world.enabled = (name, self, { state, notes }) =>
    acts.some(
      (act) =>
        act.on &&
        act.name === name &&
        trying(act, state, notes).some(
          ({ kind, label }) => kind !== "failed" && (self === undefined || label.self === self),
        ),
    );
  const lines = () => [
    ...world.constants.map(({ text }) => `param ${text} = 7`),
    ...world.sorts.map(sortText),
    ...world.types.map((type) => (type.kind === "cases" ? variantText(type) : "")),
    ...world.messages.map((message) => messageText(hand, message)),
    ...world.networks.map((_network, number_) => networkText(hand, number_)),
    ...world.state.map((field) => `${field.storage} ${field.name}: ${write(field.type)} ${starts.get(field)!.text}`),
    ...initially.flatMap(({ on, text }) => (on ? [`initially ${text}`] : [])),
    ...defines.flatMap((part) => (part.on ? part.lines() : [])),
    ...(wide ? [wide.field] : []),
    ...own.flatMap((code) => code.lines(starts)),
    ...shared.flatMap((act) => (act.on ? act.lines() : [])),
    ...world.faults.map((fault) => faultText(hand, fault)),
    ...settingsText(hand),
  ];
  return {
    hand,
    lines,
    acts,
    starts: () =>
      allStarts(world, starts).filter((state) =>
        initially.every(({ on, of }) => !on || of(placeIn(state, { orderShows: false }))),
      ),
    steps: (state, notes) => [
      ...acts.flatMap((act) => (act.on ? act.steps(state, notes) : [])),
      ...timeSteps(surroundings, state, notes),
      ...faultSteps(surroundings, state, notes),
    ],
    isHurried: (state, notes) => isHurried(acts, state, notes),
  };
}

/** Requires at least one Byzantine process, because behaviours without one can mask the results of the others. */
const somebodyLies = (hand: Hand): Expr & Switch =>
  piece(hand, {
    text: hand.world.kinds.map(({ sort }) => `byzantine(${sort.name}) != {}`).join(" or "),
    of: ({ state }) => (state.at["!byzantine"] as readonly Value[]).length > 0,
  });

/**
 * A counter that multiplies the number of states, so that tables grow, levels get long and symmetry reduction starts.
 */
function counter(hand: Hand): { readonly field: string; readonly act: Act } {
  const [name, short, most] = [hand.fresh("f"), hand.fresh("act"), hand.dice.between(30, 120)];
  const count = ({ at }: State) => at[name] as number;
  hand.world.wide = { name, most };
  const label = { name: short, kind: "action" as const, values: {} };
  return {
    field: `state ${name}: 0..${most} = 0`,
    act: piece<Act>(hand, {
      name: short,
      short,
      owner: undefined,
      isUrgent: false,
      parameters: [],
      lines: () => [`action ${short} when ${name} < ${most} { ${name} += 1 }`],
      steps: (state) => (count(state) < most ? [{ label, kind: "to", to: having(state, name, count(state) + 1) }] : []),
    }),
  };
}

/** Actions that only send or set a timer. Random code rarely exercises networks, clocks and faults. */
function stirring(hand: Hand, kind: Kind): readonly Act[] {
  const sends = hand.world.messages.some(({ from }) => from.includes(kind));
  return [...(sends ? [sending, sending] : []), ...kind.timers.map(() => timing)].map((make) =>
    action(hand, kind, false, (scope) => {
      const made = make(hand, scope);
      return made ? [piece<Statement>(hand, made)] : [];
    }),
  );
}

/** Many actions that are each guarded by one value of a variable, to trigger the engine's dispatch on that value. */
function stateMachine(hand: Hand, kind: Kind): readonly Act[] {
  const { dice } = hand;
  const where = read(hand, scopeOf(hand, "code", kind), (type) => type.kind === "int");
  if (!where) return [];
  return Array.from({ length: 14 }, () => {
    const wanted = dice.one(valuesOf(where.type));
    const first: Expr = { text: `${where.text} = ${wanted}`, of: (place) => where.of(place) === wanted };
    return action(hand, kind, false, (scope) => block(hand, scope, 1, 0), first);
  });
}

const definitions = (hand: Hand, owner: Kind | undefined): readonly Part[] =>
  hand.dice.some([define, define, procedure, procedure], hand.isRoomy ? 35 : 15).map((make) => make(hand, owner));

interface Own {
  readonly kind: Kind;
  readonly acts: readonly Act[];
  readonly rounds: readonly RoundHandler[];
  readonly onRestart: readonly Statement[] | undefined;
  readonly lines: (starts: Starts) => readonly string[];
}

function ownCode(hand: Hand, kind: Kind, { rounds, timers, lean }: Profile): Own {
  const { dice, world } = hand;
  const { sort, alias, fields } = kind;
  const defines = definitions(hand, kind);
  const actions = [
    ...Array.from({ length: dice.one(lean ? [0, 1] : [1, 1, 2]) }, () => action(hand, kind, timers && dice.chance(35))),
    ...(lean || hand.isRoomy ? stirring(hand, kind) : []),
    ...(hand.isRoomy && dice.chance(6) ? stateMachine(hand, kind) : []),
  ];
  const received = world.messages
    .filter(({ to, network }) => to.includes(kind) && world.networks[network]!.discipline !== "synchronous")
    .flatMap((message) => handlers(hand, message, kind));
  const tasks = kind.tasks.map((one) => task(hand, kind, one));
  const inRounds = rounds ? roundHandlers(hand, kind) : [];
  const comesBack = hasFault(world, "crash") || hasFault(world, "restart");
  const onRestart = comesBack && dice.chance(35) ? block(hand, scopeOf(hand, "code", kind), 1, 1) : undefined;
  const range = sort.single ? "" : `[${sort.first}..${sort.first + sort.members.length - 1}]`;
  const written = (parts: readonly Part[]) => parts.flatMap(({ on, lines }) => (on ? lines() : []));
  return {
    kind,
    acts: [...actions, ...received, ...tasks.flatMap(({ acts }) => acts)],
    rounds: inRounds,
    onRestart,
    lines: (starts) =>
      braced(`process ${sort.name} as ${alias}${range}${sort.ordered ? " ordered" : ""}`, [
        ...fields.map((field) => `${field.storage} ${field.name}: ${write(field.type)} ${starts.get(field)!.text}`),
        ...kind.timers.map(({ name, most, storage }) => `${storage} timer ${name}: 0..${most}`),
        ...written(defines),
        ...abbreviationsOf(world, kind),
        ...written(actions),
        ...written(received),
        ...tasks.flatMap(({ lines }) => lines()),
        ...written(inRounds),
        ...(onRestart ? braced("on restart", textOf(onRestart)) : []),
      ]),
  };
}
