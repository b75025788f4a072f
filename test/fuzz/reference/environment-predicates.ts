/**
 * Generates predicates about the environment: process status, partitions, timers, tasks, sent messages and enabled
 * actions.
 */

import { isAttacked } from "./attacker.ts";
import { value } from "./expressions.ts";
import { expr } from "./operations.ts";
import { kindOf, processesInScope } from "./reads.ts";
import { type Env, type Expr, includes, same, type Value } from "./state.ts";
import { bool } from "./types.ts";
import {
  allMembers,
  type GenContext,
  hasFault,
  type Kind,
  type Known,
  type Message,
  memberOf,
  type Scope,
} from "./world.ts";

const hidden = (env: Env, member: Value, name: string): Value => env.state.at[`${member}!${name}`] ?? null;

/** Whether a partition separates the two members. Members of types not in `of` are never separated. */
export function separated(of: readonly Kind[], side: Value, one: string, other: string): boolean {
  const concerned = (member: string) => of.some(({ sort }) => sort.members.includes(member));
  return concerned(one) && concerned(other) && includes(side, one) !== includes(side, other);
}

export function environment(gen: GenContext, scope: Scope): Expr | undefined {
  const { dice, world } = gen;
  const everybody = processesInScope(gen, scope);
  if (everybody.length === 0) return undefined;
  const one = dice.one(everybody);
  const asked = (fault: Parameters<typeof hasFault>[1], make: () => Expr | undefined) =>
    [hasFault(world, fault) || dice.chance(3) ? 3 : 0, make] as const;
  return dice.made<Expr | undefined>(
    [
      asked("crash", () => status(gen, "up", one)),
      asked("pause", () => status(gen, "paused", one)),
      asked("byzantine", () => status(gen, hasFault(world, "crash") || dice.chance(50) ? "byzantine" : "correct", one)),
      asked("partition", () => partitions(gen, one, dice.one(everybody))),
      [2, () => timers(gen, scope, one)],
      [2, () => tasks(gen, scope, one)],
      [6, () => inNetwork(gen, scope, "sent")],
      [scope.mode === "formula" ? 8 : 0, () => inNetwork(gen, scope, "inFlight")],
      [scope.mode === "formula" ? 2 : 0, () => couldHappen(gen, scope)],
    ],
    () => undefined,
  );
}

const statuses = {
  up: (env: Env, member: Value) => hidden(env, member, "up") !== false,
  paused: (env: Env, member: Value) => hidden(env, member, "paused") === true,
  byzantine: (env: Env, member: Value) => includes(env.state.at["!byzantine"] ?? [], member),
  correct: (env: Env, member: Value): boolean => !statuses.byzantine(env, member),
};

/** A status test, written as `up(p)` or as `p in up(Node)`. */
function status({ dice, world }: GenContext, word: keyof typeof statuses, one: Known): Expr {
  const text = dice.chance(70)
    ? `${word}(${one.text})`
    : `(${one.text} in ${word}(${kindOf(world, one.type)!.sort.name}))`;
  return expr(text, (env) => statuses[word](env, one.of(env)));
}

/**
 * A condition that the number of members of `kind` that a fault affects is not a given value, or undefined if the model
 * has no fault that can be queried. It reads no declaration but `type`, the name under which `kind` is known.
 */
export function faultCount({ dice, world, fresh }: GenContext, { sort }: Kind, type: string): Expr | undefined {
  const [one, other] = [fresh("x"), fresh("x")];
  type Query = readonly [text: string, of: (env: Env, member: string) => boolean];
  const ofStatus = (word: keyof typeof statuses): readonly Query[] =>
    [`${word}(${one})`, `${one} in ${word}(${type})`].map((text) => [text, statuses[word]]);
  const side = (env: Env) => env.state.at["!side"] as readonly Value[];
  const queries = world.faults.flatMap(({ kind, of }): readonly Query[] => {
    if (kind === "crash") return ofStatus("up");
    if (kind === "pause") return ofStatus("paused");
    if (kind === "byzantine") return ofStatus(hasFault(world, "crash") || dice.chance(50) ? "byzantine" : "correct");
    if (kind !== "partition") return [];
    return [
      ["partitioned()", (env) => side(env).length > 0],
      [
        `(exists ${other} in ${type}: partitioned(${one}, ${other}))`,
        (env, member) => sort.members.some((peer) => separated(of, side(env), member, peer)),
      ],
    ];
  });
  if (queries.length === 0) return undefined;
  const [[text, of], count] = [dice.one(queries), dice.between(0, sort.members.length)];
  return expr(
    `count(${one} in ${type} where ${text}) != ${count}`,
    (env) => sort.members.filter((member) => of(env, member)).length !== count,
  );
}

/** The predicates available on a sender whose process type is not unique. */
export const aboutSender = (name: string, { from }: Message): readonly Known[] =>
  [
    ...(["up", "paused", "byzantine"] as const).map((word) =>
      expr(`${word}(${name})`, (env) => statuses[word](env, env.names[name]!)),
    ),
    ...from.map(({ sort }) => expr(`(${name} in ${sort.name})`, ({ names }) => includes(sort.members, names[name]!))),
  ].map((question) => ({ ...question, type: bool }));

