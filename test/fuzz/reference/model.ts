/** Generates the behaviour of a reference model (a "twin"): its declarations, initial states and successor function. */

import type { Dice } from "../soundness/dice.ts";
import { type Act, action, handlers, type Step, task } from "./actions.ts";
import { attackerText, declareAttacker, drawing } from "./attacker.ts";
import { withTriedCuts } from "./cut-trials.ts";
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
import { type Environment, faultSteps, isHurried, someCompletes, timeSteps, trying } from "./faults.ts";
import { withHandshakes } from "./handshakes.ts";
import { read } from "./reads.ts";
import { type RoundHandler, roundAct, roundHandlers } from "./rounds.ts";
import { sending } from "./sending.ts";
import { allStarts, declareGuardedStart, declareStarts, restored, type Starts } from "./starts.ts";
import { type Expr, envIn, having, type Notes, type Run, type State, type Value } from "./state.ts";
import { block, braced, change, doing, type Statement, textOf, timing } from "./statements.ts";
import { valuesOf, write } from "./types.ts";
import {
  abbreviationsOf,
  type GenContext,
  hasFault,
  type Kind,
  type ModelStyle,
  newGenContext,
  piece,
  type Scope,
  type Switch,
  scopeOf,
} from "./world.ts";

export interface Part extends Switch {
  readonly lines: () => readonly string[];
}

export interface Twin {
  readonly gen: GenContext;
  /** The model's text, without its properties. */
  readonly lines: () => readonly string[];
  readonly acts: readonly Act[];
  readonly starts: () => readonly State[];
  readonly steps: (state: State, notes: Notes) => readonly Step[];
  /** Whether an enabled urgent action prevents time from passing. */
  readonly isHurried: (state: State, notes: Notes) => boolean;
}

const everything = (gen: GenContext, self?: Kind): Scope => scopeOf(gen, "formula", self);

export function makeTwin(dice: Dice, style: ModelStyle): Twin {
  const gen = newGenContext(dice, style);
  const { world } = gen;
  const kinds = profile(gen);
  declareSorts(gen, kinds);
  declareParameters(gen);
  declareFields(gen, kinds);
  declareMessages(gen, kinds);
  declareFaults(gen, kinds);
  declareAttacker(gen);
  const starts = declareStarts(gen);
  const initially = Array.from({ length: dice.chance(8) ? dice.between(1, 2) : 0 }, () =>
    piece<Expr & Switch>(gen, truth(gen, everything(gen), 1)),
  );
  const guarded = dice.chance(10) ? declareGuardedStart(gen) : undefined;
  if (guarded) initially.push({ ...guarded, on: true });
  if (hasFault(world, "byzantine") && dice.chance(70)) initially.push(requireByzantine(gen));
  const defines = definitions(gen, undefined);
  const own = world.kinds.map((kind) => ownCode(gen, kind, kinds));
  const shared = Array.from({ length: kinds.lean ? 0 : dice.one([0, 0, 1, 1, 2]) }, () =>
    action(gen, undefined, kinds.timers && dice.chance(20)),
  );
  const wide = dice.chance(1) ? counter(gen) : undefined;
  if (wide) shared.push(wide.act);
  if (kinds.timers && !gen.isLarge && dice.chance(15)) shared.push(idle(gen, true), idle(gen, false));
  const rounds = own.flatMap((code) => code.rounds);
  const acts = [
    ...withHandshakes(
      world,
      own.flatMap((code) => code.acts),
    ),
    ...shared,
  ].map((act) => withTriedCuts(world, act));
  if (world.rounds !== undefined) acts.push(roundAct(gen, rounds));
  const restart =
    (code: readonly Statement[]): Run =>
    (env) =>
      doing(code)(env);
  const surroundings: Environment = {
    world,
    acts,
    restore: (state, member) => restored(world, starts, state, member),
    onRestart: new Map(own.flatMap(({ kind, onRestart }) => (onRestart ? [[kind, restart(onRestart)]] : []))),
  };
  world.enabled = (name, self, { state, notes }) => {
    const steps = acts
      .flatMap((act) => (act.on && act.name === name ? trying(act, state, notes) : []))
      .filter(({ label }) => self === undefined || label.self === self);
    return someCompletes(steps);
  };
  const lines = () => [
    ...world.constants.map(({ text }) => `param ${text} = 7`),
    ...world.sorts.map(sortText),
    ...world.types.map((type) => (type.kind === "cases" ? variantText(type) : "")),
    ...world.messages.map((message) => messageText(gen, message)),
    ...world.networks.map((_network, number_) => networkText(gen, number_)),
    ...world.state.map((field) => `${field.storage} ${field.name}: ${write(field.type)} ${starts.get(field)!.text}`),
    ...(guarded ? [guarded.declaration] : []),
    ...initially.flatMap(({ on, text }) => (on ? [`initially ${text}`] : [])),
    ...defines.flatMap((part) => (part.on ? part.lines() : [])),
    ...(wide ? [wide.field] : []),
    ...own.flatMap((code) => code.lines(starts)),
    ...shared.flatMap((act) => (act.on ? act.lines() : [])),
    ...world.faults.map((fault) => faultText(gen, fault)),
    ...attackerText(world),
    ...settingsText(gen),
  ];
  return {
    gen,
    lines,
    acts,
    starts: () =>
      allStarts(world, starts)
        .filter((state) => initially.every(({ on, of }) => !on || of(envIn(state, { orderShows: false }))))
        .map((state) => (guarded ? having(state, "copyOfStart", state.at[guarded.source]!) : state)),
    steps: (state, notes) => [
      ...acts.flatMap((act) => (act.on ? act.steps(state, notes) : [])),
      ...timeSteps(surroundings, state, notes),
      ...faultSteps(surroundings, state, notes),
    ],
    isHurried: (state, notes) => isHurried(acts, state, notes),
  };
}

