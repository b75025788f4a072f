/** Generates random expressions of every type, each with its text and an evaluation function. */

import { defined } from "./definitions.ts";
import { environment } from "./environment-predicates.ts";
import { folded, letIn, paths } from "./iteration.ts";
import { asList, asNumber, calculated, chosen, expr, joined, negated, past } from "./operations.ts";
import { read } from "./reads.ts";
import { bagOf, combined, type Env, type Expr, includes, named, same, setOf, type Value } from "./state.ts";
import { caseOf, contentOf, int, isAlike, range, type Sort, type Type } from "./types.ts";
import { type GenContext, local, type Scope, withKnown } from "./world.ts";

/** A small set to quantify or iterate over. */
export interface Domain extends Expr {
  readonly item: Type;
  /** Whether the items are symmetric members, which have no order. */
  readonly unordered: boolean;
}

const allOf = (sort: Sort): Domain => ({
  text: sort.name,
  of: () => sort.members,
  item: { kind: "member", sort },
  unordered: !sort.ordered && !sort.single,
});

export function domain(gen: GenContext, scope: Scope, depth: number): Domain {
  const { dice, world } = gen;
  const sorts = [...world.kinds.map(({ sort }) => sort), ...world.sorts];
  const low = dice.between(0, 1);
  const high = low + dice.between(0, 2);
  const numbers: Domain = {
    ...expr(`(${low}..${high})`, () => range(low, high)),
    item: int(low, high),
    unordered: false,
  };
  if (sorts.length === 0) return numbers;
  return dice.made<Domain>(
    [
      [5, () => allOf(dice.one(sorts))],
      [3, () => numbers],
      [
        3,
        () => {
          const set = read(gen, scope, ({ kind }) => kind === "set");
          if (set?.type.kind !== "set") return undefined;
          const { item } = set.type;
          const unordered = item.kind === "member" && !item.sort.ordered && !item.sort.single;
          return { ...set, item, unordered };
        },
      ],
      [
        depth > 0 ? 2 : 0,
        () => {
          const all = allOf(dice.one(sorts));
          const name = gen.fresh("x");
          const where = truth(gen, withKnown(scope, local(name, all.item)), depth - 1);
          return {
            ...all,
            text: `{ ${name} for ${name} in ${all.text} where ${where.text} }`,
            of: (env) => asList(all, env).filter((item) => where.of(named(env, name, item))),
          };
        },
      ],
      [
        scope.self && depth > 0 ? 2 : 0,
        () => {
          const { sort } = scope.self!;
          const all = allOf(sort);
          return {
            ...all,
            text: `(${sort.name} minus {self})`,
            of: ({ self }) => sort.members.filter((member) => member !== self),
          };
        },
      ],
    ],
    () => numbers,
  );
}

/** A Boolean expression. */
export function truth(gen: GenContext, scope: Scope, depth: number): Expr {
  const { dice, condition } = gen;
  if (condition) return condition(scope);
  const inner = () => truth(gen, scope, depth - 1);
  const deep = depth > 0 ? 1 : 0;
  return dice.made<Expr>(
    [
      [3, () => read(gen, scope, ({ kind }) => kind === "bool")],
      [5, () => comparison(gen, scope, depth)],
      [6, () => equation(gen, scope, depth)],
      [2, () => membership(gen, scope, depth)],
      [5, () => environment(gen, scope)],
      [2, () => isCase(gen, scope)],
      [deep * 2, () => negated(inner())],
      [deep, () => letIn(gen, scope, (inside) => truth(gen, inside, depth - 1))],
      [deep * 5, () => joined(gen, inner(), inner())],
      [deep * 4, () => quantified(gen, scope, depth - 1)],
      [deep, () => chosen(inner(), inner(), inner())],
      [deep * 2, () => defined(gen, scope, depth - 1, ({ kind }) => kind === "bool")],
      [{ step: depth >= 0 ? 3 : 0, code: deep, formula: 0 }[scope.mode], () => past(gen, scope, inner())],
    ],
    () => expr("True", () => true),
  );
}

/** An `is` test on a variant or an option. */
function isCase(gen: GenContext, scope: Scope): Expr | undefined {
  const subject = read(gen, scope, ({ kind }) => kind === "cases" || kind === "option");
  if (!subject) return undefined;
  if (subject.type.kind !== "cases") return expr(`(${subject.text} is Some)`, (env) => subject.of(env) !== null);
  const one = gen.dice.one(subject.type.cases);
  return expr(`(${subject.text} is ${one.name})`, (env) => contentOf(one, subject.of(env)) !== undefined);
}

