/** Generates random statements, each with its text and its semantics. The shrinker can switch off each statement. */
import { calling } from "./definitions.ts";
import { domain, number, stored, truth, value } from "./expressions.ts";
import { loop, theOneInTheMiddle } from "./loops.ts";
import { kindOf, people, read } from "./reads.ts";
import { sending } from "./sending.ts";
import { bagOf, type Expr, inOrder, named, type Place, type Run, same, setOf, storing, type Value } from "./state.ts";
import { contentOf, int, type Type } from "./types.ts";
import { type Hand, type Known, local, piece, type Scope, type Switch, withKnown } from "./world.ts";

export interface Statement extends Switch {
  readonly lines: () => readonly string[];
  readonly run: Run;
}

/** A generated statement, and the scope after it. */
export interface Made {
  readonly lines: () => readonly string[];
  readonly run: Run;
  readonly scope?: Scope;
}

export const textOf = (block: readonly Statement[]): readonly string[] =>
  block.flatMap(({ on, lines }) => (on ? lines() : []));
export const doing = (block: readonly Statement[]): Run =>
  inOrder(
    block.map(
      ({ run }, at): Run =>
        (place) =>
          block[at]!.on ? run(place) : [place],
    ),
  );
export const braced = (head: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [`${head} { }`] : [`${head} {`, ...lines.map((line) => `  ${line}`), "}"];

export function block(hand: Hand, scope: Scope, length: number, depth: number): readonly Statement[] {
  const made: Statement[] = [];
  let inside = scope;
  for (let left = length; left > 0; left--) {
    const one = statement(hand, inside, depth);
    if (!one) continue;
    made.push(piece<Statement>(hand, { lines: one.lines, run: one.run }));
    inside = one.scope ?? inside;
  }
  return made;
}

const plain = (line: string, run: Run): Made => ({ lines: () => [line], run });
/** Code with exactly one outcome. */
const onward =
  (change: (place: Place) => Place): Run =>
  (place) => [change(place)];

function statement(hand: Hand, scope: Scope, depth: number): Made | undefined {
  const { dice } = hand;
  const deep = depth > 0 ? 1 : 0;
  const inRound = scope.inboxes !== undefined;
  const condition = truth(hand, scope, 1);
  return dice.made<Made | undefined>(
    [
      [14, () => change(hand, scope, depth)],
      [scope.self ? 8 : 0, () => sending(hand, scope)],
      [deep * 4, () => branching(hand, scope, depth)],
      [deep * 4, () => loop(hand, scope, depth)],
      [inRound || hand.isRoomy ? 0 : deep * 4, () => theOneInTheMiddle(hand, scope)],
      [deep * 2, () => matching(hand, scope, depth)],
      [3, () => picking(hand, scope, depth)],
      [2, () => naming(hand, scope)],
      [inRound ? 0 : 2 + deep * 8, () => calling(hand, scope)],
      [
        dice.chance(30) ? 1 : 0,
        () =>
          plain(
            `assert ${condition.text}, "so"`,
            onward((place) => (condition.of(place) ? place : { ...place, flow: "failed" })),
          ),
      ],
      [1, () => plain(`require ${condition.text}`, (place) => (condition.of(place) ? [place] : []))],
      [scope.self && !inRound ? 9 : 0, () => timing(hand, scope)],
      [scope.steps ? 3 : 0, () => moving(hand, scope, condition)],
      [
        scope.returns ? 2 : 0,
        () => ({
          lines: () => braced(`if ${condition.text}`, ["return"]),
          run: onward((place) => (condition.of(place) ? { ...place, flow: "return" } : place)),
        }),
      ],
    ],
    () => undefined,
  );
}

interface Target {
  readonly text: string;
  readonly type: Type;
  readonly read: Expr["of"];
  readonly write: (place: Place, to: Value) => Place;
  /** Code may write a ghost but not read it. */
  readonly isGhost?: boolean;
}

/** The assignable variables in scope, and their components. */
function targets(hand: Hand, scope: Scope): readonly Target[] {
  const { world } = hand;
  const at = (text: string, type: Type, name: (place: Place) => string): Target => ({
    text,
    type,
    read: (place) => place.state.at[name(place)]!,
    write: (place, to) => storing(place, name(place), to),
  });
  const inRound = scope.inboxes !== undefined;
  const own = (scope.self?.fields ?? []).map(({ name, type, storage }) => ({
    ...at(name, type, ({ self }) => `${self}.${name}`),
    isGhost: storage === "ghost",
  }));
  const state = world.state.map(({ name, type, storage }) => ({
    ...at(name, type, () => name),
    isGhost: storage === "ghost",
  }));
  const others = people(hand, scope)
    .filter(({ text }) => text !== "self" && !text.includes("."))
    .flatMap((one) =>
      kindOf(world, one.type)!
        .fields.filter(({ storage }) => storage === "shared")
        .map(({ name, type }) => at(`${one.text}.${name}`, type, (place) => `${one.of(place)}.${name}`)),
    );
  const all: readonly Target[] = [...own, ...own, ...(inRound && hand.dice.chance(85) ? [] : [...state, ...others])];
  return all.flatMap((target) => [target, ...(target.isGhost ? [] : partsOf(hand, scope, target))]);
}

function partsOf(hand: Hand, scope: Scope, whole: Target): readonly Target[] {
  const { type } = whole;
  const part = (text: string, of: Type, name: (place: Place) => string): Target => {
    const values = (place: Place) => whole.read(place) as { readonly [name: string]: Value };
    return {
      text,
      type: of,
      read: (place) => values(place)[name(place)]!,
      write: (place, to) => whole.write(place, { ...values(place), [name(place)]: to }),
    };
  };
  if (type.kind === "record")
    return Object.entries(type.fields).map(([name, of]) => part(`${whole.text}.${name}`, of, () => name));
  if (type.kind !== "map") return [];
  const key = value(hand, scope, { kind: "member", sort: type.sort }, 0);
  return key ? [part(`${whole.text}[${key.text}]`, type.item, (place) => key.of(place) as string)] : [];
}

function change(hand: Hand, scope: Scope, depth: number): Made | undefined {
  const { dice } = hand;
  const all = targets(hand, scope);
  if (all.length === 0) return undefined;
  const target = dice.one(all);
  const { text, type, read: now, write: put } = target;
  if (type.kind === "int" && !target.isGhost && dice.chance(45)) return counting(hand, target, type);
  if ((type.kind === "set" || type.kind === "bag" || type.kind === "seq") && !target.isGhost && dice.chance(65)) {
    const item = value(hand, scope, type.item, depth);
    if (!item) return undefined;
    const list = (place: Place) => now(place) as readonly Value[];
    const arranged = { set: setOf, bag: bagOf, seq: (items: readonly Value[]) => items }[type.kind];
    if (type.kind !== "seq" && dice.chance(30))
      return plain(
        `remove ${item.text} from ${text}`,
        onward((place) => {
          const position = list(place).findIndex((one) => same(one, item.of(place)));
          return position < 0 ? place : put(place, list(place).toSpliced(position, 1));
        }),
      );
    const insert = type.kind === "seq" ? `append ${item.text} to ${text}` : `insert ${item.text} into ${text}`;
    const inserted = (place: Place) => put(place, arranged([...list(place), item.of(place)]));
    if (type.kind === "set") return plain(insert, onward(inserted));
    const { most } = type;
    return {
      lines: () => braced(`if len(${text}) < ${most}`, [insert]),
      run: onward((place) => (list(place).length < most ? inserted(place) : place)),
    };
  }
  // The value of a ghost may read any state.
  const to = value(hand, target.isGhost ? { ...scope, mode: "step" } : scope, type, depth);
  return (
    to &&
    plain(
      `${text} := ${to.text}`,
      onward((place) => put(place, to.of(place))),
    )
  );
}

/** An increment or decrement, usually guarded against leaving the range. */
function counting(
  { dice, isRoomy }: Hand,
  { text, read: now, write: put }: Target,
  { low, high }: Extract<Type, { kind: "int" }>,
): Made {
  const by = dice.chance(65) ? 1 : -1;
  const line = `${text} ${by > 0 ? "+=" : "-="} 1`;
  const fits = (place: Place) => {
    const next = (now(place) as number) + by;
    return low <= next && next <= high;
  };
  const changed = (place: Place) => put(place, (now(place) as number) + by);
  if (dice.chance(isRoomy ? 25 : 3))
    return plain(
      line,
      onward((place) => (fits(place) ? changed(place) : { ...place, flow: "failed" })),
    );
  return {
    lines: () => braced(`if ${by > 0 ? `${text} < ${high}` : `${text} > ${low}`}`, [line]),
    run: onward((place) => (fits(place) ? changed(place) : place)),
  };
}

function branching(hand: Hand, scope: Scope, depth: number): Made {
  const { dice } = hand;
  const condition = truth(hand, scope, 1);
  const [yes, no] = [
    block(hand, scope, dice.between(1, 2), depth - 1),
    block(hand, scope, dice.between(0, 1), depth - 1),
  ];
  return {
    lines: () => {
      const lines = braced(`if ${condition.text}`, textOf(yes));
      const [head = "", ...rest] = braced("else", textOf(no));
      return textOf(no).length === 0 ? lines : [...lines.slice(0, -1), `${lines.at(-1)} ${head}`, ...rest];
    },
    run: (place) => doing(condition.of(place) ? yes : no)(place),
  };
}

function matching(hand: Hand, scope: Scope, depth: number): Made | undefined {
  const subject = read(hand, scope, ({ kind }) => kind === "option" || kind === "cases");
  if (subject?.type.kind === "cases") return matchingCases(hand, scope, depth, subject, subject.type);
  if (subject?.type.kind !== "option") return undefined;
  const name = hand.fresh("x");
  const some = block(hand, withKnown(scope, local(name, subject.type.item)), 1, depth - 1);
  const none = block(hand, scope, 1, depth - 1);
  return {
    lines: () =>
      braced(`match ${subject.text}`, [...braced(`Some(${name})`, textOf(some)), ...braced("None", textOf(none))]),
    run: (place) => {
      const found = subject.of(place);
      return found === null ? doing(none)(place) : doing(some)(named(place, name, found));
    },
  };
}

/** A `match` with one arm that binds the fields of a case, and a wildcard arm. */
function matchingCases(
  hand: Hand,
  scope: Scope,
  depth: number,
  subject: Known,
  { cases }: Extract<Type, { kind: "cases" }>,
): Made {
  const one = hand.dice.one(cases);
  const names = Object.entries(one.fields).map(([field, type]) => [field, local(hand.fresh("x"), type)] as const);
  const code = block(hand, withKnown(scope, ...names.map(([, known]) => known)), 1, depth - 1);
  const rest = block(hand, scope, 1, depth - 1);
  const list = names.length > 0 ? `(${names.map(([, { text }]) => text).join(", ")})` : "";
  return {
    lines: () =>
      braced(`match ${subject.text}`, [...braced(`${one.name}${list}`, textOf(code)), ...braced("_", textOf(rest))]),
    run: (place) => {
      const content = contentOf(one, subject.of(place));
      if (!content) return doing(rest)(place);
      return doing(code)(names.reduce((at, [field, { text }]) => named(at, text, content[field]!), place));
    },
  };
}

/** A `pick` of one or two variables. The second domain may depend on the first variable. */
function picking(hand: Hand, scope: Scope, depth: number): Made {
  const { dice } = hand;
  let inside = scope;
  const binders = Array.from({ length: dice.one([1, 1, 1, 2]) }, (_none, at) => {
    const [name, from] = [hand.fresh("x"), domain(hand, inside, at)];
    inside = withKnown(inside, local(name, from.item));
    const run: Run = (place) => (from.of(place) as readonly Value[]).map((item) => named(place, name, item));
    return { text: `${name} in ${from.text}`, run };
  });
  const where = dice.chance(40) ? truth(hand, inside, 1) : undefined;
  const head = `pick ${binders.map(({ text }) => text).join(", ")}${where ? ` where ${where.text}` : ""}`;
  const choose: Run = (place) => inOrder(binders.map(({ run }) => run))(place).filter((way) => !where || where.of(way));
  if (depth <= 0 || dice.chance(60)) return { ...plain(head, choose), scope: inside };
  const code = block(hand, inside, dice.between(1, 2), depth - 1);
  return { lines: () => braced(head, textOf(code)), run: inOrder([choose, doing(code)]) };
}

function naming(hand: Hand, scope: Scope): Made {
  const name = hand.fresh("x");
  const of: Known | undefined = read(hand, scope, () => hand.dice.chance(60));
  const given = of ?? { ...number(hand, scope, 1), type: int(-99, 99) };
  return {
    ...plain(
      `let ${name} = ${given.text}`,
      onward((place) => named(place, name, given.of(place))),
    ),
    scope: withKnown(scope, local(name, given.type)),
  };
}

/**
 * Overwrites a variable and then assigns `known` to it. This checks that `known` was copied, even if it was read from
 * that variable.
 */
export function restoring(hand: Hand, scope: Scope, known: Known): readonly Statement[] {
  const target = targets(hand, scope).find(({ type }) => type === known.type);
  const other = value(hand, { ...scope, known: [] }, known.type, 0);
  if (!target || !other) return [];
  return [other, known].map(({ text, of }) =>
    piece<Statement>(
      hand,
      plain(
        `${target.text} := ${text}`,
        onward((place) => target.write(place, of(place))),
      ),
    ),
  );
}

export function timing(hand: Hand, scope: Scope): Made | undefined {
  const { dice } = hand;
  const { self } = scope;
  if (!self || self.timers.length === 0) return undefined;
  const { name, most } = dice.one(self.timers);
  const start = (at: Value): Run => onward((place) => storing(place, `${place.self}.${name}`, at));
  const ticks = stored(hand, scope, 0, dice.chance(10) ? most + 1 : most, 0);
  return dice.one([
    plain(`stop ${name}`, start(null)),
    plain(`start ${name}`, start(most)),
    plain(`start ${name} at ${ticks.text}`, (place) =>
      (ticks.of(place) as number) > most ? [{ ...place, flow: "failed" }] : start(ticks.of(place))(place),
    ),
  ]);
}

/** A conditional `goto`, which ends the step. */
function moving({ dice }: Hand, { steps }: Scope, condition: Expr): Made | undefined {
  if (!steps) return undefined;
  const to = dice.one(steps.names);
  return {
    lines: () => braced(`if ${condition.text}`, [`goto ${to}`]),
    run: onward((place) =>
      condition.of(place) ? { ...storing(place, `${place.self}!${steps.task}`, to), flow: "moved" } : place,
    ),
  };
}