/** Requires at least one Byzantine process, because behaviours without one can mask the results of the others. */
const requireByzantine = (gen: GenContext): Expr & Switch =>
  piece(gen, {
    text: gen.world.kinds.map(({ sort }) => `byzantine(${sort.name}) != {}`).join(" or "),
    of: ({ state }) => (state.at["!byzantine"] as readonly Value[]).length > 0,
  });

/**
 * A counter that multiplies the number of states, so that tables grow, levels get long and symmetry reduction starts.
 */
function counter(gen: GenContext): { readonly field: string; readonly act: Act } {
  const [name, short, most] = [gen.fresh("f"), gen.fresh("act"), gen.dice.between(30, 120)];
  const count = ({ at }: State) => at[name] as number;
  gen.world.wide = { name, most };
  const label = { name: short, kind: "action" as const, values: {} };
  return {
    field: `state ${name}: 0..${most} = 0`,
    act: piece<Act>(gen, {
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

/**
 * An action that changes nothing, and whose bound may cut it. An urgent one tends to cause a timelock, which the cut
 * steps of another one must not hide.
 */
function idle(gen: GenContext, isUrgent: boolean): Act {
  const { dice } = gen;
  const short = gen.fresh("act");
  const condition = (usual: boolean): Expr =>
    dice.chance(35) ? truth(gen, scopeOf(gen, "code"), 1) : { text: usual ? "True" : "False", of: () => usual };
  const [guard, bound] = [condition(true), condition(isUrgent)];
  const label = { name: short, kind: "action" as const, values: {} };
  return piece<Act>(gen, {
    name: short,
    short,
    owner: undefined,
    isUrgent,
    parameters: [],
    lines: () => [`${isUrgent ? "urgent " : ""}action ${short} when ${guard.text} bound ${bound.text} { }`],
    steps: (state, notes) => {
      const env = envIn(state, notes);
      if (!guard.of(env)) return [];
      return [env.notes.ignoresBounds || bound.of(env) ? { label, kind: "to", to: state } : { label, kind: "cut" }];
    },
  });
}

/** Actions that do little but send or set a timer. Random code rarely exercises networks, clocks and faults. */
function driverActions(gen: GenContext, kind: Kind): readonly Act[] {
  const sends = gen.world.messages.some(({ from }) => from.includes(kind));
  return [...(sends ? [sending, sending] : []), ...kind.timers.map(() => timing)].map((make) =>
    action(gen, kind, false, (scope) => {
      // The receiver of a handshake sees what the sender has changed in the same step.
      const first = gen.isAboutNetworks ? change(gen, scope, 0) : undefined;
      return [first, make(gen, scope)].flatMap((made) => (made ? [piece<Statement>(gen, made)] : []));
    }),
  );
}

/** Draws a fresh value, which the message that follows may then contain. */
function sendingFresh(gen: GenContext, scope: Scope): readonly Statement[] {
  const drawn = drawing(gen, scope)!;
  return [drawn, sending(gen, drawn.scope!)].flatMap((made) => (made ? [piece<Statement>(gen, made)] : []));
}

/** Many actions that are each guarded by one value of a variable, to trigger the engine's dispatch on that value. */
function stateMachine(gen: GenContext, kind: Kind): readonly Act[] {
  const { dice } = gen;
  const where = read(gen, scopeOf(gen, "code", kind), (type) => type.kind === "int");
  if (!where) return [];
  return Array.from({ length: 14 }, () => {
    const wanted = dice.one(valuesOf(where.type));
    const first: Expr = { text: `${where.text} = ${wanted}`, of: (env) => where.of(env) === wanted };
    return action(gen, kind, false, (scope) => block(gen, scope, 1, 0), first);
  });
}

const definitions = (gen: GenContext, owner: Kind | undefined): readonly Part[] =>
  gen.dice.some([define, define, procedure, procedure], gen.isLarge ? 35 : 15).map((make) => make(gen, owner));

interface Own {
  readonly kind: Kind;
  readonly acts: readonly Act[];
  readonly rounds: readonly RoundHandler[];
  readonly onRestart: readonly Statement[] | undefined;
  readonly lines: (starts: Starts) => readonly string[];
}

function ownCode(gen: GenContext, kind: Kind, { rounds, timers, lean }: Profile): Own {
  const { dice, world } = gen;
  const { sort, alias, fields } = kind;
  const defines = definitions(gen, kind);
  const actions = [
    ...Array.from({ length: dice.one(lean ? [0, 1] : [1, 1, 2]) }, () => action(gen, kind, timers && dice.chance(35))),
    ...(lean || gen.isLarge ? driverActions(gen, kind) : []),
    ...(world.pool && !rounds ? [action(gen, kind, false, (scope) => sendingFresh(gen, scope))] : []),
    ...(gen.isLarge && dice.chance(6) ? stateMachine(gen, kind) : []),
  ];
  const received = [...world.messages, ...(world.notice ? [world.notice] : [])]
    .filter(({ to, network }) => to.includes(kind) && world.networks[network]!.discipline !== "synchronous")
    .flatMap((message) => handlers(gen, message, kind));
  const tasks = kind.tasks.map((one) => task(gen, kind, one));
  const inRounds = rounds ? roundHandlers(gen, kind) : [];
  const comesBack = hasFault(world, "crash") || hasFault(world, "restart");
  const onRestart = comesBack && dice.chance(35) ? block(gen, scopeOf(gen, "code", kind), 1, 1) : undefined;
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