function partitions({ dice, world }: GenContext, one: Known, other: Known): Expr | undefined {
  const of = world.faults.find(({ kind }) => kind === "partition")?.of ?? [];
  const side = (env: Env) => (env.state.at["!side"] ?? []) as readonly Value[];
  return dice.one([
    () => expr("partitioned()", (env) => side(env).length > 0),
    () =>
      expr(`partitioned(${one.text})`, (env) => side(env).length > 0 && allMembers(of).includes(one.of(env) as string)),
    () =>
      expr(`partitioned(${one.text}, ${other.text})`, (env) =>
        separated(of, side(env), one.of(env) as string, other.of(env) as string),
      ),
  ])();
}

/** A timer predicate. Code can read only its own timers. */
function timers({ dice, world }: GenContext, scope: Scope, one: Known): Expr | undefined {
  const inCode = scope.mode === "code";
  const kind = inCode ? scope.self : kindOf(world, one.type);
  if (!kind || kind.timers.length === 0) return undefined;
  const { name } = dice.one(kind.timers);
  const left = (env: Env) => env.state.at[`${inCode ? env.self : one.of(env)}.${name}`]!;
  const text = inCode ? name : `${one.text}.${name}`;
  if (dice.chance(20)) return expr(`(${text} = Some(1))`, (env) => left(env) === 1);
  return dice.chance(50)
    ? expr(`running(${text})`, (env) => left(env) !== null && left(env) !== 0)
    : expr(`expired(${text})`, (env) => left(env) === 0);
}

function tasks({ dice, world }: GenContext, scope: Scope, one: Known): Expr | undefined {
  const isOwn = scope.mode === "code" && !kindOf(world, one.type)?.tasks.every(({ shared }) => shared);
  const kind = isOwn ? scope.self : kindOf(world, one.type);
  if (!kind || kind.tasks.length === 0) return undefined;
  const { name, steps } = dice.one(kind.tasks);
  const step = dice.one([...steps, "done"]);
  const asked = step === "done" ? kind.tasks : [{ name }];
  return expr(`(${isOwn ? "self" : one.text} at ${step})`, (env) =>
    asked.every((task) => hidden(env, isOwn ? env.self! : one.of(env), task.name) === step),
  );
}

/**
 * A `sent` or `inFlight` predicate. `sent` is not asked of messages that a Byzantine process can forge, which
 * `byzantine-silence.suite.ts` covers.
 */
function inNetwork(gen: GenContext, scope: Scope, word: "sent" | "inFlight"): Expr | undefined {
  const { dice, world } = gen;
  const forgeable = world.faults.flatMap(({ kind, messages }) => (kind === "byzantine" ? messages : []));
  const kept = world.messages.filter(
    (one) =>
      word === "inFlight" ||
      (world.networks[one.network]?.discipline === "set" && !isAttacked(world, one) && !forgeable.includes(one)),
  );
  if (kept.length === 0) return undefined;
  const message = dice.one(kept);
  const parts = dice.some(Object.entries(message.fields), 60).flatMap(([name, type]) => {
    const of = value(gen, scope, type, 0);
    return of ? [{ name, of }] : [];
  });
  const from = dice.chance(50) ? value(gen, scope, memberOf(dice.one(message.from)), 0) : undefined;
  const to = dice.chance(40) ? value(gen, scope, memberOf(dice.one(message.to)), 0) : undefined;
  const content = parts.length > 0 ? ` { ${parts.map(({ name, of }) => `${name}: ${of.text}`).join(", ")} }` : "";
  const ends = `${from ? ` from ${from.text}` : ""}${to ? ` to ${to.text}` : ""}`;
  return expr(`${word}(${message.name}${content}${ends})`, (env) => {
    return env.state.networks[message.network]!.some(
      (item) =>
        item.message === message.name &&
        (!from || from.of(env) === item.from) &&
        (!to || to.of(env) === item.to) &&
        parts.every(({ name, of }) => same(of.of(env), item.fields[name]!)),
    );
  });
}

/** An `enabled` predicate. It refers only to previously generated actions, so it cannot be circular. */
export function couldHappen(gen: GenContext, scope: Scope): Expr | undefined {
  const { dice, world } = gen;
  if (world.actions.length === 0) return undefined;
  const { name, short, owner } = dice.one(world.actions);
  const known = processesInScope(gen, scope).filter(({ type }) => kindOf(world, type) === owner);
  if (known.length === 0 || dice.chance(30))
    return expr(`enabled(${name})`, (env) => world.enabled(name, undefined, env));
  const one = dice.one(known);
  const text = one.text === "self" && !short.startsWith("on ") ? short : `${one.text}.${short}`;
  return expr(`enabled(${text})`, (env) => world.enabled(name, one.of(env) as string, env));
}
