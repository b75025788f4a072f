/**
 * Generates predicates about the environment: process status, partitions, timers, tasks, sent messages and enabled
 * actions.
 */

import { value } from "./expressions.ts";
import { expr } from "./operations.ts";
import { kindOf, people } from "./reads.ts";
import { type Expr, includes, type Place, same, type Value } from "./state.ts";
import { bool } from "./types.ts";
import { type Hand, hasFault, type Kind, type Known, type Message, memberOf, type Scope } from "./world.ts";

const hidden = (place: Place, member: Value, name: string): Value => place.state.at[`${member}!${name}`] ?? null;

/** Whether a partition separates the two members. Members of types not in `of` are never separated. */
export function separated(of: readonly Kind[], side: Value, one: string, other: string): boolean {
  const concerned = (member: string) => of.some(({ sort }) => sort.members.includes(member));
  return concerned(one) && concerned(other) && includes(side, one) !== includes(side, other);
}

export function environment(hand: Hand, scope: Scope): Expr | undefined {
  const { dice, world } = hand;
  const everybody = people(hand, scope);
  if (everybody.length === 0) return undefined;
  const one = dice.one(everybody);
  const asked = (fault: Parameters<typeof hasFault>[1], make: () => Expr | undefined) =>
    [hasFault(world, fault) || dice.chance(3) ? 3 : 0, make] as const;
  return dice.made<Expr | undefined>(
    [
      asked("crash", () => status(hand, "up", one)),
      asked("pause", () => status(hand, "paused", one)),
      asked("byzantine", () =>
        status(hand, hasFault(world, "crash") || dice.chance(50) ? "byzantine" : "correct", one),
      ),
      asked("partition", () => partitions(hand, one, dice.one(everybody))),
      [2, () => timers(hand, scope, one)],
      [2, () => tasks(hand, scope, one)],
      [6, () => inNetwork(hand, scope, "sent")],
      [scope.mode === "formula" ? 8 : 0, () => inNetwork(hand, scope, "inFlight")],
      [scope.mode === "formula" ? 2 : 0, () => couldHappen(hand, scope)],
    ],
    () => undefined,
  );
}

const statuses = {
  up: (place: Place, member: Value) => hidden(place, member, "up") !== false,
  paused: (place: Place, member: Value) => hidden(place, member, "paused") === true,
  byzantine: (place: Place, member: Value) => includes(place.state.at["!byzantine"] ?? [], member),
  correct: (place: Place, member: Value): boolean => !statuses.byzantine(place, member),
};

/** A status test, written as `up(p)` or as `p in up(Node)`. */
function status({ dice, world }: Hand, word: keyof typeof statuses, one: Known): Expr {
  const text = dice.chance(70)
    ? `${word}(${one.text})`
    : `(${one.text} in ${word}(${kindOf(world, one.type)!.sort.name}))`;
  return expr(text, (place) => statuses[word](place, one.of(place)));
}

/** The predicates available on a sender whose process type is not unique. */
export const aboutSender = (name: string, { from }: Message): readonly Known[] =>
  [
    ...(["up", "paused", "byzantine"] as const).map((word) =>
      expr(`${word}(${name})`, (place) => statuses[word](place, place.names[name]!)),
    ),
    ...from.map(({ sort }) => expr(`(${name} in ${sort.name})`, ({ names }) => includes(sort.members, names[name]!))),
  ].map((question) => ({ ...question, type: bool }));

function partitions({ dice, world }: Hand, one: Known, other: Known): Expr | undefined {
  const of = world.faults.find(({ kind }) => kind === "partition")?.of ?? [];
  const side = (place: Place) => (place.state.at["!side"] ?? []) as readonly Value[];
  return dice.one([
    () => expr("partitioned()", (place) => side(place).length > 0),
    () => expr(`partitioned(${one.text})`, (place) => side(place).length > 0 && of.includes(kindOf(world, one.type)!)),
    () =>
      expr(`partitioned(${one.text}, ${other.text})`, (place) =>
        separated(of, side(place), one.of(place) as string, other.of(place) as string),
      ),
  ])();
}

