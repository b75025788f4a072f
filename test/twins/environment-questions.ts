/** What conditions can ask about the surroundings: who is up, what was sent, whose timer runs, what could happen. */
import { value } from "./expressions.ts";
import { expr } from "./operations.ts";
import { kindOf, people } from "./reads.ts";
import { type Expr, includes, type Place, same, type Value } from "./state.ts";
import { type Hand, hasFault, type Kind, type Known, memberOf, type Scope } from "./world.ts";

const hidden = (place: Place, member: Value, name: string): Value => place.state.at[`${member}!${name}`] ?? null;

/** Whether a partition separates the two; nobody outside of `of` is ever separated. */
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
    [hasFault(world, fault) ? 3 : 0, make] as const;
  return dice.made<Expr | undefined>(
    [
      asked("crash", () => expr(`up(${one.text})`, (place) => hidden(place, one.of(place), "up") !== false)),
      asked("pause", () => expr(`paused(${one.text})`, (place) => hidden(place, one.of(place), "paused") === true)),
      asked("byzantine", () =>
        expr(`byzantine(${one.text})`, (place) => includes(place.state.at["!byzantine"]!, one.of(place))),
      ),
      asked("partition", () => partitions(hand, one, dice.one(everybody))),
      [2, () => timers(hand, scope, one)],
      [2, () => tasks(hand, scope, one)],
      [2, () => sent(hand, scope)],
      [scope.mode === "formula" ? 2 : 0, () => couldHappen(hand, one)],
    ],
    () => undefined,
  );
}

function partitions({ dice, world }: Hand, one: Known, other: Known): Expr | undefined {
  const { of } = world.faults.find(({ kind }) => kind === "partition")!;
  const side = (place: Place) => place.state.at["!side"] as readonly Value[];
  return dice.one([
    () => expr("partitioned()", (place) => side(place).length > 0),
    () => expr(`partitioned(${one.text})`, (place) => side(place).length > 0 && of.includes(kindOf(world, one.type)!)),
    () =>
      expr(`partitioned(${one.text}, ${other.text})`, (place) =>
        separated(of, side(place), one.of(place) as string, other.of(place) as string),
      ),
  ])();
}

/** Code sees its own timers only. */
function timers({ dice, world }: Hand, scope: Scope, one: Known): Expr | undefined {
  const inCode = scope.mode === "code";
  const kind = inCode ? scope.self : kindOf(world, one.type);
  if (!kind || kind.timers.length === 0) return undefined;
  const { name } = dice.one(kind.timers);
  const left = (place: Place) => place.state.at[`${inCode ? place.self : one.of(place)}.${name}`]!;
  const text = inCode ? name : `${one.text}.${name}`;
  return dice.chance(50)
    ? expr(`running(${text})`, (place) => left(place) !== null && left(place) !== 0)
    : expr(`expired(${text})`, (place) => left(place) === 0);
}

function tasks({ dice, world }: Hand, scope: Scope, one: Known): Expr | undefined {
  const isOwn = scope.mode === "code" && !kindOf(world, one.type)?.tasks.some(({ shared }) => shared);
  const kind = isOwn ? scope.self : kindOf(world, one.type);
  if (!kind || kind.tasks.length === 0) return undefined;
  const { name, steps } = dice.one(kind.tasks);
  const step = dice.one([...steps, ...(kind.tasks.length === 1 ? ["done"] : [])]);
  return expr(
    `(${isOwn ? "self" : one.text} at ${step})`,
    (place) => hidden(place, isOwn ? place.self! : one.of(place), name) === step,
  );
}

/** What was sent on a set stays sent; a byzantine process may claim to have sent anything. */
function sent(hand: Hand, scope: Scope): Expr | undefined {
  const { dice, world } = hand;
  const kept = world.messages.filter(({ network }) => world.networks[network]?.discipline === "set");
  if (kept.length === 0) return undefined;
  const message = dice.one(kept);
  const parts = dice.some(Object.entries(message.fields), 60).flatMap(([name, type]) => {
    const of = value(hand, scope, type, 0);
    return of ? [{ name, of }] : [];
  });
  const [first] = message.from;
  const from =
    first && message.from.length === 1 && dice.chance(50) ? value(hand, scope, memberOf(first), 0) : undefined;
  const to = dice.chance(40) ? value(hand, scope, memberOf(message.to), 0) : undefined;
  const content = parts.length > 0 ? ` { ${parts.map(({ name, of }) => `${name}: ${of.text}`).join(", ")} }` : "";
  const ends = `${from ? ` from ${from.text}` : ""}${to ? ` to ${to.text}` : ""}`;
  return expr(`sent(${message.name}${content}${ends})`, (place) => {
    const traitors = (place.state.at["!byzantine"] ?? []) as readonly string[];
    const forges = world.faults.some(({ kind, messages }) => kind === "byzantine" && messages.includes(message));
    const mayClaim = (member: string) => message.from.some(({ sort }) => sort.members.includes(member));
    if (forges && traitors.some((one) => mayClaim(one) && (!from || from.of(place) === one))) return true;
    return place.state.networks[message.network]!.some(
      (item) =>
        item.message === message.name &&
        (!from || from.of(place) === item.from) &&
        (!to || to.of(place) === item.to) &&
        parts.every(({ name, of }) => same(of.of(place), item.fields[name]!)),
    );
  });
}

function couldHappen({ dice, world }: Hand, one: Known): Expr | undefined {
  if (world.actions.length === 0) return undefined;
  const { name, short, owner } = dice.one(world.actions);
  const isOne = owner !== undefined && kindOf(world, one.type) === owner;
  return isOne
    ? expr(`enabled(${one.text}.${short})`, (place) => world.enabled(name, one.of(place) as string, place))
    : expr(`enabled(${name})`, (place) => world.enabled(name, undefined, place));
}