/** A `match` on a variant that computes an integer from the fields of each case. */
function byCase(gen: GenContext, scope: Scope): Expr | undefined {
  const subject = read(gen, scope, ({ kind }) => kind === "cases");
  if (subject?.type.kind !== "cases") return undefined;
  const arms = subject.type.cases.map((one) => {
    const names = Object.entries(one.fields).map(([field, type]) => [field, local(gen.fresh("x"), type)] as const);
    const of = number(gen, withKnown(scope, ...names.map(([, known]) => known)), 0);
    const list = names.length > 0 ? `(${names.map(([, { text }]) => text).join(", ")})` : "";
    return { one, names, of, text: `${one.name}${list}: ${of.text}` };
  });
  return expr(`(match ${subject.text} { ${arms.map(({ text }) => text).join(", ")} })`, (env) => {
    for (const { one, names, of } of arms) {
      const content = contentOf(one, subject.of(env));
      if (content) return of.of(names.reduce((at, [field, { text }]) => named(at, text, content[field]!), env));
    }
    throw new Error("no case matches");
  });
}

/** Calls `make` up to four times, until the result mentions `name`. */
export function about<T extends { readonly text: string }>(name: string, make: () => T): T {
  const mentions = ({ text }: T) => new RegExp(`\\b${name}\\b`).test(text);
  let made = make();
  for (let left = 3; left > 0 && !mentions(made); left--) made = make();
  return made;
}

const isLiteral = ({ text }: Expr): boolean => /^\d+$/.test(text);

function comparison(gen: GenContext, scope: Scope, depth: number): Expr | undefined {
  const variable = read(gen, scope, ({ kind }) => kind === "int");
  const left = variable && gen.dice.chance(60) ? variable : number(gen, scope, depth);
  const right = number(gen, scope, 0);
  if (left.text === right.text || (isLiteral(left) && isLiteral(right))) return undefined;
  const [word, value] = gen.dice.one<[string, (one: number, other: number) => boolean]>([
    ["<", (one, other) => one < other],
    ["<=", (one, other) => one <= other],
    [">", (one, other) => one > other],
    [">=", (one, other) => one >= other],
    ["=", (one, other) => one === other],
    ["!=", (one, other) => one !== other],
  ]);
  return expr(`(${left.text} ${word} ${right.text})`, (env) => value(asNumber(left, env), asNumber(right, env)));
}

function equation(gen: GenContext, scope: Scope, depth: number): Expr | undefined {
  const left = read(gen, scope, ({ kind }) => kind !== "bool" && kind !== "int");
  const right = left && value(gen, scope, left.type, depth > 0 ? 1 : 0);
  if (!left || !right || left.text === right.text) return undefined;
  const isEqual = gen.dice.chance(65);
  return expr(
    `(${left.text} ${isEqual ? "=" : "!="} ${right.text})`,
    (env) => same(left.of(env), right.of(env)) === isEqual,
  );
}

function membership(gen: GenContext, scope: Scope, depth: number): Expr | undefined {
  const { dice } = gen;
  const set = read(gen, scope, ({ kind }) => kind === "set" || kind === "seq" || kind === "bag");
  if (!set || !("item" in set.type)) return undefined;
  if (set.type.kind === "set" && set.type.item.kind === "member" && dice.chance(25)) {
    const { length } = set.type.item.sort.members;
    return expr(`isQuorum(${set.text})`, (env) => asList(set, env).length * 2 > length);
  }
  if (set.type.kind === "set" && dice.chance(25)) {
    const other = value(gen, scope, set.type, Math.min(1, depth));
    return (
      other &&
      expr(`(${set.text} subset ${other.text})`, (env) =>
        asList(set, env).every((item) => includes(other.of(env), item)),
      )
    );
  }
  const item = value(gen, scope, set.type.item, 0);
  const isIn = dice.chance(60);
  return (
    item &&
    expr(
      `(${item.text} ${isIn ? "in" : dice.one(["notin", "not in"])} ${set.text})`,
      (env) => includes(set.of(env), item.of(env)) === isIn,
    )
  );
}