/** A timer predicate. Code can read only its own timers. */
function timers({ dice, world }: Hand, scope: Scope, one: Known): Expr | undefined {
  const inCode = scope.mode === "code";
  const kind = inCode ? scope.self : kindOf(world, one.type);
  if (!kind || kind.timers.length === 0) return undefined;
  const { name } = dice.one(kind.timers);
  const left = (place: Place) => place.state.at[`${inCode ? place.self : one.of(place)}.${name}`]!;
  const text = inCode ? name : `${one.text}.${name}`;
  if (dice.chance(20)) return expr(`(${text} = Some(1))`, (place) => left(place) === 1);
  return dice.chance(50)
    ? expr(`running(${text})`, (place) => left(place) !== null && left(place) !== 0)
    : expr(`expired(${text})`, (place) => left(place) === 0);
}

function tasks({ dice, world }: Hand, scope: Scope, one: Known): Expr | undefined {
  const isOwn = scope.mode === "code" && !kindOf(world, one.type)?.tasks.every(({ shared }) => shared);
  const kind = isOwn ? scope.self : kindOf(world, one.type);
  if (!kind || kind.tasks.length === 0) return undefined;
  const { name, steps } = dice.one(kind.tasks);
  const step = dice.one([...steps, "done"]);
  const asked = step === "done" ? kind.tasks : [{ name }];
  return expr(`(${isOwn ? "self" : one.text} at ${step})`, (place) =>
    asked.every((task) => hidden(place, isOwn ? place.self! : one.of(place), task.name) === step),
  );
}

/**
 * A `sent` or `inFlight` predicate. Any message that a Byzantine process can forge counts as sent, but not as in
 * flight.
 */
function inNetwork(hand: Hand, scope: Scope, word: "sent" | "inFlight"): Expr | undefined {
  const { dice, world } = hand;
  const kept = world.messages.filter(
    ({ network }) => word === "inFlight" || world.networks[network]?.discipline === "set",
  );
  if (kept.length === 0) return undefined;
  const message = dice.one(kept);
  const parts = dice.some(Object.entries(message.fields), 60).flatMap(([name, type]) => {
    const of = value(hand, scope, type, 0);
    return of ? [{ name, of }] : [];
  });
  const from = dice.chance(50) ? value(hand, scope, memberOf(dice.one(message.from)), 0) : undefined;
  const to = dice.chance(40) ? value(hand, scope, memberOf(dice.one(message.to)), 0) : undefined;
  const content = parts.length > 0 ? ` { ${parts.map(({ name, of }) => `${name}: ${of.text}`).join(", ")} }` : "";
  const ends = `${from ? ` from ${from.text}` : ""}${to ? ` to ${to.text}` : ""}`;
  return expr(`${word}(${message.name}${content}${ends})`, (place) => {
    const traitors = (place.state.at["!byzantine"] ?? []) as readonly string[];
    const forges = world.faults.some(({ kind, messages }) => kind === "byzantine" && messages.includes(message));
    const mayClaim = (member: string) => message.from.some(({ sort }) => sort.members.includes(member));
    if (word === "sent" && forges && traitors.some((one) => mayClaim(one) && (!from || from.of(place) === one)))
      return true;
    return place.state.networks[message.network]!.some(
      (item) =>
        item.message === message.name &&
        (!from || from.of(place) === item.from) &&
        (!to || to.of(place) === item.to) &&
        parts.every(({ name, of }) => same(of.of(place), item.fields[name]!)),
    );
  });
}

/** An `enabled` predicate. It refers only to previously generated actions, so it cannot be circular. */
export function couldHappen(hand: Hand, scope: Scope): Expr | undefined {
  const { dice, world } = hand;
  if (world.actions.length === 0) return undefined;
  const { name, short, owner } = dice.one(world.actions);
  const known = people(hand, scope).filter(({ type }) => kindOf(world, type) === owner);
  if (known.length === 0 || dice.chance(30))
    return expr(`enabled(${name})`, (place) => world.enabled(name, undefined, place));
  const one = dice.one(known);
  const text = one.text === "self" && !short.startsWith("on ") ? short : `${one.text}.${short}`;
  return expr(`enabled(${text})`, (place) => world.enabled(name, one.of(place) as string, place));
}
