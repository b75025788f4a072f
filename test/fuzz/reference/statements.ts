/** Generates random statements, each with its text and its semantics. The shrinker can switch off each statement. */

import { drawing } from "./attacker.ts";
import { calling } from "./definitions.ts";
import { domain, number, stored, truth, value } from "./expressions.ts";
import { accumulating } from "./iteration.ts";
import { loop, nthMemberLoop } from "./loops.ts";
import { kindOf, processesInScope, read } from "./reads.ts";
import { sending } from "./sending.ts";
import { bagOf, type Env, type Expr, inOrder, named, type Run, same, setOf, storing, type Value } from "./state.ts";
import { contentOf, int, type Type } from "./types.ts";
import { type GenContext, type Known, local, piece, type Scope, type Switch, withKnown } from "./world.ts";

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
        (env) =>
          block[at]!.on ? run(env) : [env],
    ),
  );
export const braced = (head: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [`${head} { }`] : [`${head} {`, ...lines.map((line) => `  ${line}`), "}"];

export function block(gen: GenContext, scope: Scope, length: number, depth: number): readonly Statement[] {
  const made: Statement[] = [];
  let inside = scope;
  for (let left = length; left > 0; left--) {
    const one = statement(gen, inside, depth);
    if (!one) continue;
    made.push(piece<Statement>(gen, { lines: one.lines, run: one.run }));
    inside = one.scope ?? inside;
  }
  return made;
}

const plain = (line: string, run: Run): Made => ({ lines: () => [line], run });
/** Code with exactly one outcome. */
const onward =
  (change: (env: Env) => Env): Run =>
  (env) => [change(env)];

function statement(gen: GenContext, scope: Scope, depth: number): Made | undefined {
  const { dice } = gen;
  const deep = depth > 0 ? 1 : 0;
  const inRound = scope.inboxes !== undefined;
  const condition = truth(gen, scope, 1);
  return dice.made<Made | undefined>(
    [
      [14, () => change(gen, scope, depth)],
      [scope.self ? 8 : 0, () => sending(gen, scope)],
      [deep * 4, () => branching(gen, scope, depth)],
      [deep * 4, () => loop(gen, scope, depth)],
      [inRound || gen.isLarge ? 0 : deep * 4, () => nthMemberLoop(gen, scope)],
      [deep * 2, () => matching(gen, scope, depth)],
      [3, () => picking(gen, scope, depth)],
      [gen.world.pool && scope.offers ? 4 : 0, () => drawing(gen, scope)],
      [2, () => naming(gen, scope)],
      [2, () => accumulating(gen, scope)],
      [inRound ? 0 : 2 + deep * 8, () => calling(gen, scope)],
      [
        dice.chance(30) ? 1 : 0,
        () =>
          plain(
            `assert ${condition.text}, "so"`,
            onward((env) => (condition.of(env) ? env : { ...env, flow: "failed" })),
          ),
      ],
      [1, () => plain(`require ${condition.text}`, (env) => (condition.of(env) ? [env] : []))],
      [scope.self && !inRound ? 9 : 0, () => timing(gen, scope)],
      [scope.steps ? 3 : 0, () => moving(gen, scope, condition)],
      [
        scope.returns ? 2 : 0,
        () => ({
          lines: () => braced(`if ${condition.text}`, ["return"]),
          run: onward((env) => (condition.of(env) ? { ...env, flow: "return" } : env)),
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
  readonly write: (env: Env, to: Value) => Env;
  /** Only code that updates a ghost may read one. */
  readonly isGhost?: boolean;
}

/** The assignable variables in scope, and their components. */
function targets(gen: GenContext, scope: Scope): readonly Target[] {
  const { world } = gen;
  const at = (text: string, type: Type, name: (env: Env) => string): Target => ({
    text,
    type,
    read: (env) => env.state.at[name(env)]!,
    write: (env, to) => storing(env, name(env), to),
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
  const others = processesInScope(gen, scope)
    .filter(({ text }) => text !== "self" && !text.includes("."))
    .flatMap((one) =>
      kindOf(world, one.type)!
        .fields.filter(({ storage }) => storage === "shared")
        .map(({ name, type }) => at(`${one.text}.${name}`, type, (env) => `${one.of(env)}.${name}`)),
    );
  const all: readonly Target[] = [...own, ...own, ...(inRound && gen.dice.chance(85) ? [] : [...state, ...others])];
  return all.flatMap((target) => [target, ...(target.isGhost ? [] : partsOf(gen, scope, target))]);
}

function partsOf(gen: GenContext, scope: Scope, whole: Target): readonly Target[] {
  const { type } = whole;
  const part = (text: string, of: Type, name: (env: Env) => string): Target => {
    const values = (env: Env) => whole.read(env) as { readonly [name: string]: Value };
    return {
      text,
      type: of,
      read: (env) => values(env)[name(env)]!,
      write: (env, to) => whole.write(env, { ...values(env), [name(env)]: to }),
    };
  };
  if (type.kind === "record")
    return Object.entries(type.fields).map(([name, of]) => part(`${whole.text}.${name}`, of, () => name));
  if (type.kind !== "map") return [];
  const key = value(gen, scope, { kind: "member", sort: type.sort }, 0);
  return key ? [part(`${whole.text}[${key.text}]`, type.item, (env) => key.of(env) as string)] : [];
}

/** An assignment, or an update of a counter or collection. */
export function change(gen: GenContext, scope: Scope, depth: number): Made | undefined {
  const { dice } = gen;
  const all = targets(gen, scope);
  if (all.length === 0) return undefined;
  const target = dice.one(all);
  const { text, type, read: now, write: put } = target;
  if (type.kind === "int" && !target.isGhost && dice.chance(45)) return counting(gen, target, type);
  if ((type.kind === "set" || type.kind === "bag" || type.kind === "seq") && !target.isGhost && dice.chance(65)) {
    const item = value(gen, scope, type.item, depth);
    if (!item) return undefined;
    const list = (env: Env) => now(env) as readonly Value[];
    const arranged = { set: setOf, bag: bagOf, seq: (items: readonly Value[]) => items }[type.kind];
    if (type.kind !== "seq" && dice.chance(30))
      return plain(
        `remove ${item.text} from ${text}`,
        onward((env) => {
          const position = list(env).findIndex((one) => same(one, item.of(env)));
          return position < 0 ? env : put(env, list(env).toSpliced(position, 1));
        }),
      );
    const insert = type.kind === "seq" ? `append ${item.text} to ${text}` : `insert ${item.text} into ${text}`;
    const inserted = (env: Env) => put(env, arranged([...list(env), item.of(env)]));
    if (type.kind === "set") return plain(insert, onward(inserted));
    const { most } = type;
    return {
      lines: () => braced(`if len(${text}) < ${most}`, [insert]),
      run: onward((env) => (list(env).length < most ? inserted(env) : env)),
    };
  }
  // The value of a ghost may read any state.
  const to = value(gen, target.isGhost ? { ...scope, mode: "step" } : scope, type, depth);
  return (
    to &&
    plain(
      `${text} := ${to.text}`,
      onward((env) => put(env, to.of(env))),
    )
  );
}

/** An increment or decrement, usually guarded against leaving the range. */
function counting(
  { dice, isLarge }: GenContext,
  { text, read: now, write: put }: Target,
  { low, high }: Extract<Type, { kind: "int" }>,
): Made {
  const by = dice.chance(65) ? 1 : -1;
  const line = `${text} ${by > 0 ? "+=" : "-="} 1`;
  const fits = (env: Env) => {
    const next = (now(env) as number) + by;
    return low <= next && next <= high;
  };
  const changed = (env: Env) => put(env, (now(env) as number) + by);
  if (dice.chance(isLarge ? 25 : 3))
    return plain(
      line,
      onward((env) => (fits(env) ? changed(env) : { ...env, flow: "failed" })),
    );
  return {
    lines: () => braced(`if ${by > 0 ? `${text} < ${high}` : `${text} > ${low}`}`, [line]),
    run: onward((env) => (fits(env) ? changed(env) : env)),
  };
}

function branching(gen: GenContext, scope: Scope, depth: number): Made {
  const { dice } = gen;
  const condition = truth(gen, scope, 1);
  const [yes, no] = [
    block(gen, scope, dice.between(1, 2), depth - 1),
    block(gen, scope, dice.between(0, 1), depth - 1),
  ];
  return {
    lines: () => {
      const lines = braced(`if ${condition.text}`, textOf(yes));
      const [head = "", ...rest] = braced("else", textOf(no));
      return textOf(no).length === 0 ? lines : [...lines.slice(0, -1), `${lines.at(-1)} ${head}`, ...rest];
    },
    run: (env) => doing(condition.of(env) ? yes : no)(env),
  };
}

function matching(gen: GenContext, scope: Scope, depth: number): Made | undefined {
  const subject = read(gen, scope, ({ kind }) => kind === "option" || kind === "cases");
  if (subject?.type.kind === "cases") return matchingCases(gen, scope, depth, subject, subject.type);
  if (subject?.type.kind !== "option") return undefined;
  const name = gen.fresh("x");
  const some = block(gen, withKnown(scope, local(name, subject.type.item)), 1, depth - 1);
  const none = block(gen, scope, 1, depth - 1);
  return {
    lines: () =>
      braced(`match ${subject.text}`, [...braced(`Some(${name})`, textOf(some)), ...braced("None", textOf(none))]),
    run: (env) => {
      const found = subject.of(env);
      return found === null ? doing(none)(env) : doing(some)(named(env, name, found));
    },
  };
}

/** A `match` with one arm that binds the fields of a case, and a wildcard arm. */
function matchingCases(
  gen: GenContext,
  scope: Scope,
  depth: number,
  subject: Known,
  { cases }: Extract<Type, { kind: "cases" }>,
): Made {
  const one = gen.dice.one(cases);
  const names = Object.entries(one.fields).map(([field, type]) => [field, local(gen.fresh("x"), type)] as const);
  const code = block(gen, withKnown(scope, ...names.map(([, known]) => known)), 1, depth - 1);
  const rest = block(gen, scope, 1, depth - 1);
  const list = names.length > 0 ? `(${names.map(([, { text }]) => text).join(", ")})` : "";
  return {
    lines: () =>
      braced(`match ${subject.text}`, [...braced(`${one.name}${list}`, textOf(code)), ...braced("_", textOf(rest))]),
    run: (env) => {
      const content = contentOf(one, subject.of(env));
      if (!content) return doing(rest)(env);
      return doing(code)(names.reduce((at, [field, { text }]) => named(at, text, content[field]!), env));
    },
  };
}

/** A `pick` of one or two variables. The second domain may depend on the first variable. */
function picking(gen: GenContext, scope: Scope, depth: number): Made {
  const { dice } = gen;
  let inside = scope;
  const binders = Array.from({ length: dice.one([1, 1, 1, 2]) }, (_none, at) => {
    const [name, from] = [gen.fresh("x"), domain(gen, inside, at)];
    inside = withKnown(inside, local(name, from.item));
    const run: Run = (env) => (from.of(env) as readonly Value[]).map((item) => named(env, name, item));
    return { text: `${name} in ${from.text}`, run };
  });
  const where = dice.chance(40) ? truth(gen, inside, 1) : undefined;
  const head = `pick ${binders.map(({ text }) => text).join(", ")}${where ? ` where ${where.text}` : ""}`;
  const choose: Run = (env) => inOrder(binders.map(({ run }) => run))(env).filter((way) => !where || where.of(way));
  if (depth <= 0 || dice.chance(60)) return { ...plain(head, choose), scope: inside };
  const code = block(gen, inside, dice.between(1, 2), depth - 1);
  return { lines: () => braced(head, textOf(code)), run: inOrder([choose, doing(code)]) };
}

function naming(gen: GenContext, scope: Scope): Made {
  const name = gen.fresh("x");
  const of: Known | undefined = read(gen, scope, () => gen.dice.chance(60));
  const given = of ?? { ...number(gen, scope, 1), type: int(-99, 99) };
  return {
    ...plain(
      `let ${name} = ${given.text}`,
      onward((env) => named(env, name, given.of(env))),
    ),
    scope: withKnown(scope, local(name, given.type)),
  };
}

/**
 * Overwrites a variable and then assigns `known` to it. This checks that `known` was copied, even if it was read from
 * that variable.
 */
export function restoring(gen: GenContext, scope: Scope, known: Known): readonly Statement[] {
  const target = targets(gen, scope).find(({ type }) => type === known.type);
  const other = value(gen, { ...scope, known: [] }, known.type, 0);
  if (!target || !other) return [];
  return [other, known].map(({ text, of }) =>
    piece<Statement>(
      gen,
      plain(
        `${target.text} := ${text}`,
        onward((env) => target.write(env, of(env))),
      ),
    ),
  );
}

export function timing(gen: GenContext, scope: Scope): Made | undefined {
  const { dice } = gen;
  const { self } = scope;
  if (!self || self.timers.length === 0) return undefined;
  const { name, most } = dice.one(self.timers);
  const start = (at: Value): Run => onward((env) => storing(env, `${env.self}.${name}`, at));
  const ticks = stored(gen, scope, 0, dice.chance(10) ? most + 1 : most, 0);
  return dice.one([
    plain(`stop ${name}`, start(null)),
    plain(`start ${name}`, start(most)),
    plain(`start ${name} at ${ticks.text}`, (env) =>
      (ticks.of(env) as number) > most ? [{ ...env, flow: "failed" }] : start(ticks.of(env))(env),
    ),
  ]);
}

/** A conditional `goto`, which ends the step. */
function moving({ dice }: GenContext, { steps }: Scope, condition: Expr): Made | undefined {
  if (!steps) return undefined;
  const to = dice.one(steps.names);
  return {
    lines: () => braced(`if ${condition.text}`, [`goto ${to}`]),
    run: onward((env) =>
      condition.of(env) ? { ...storing(env, `${env.self}!${steps.task}`, to), flow: "moved" } : env,
    ),
  };
}