function quantified(gen: GenContext, scope: Scope, depth: number): Expr {
  const from = domain(gen, scope, depth);
  const isAll = gen.dice.chance(50);
  const names = Array.from({ length: gen.dice.chance(25) ? 2 : 1 }, () => gen.fresh("x"));
  const body = about(names[0]!, () =>
    truth(gen, withKnown(scope, ...names.map((name) => local(name, from.item))), depth),
  );
  return expr(`(${isAll ? "forall" : "exists"} ${names.join(", ")} in ${from.text}: ${body.text})`, (env) => {
    const rows = combined(names.map(() => asList(from, env)));
    const isTrue = (row: readonly Value[]) =>
      Boolean(body.of(row.reduce<Env>((at, item, position) => named(at, names[position]!, item), env)));
    return isAll ? rows.every(isTrue) : rows.some(isTrue);
  });
}

/** An integer expression of any range. Use `stored` for a value that must fit a range. */
export function number(gen: GenContext, scope: Scope, depth: number): Expr {
  const { dice } = gen;
  const inner = () => number(gen, scope, depth - 1);
  const deep = depth > 0 ? 1 : 0;
  const small = dice.between(0, 2);
  const literal = expr(String(small), () => small);
  return dice.made<Expr>(
    [
      [3, () => literal],
      [8, () => read(gen, scope, ({ kind }) => kind === "int")],
      [
        2,
        () => {
          const list = read(gen, scope, ({ kind }) => kind === "set" || kind === "seq" || kind === "bag");
          return list && expr(`len(${list.text})`, (env) => asList(list, env).length);
        },
      ],
      [
        1,
        () => {
          const one = read(gen, scope, (type) => type.kind === "member" && type.sort.ordered);
          if (one?.type.kind !== "member") return undefined;
          const { members, first } = one.type.sort;
          return expr(`index(${one.text})`, (env) => members.indexOf(one.of(env) as string) + first);
        },
      ],
      [deep * 4, () => calculated(gen, inner(), inner())],
      [deep * 3, () => counted(gen, scope, depth - 1)],
      [deep * 2, () => byCase(gen, scope)],
      [deep * 2, () => folded(gen, scope)],
      [deep, () => paths(gen, scope)],
      [deep, () => chosen(truth(gen, scope, 0), inner(), inner())],
      [scope.mode === "formula" ? 0 : deep, () => past(gen, scope, inner())],
      [deep, () => defined(gen, scope, 0, ({ kind }) => kind === "int")],
    ],
    () => literal,
  );
}

/** `count(x in S where P)`, `sum(e for x in S)`. */
function counted(gen: GenContext, scope: Scope, depth: number): Expr {
  const from = domain(gen, scope, 0);
  const name = gen.fresh("x");
  const inside = withKnown(scope, local(name, from.item));
  const where = about(name, () => truth(gen, inside, depth));
  if (gen.dice.chance(60))
    return expr(
      `count(${name} in ${from.text} where ${where.text})`,
      (env) => asList(from, env).filter((item) => where.of(named(env, name, item))).length,
    );
  const summand = number(gen, inside, 0);
  return expr(`sum(${summand.text} for ${name} in ${from.text} where ${where.text})`, (env) =>
    asList(from, env)
      .map((item) => named(env, name, item))
      .filter((at) => where.of(at))
      .reduce((sum, at) => sum + asNumber(summand, at), 0),
  );
}

/** An expression of the given type, or undefined if none can be written (unordered members cannot be named). */
export function value(gen: GenContext, scope: Scope, type: Type, depth: number): Expr | undefined {
  const { dice } = gen;
  const known = () => read(gen, scope, (other) => isAlike(type, other));
  if (type.kind === "bool") {
    const isTrue = dice.chance(50);
    return dice.chance(40) ? expr(isTrue ? "True" : "False", () => isTrue) : truth(gen, scope, depth);
  }
  if (type.kind === "int") return stored(gen, scope, type.low, type.high, depth);
  return dice.made<Expr | undefined>(
    [
      [5, known],
      [6, () => made(gen, scope, type, depth)],
    ],
    () => undefined,
  );
}

/** An integer expression whose value is in low..high. */
export function stored(gen: GenContext, scope: Scope, low: number, high: number, depth: number): Expr {
  const { dice } = gen;
  const literal = dice.between(low, high);
  if (dice.chance(45)) return expr(String(literal), () => literal);
  const fitting = read(gen, scope, (type) => type.kind === "int" && type.low >= low && type.high <= high);
  if (fitting && dice.chance(50)) return fitting;
  const found = number(gen, scope, depth);
  const size = high - low + 1;
  if (dice.chance(50))
    return expr(`max(${low}, min(${found.text}, ${high}))`, (env) =>
      Math.max(low, Math.min(asNumber(found, env), high)),
    );
  return expr(`((${found.text}) mod ${size} + ${low})`, (env) => (((asNumber(found, env) % size) + size) % size) + low);
}

/** The union, intersection or difference of a readable set and another one. */
function withAnother(gen: GenContext, scope: Scope, type: Type & { kind: "set" }, depth: number): Expr | undefined {
  const left = read(gen, scope, (other) => isAlike(type, other));
  const right = left && value(gen, scope, type, depth);
  if (!left || !right) return undefined;
  const [word, items] = gen.dice.one<[string, (one: readonly Value[], other: readonly Value[]) => readonly Value[]]>([
    ["union", (one, other) => setOf([...one, ...other])],
    ["intersect", (one, other) => one.filter((item) => includes(other, item))],
    ["minus", (one, other) => one.filter((item) => !includes(other, item))],
  ]);
  return expr(`(${left.text} ${word} ${right.text})`, (env) => items(asList(left, env), asList(right, env)));
}

function made(gen: GenContext, scope: Scope, type: Type, depth: number): Expr | undefined {
  const { dice } = gen;
  const item = (of: Type) => value(gen, scope, of, Math.max(0, depth - 1));
  switch (type.kind) {
    case "member": {
      const { name, members, ordered, single, first } = type.sort;
      const [member, at] = [dice.one(members), stored(gen, scope, first, first + members.length - 1, 0)];
      if (ordered && depth > 0) return expr(`${name}[${at.text}]`, (env) => members[asNumber(at, env) - first]!);
      return ordered || single ? expr(member, () => member) : undefined;
    }
    case "cases": {
      const one = dice.one(type.cases);
      const carried = Object.entries(one.fields).map(([name, of]) => [name, item(of)] as const);
      if (carried.some(([, of]) => of === undefined)) return undefined;
      const list = carried.length > 0 ? `(${carried.map(([, of]) => of!.text).join(", ")})` : "";
      return expr(`${one.name}${list}`, (env) =>
        caseOf(one, Object.fromEntries(carried.map(([name, of]) => [name, of!.of(env)]))),
      );
    }
    case "option": {
      const some = dice.chance(70) ? item(type.item) : undefined;
      return some ? expr(`Some(${some.text})`, some.of) : expr("None", () => null);
    }
    case "set":
    case "bag":
    case "seq": {
      if (type.kind === "set" && type.item.kind === "member" && dice.chance(40)) {
        const all = domain(gen, scope, depth);
        if (isAlike(all.item, type.item)) return expr(all.text, (env) => setOf(asList(all, env)));
      }
      const united = type.kind === "set" && depth > 0 && dice.chance(30) && withAnother(gen, scope, type, depth - 1);
      if (united) return united;
      const most = type.kind === "set" ? 2 : Math.min(2, type.most);
      const items = Array.from({ length: dice.between(0, most) }, () => item(type.item)).filter(
        (one) => one !== undefined,
      );
      const text = items.map((one) => one.text).join(", ");
      const arranged = { set: setOf, bag: bagOf, seq: (list: readonly Value[]) => list }[type.kind];
      return expr(type.kind === "seq" ? `[${text}]` : `{${text}}`, (env) => arranged(items.map((one) => one.of(env))));
    }
    case "map": {
      const name = gen.fresh("x");
      const body = value(gen, withKnown(scope, local(name, { kind: "member", sort: type.sort })), type.item, 0);
      return (
        body &&
        expr(`{ ${name}: ${body.text} for ${name} in ${type.sort.name} }`, (env) =>
          Object.fromEntries(type.sort.members.map((member) => [member, body.of(named(env, name, member))])),
        )
      );
    }
    case "record": {
      const fields = Object.entries(type.fields).map(([name, of]) => [name, item(of)] as const);
      if (fields.some(([, one]) => one === undefined)) return undefined;
      const written = fields.map(([name, one]) => `${name}: ${one!.text}`);
      // Write the first field as a shorthand, for a variable that a comprehension binds.
      const [name, first] = fields[0]!;
      const isPlain = Object.values(type.fields).every(({ kind }) => kind === "bool" || kind === "int");
      const isShort = isPlain && fields.length > 1 && !written.join().includes("head(") && gen.dice.chance(30);
      const text = isShort
        ? `head([{ ${[name, ...written.slice(1)].join(", ")} } for ${name} in [${first!.text}]])`
        : `{ ${written.join(", ")} }`;
      return expr(text, (env) => Object.fromEntries(fields.map(([name, one]) => [name, one!.of(env)])));
    }
    default:
      return undefined;
  }
}
