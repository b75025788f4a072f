/**
 * Generates random expressions of a given type. The type is known from context, so `{}`, `[]`, `None` and bag literals
 * are allowed. Except in risky models, an expression is never undefined, out of range or too large.
 */

import { madeSequence, madeSet } from "./collections.ts";
import { condition } from "./conditions.ts";
import { domain } from "./domains.ts";
import { integer } from "./integers.ts";
import { folded, letIn } from "./iteration.ts";
import { canBeOld } from "./old-operands.ts";
import { patterns } from "./patterns.ts";
import { domainName, type GenContext, kindOf, read } from "./reads.ts";
import { fits, interchangeable, type Shape, sizeAtMost } from "./shapes.ts";
import { type Scope, withKnown } from "./world.ts";

/** An expression of type `shape`, or undefined if no such value can be written. */
export function value(gen: GenContext, shape: Shape, scope: Scope, depth: number): string | undefined {
  const { dice } = gen;
  const known = () => read(gen, scope, (found) => fits(shape, found))?.text;
  if (shape.kind === "bool") return condition(gen, scope, depth);
  const own = (): string | undefined => {
    if (shape.kind === "int") return stored(gen, shape.low, shape.high, scope, depth);
    return made(gen, shape, scope, depth);
  };
  return dice.made<string | undefined>(
    [
      [6, known],
      [8, own],
      [depth > 0 ? 4 : 0, () => compound(gen, shape, scope, depth - 1)],
    ],
    () => undefined,
  );
}

/** Expression forms that work for any type. */
function compound(gen: GenContext, shape: Shape, scope: Scope, depth: number): string | undefined {
  const { dice, world } = gen;
  const inner = (at = scope) => value(gen, shape, at, depth);
  const other = inner();
  if (other === undefined) return undefined;
  const ifThen = () => `(if ${condition(gen, scope, depth)} then ${inner()} else ${other})`;
  const choosing = () => {
    const from = domain(gen, scope, depth, 8, "set");
    const name = world.fresh("x");
    if (!fits(shape, from.item)) return undefined;
    const where = condition(gen, withKnown(scope, { text: name, shape: from.item }), depth);
    const all = `${name} in ${from.text}`;
    if (world.risky && dice.chance(20)) return `(choose ${all} where ${where})`;
    const test = interchangeable(from.item) ? `count(${all} where ${where}) = 1` : `exists ${all}: ${where}`;
    return `(if ${test} then choose ${all} where ${where} else ${other})`;
  };
  return dice.made<string | undefined>(
    [
      [4, ifThen],
      [3, () => matching(gen, scope, inner)],
      [3, () => held(gen, shape, scope, other)],
      [3, () => carried(gen, shape, scope, other)],
      [3, () => placed(gen, shape, scope, other)],
      [2, choosing],
      [2, () => letIn(gen, shape, scope, depth)],
      [3, () => folded(gen, shape, scope, depth, other)],
      [2, () => past(gen, scope, (found) => fits(shape, found))],
      [3, () => defined(gen, scope, depth, (result) => fits(shape, result))],
    ],
    () => other,
  );
}

/** `match e { … }` over a readable variant or option. */
export function matching(gen: GenContext, scope: Scope, arm: (scope: Scope) => string | undefined): string | undefined {
  const subject = read(gen, scope, ({ kind }) => kind === "variant" || kind === "option");
  if (!subject) return undefined;
  const arms = patterns(gen, subject.shape).map(({ text, names }) => [text, arm(withKnown(scope, ...names))]);
  if (arms.some(([, body]) => body === undefined)) return undefined;
  return `(match ${subject.text} { ${arms.map(([pattern, body]) => `${pattern}: ${body}`).join(", ")} })`;
}

/** A guarded read of an option's value. */
function held(gen: GenContext, shape: Shape, scope: Scope, otherwise: string): string | undefined {
  const option = read(gen, scope, (found) => found.kind === "option" && fits(shape, found.item));
  if (!option) return undefined;
  if (gen.world.risky && gen.dice.chance(20)) return `${option.text}.value`;
  return `(if ${option.text} is Some then ${option.text}.value else ${otherwise})`;
}

/** A guarded read of a field of a variant case. */
function carried(gen: GenContext, shape: Shape, scope: Scope, otherwise: string): string | undefined {
  const whole = read(gen, scope, ({ kind }) => kind === "variant");
  if (whole?.shape.kind !== "variant") return undefined;
  const { name, fields } = gen.dice.one(whole.shape.cases);
  const field = fields.find((one) => fits(shape, one.shape));
  if (!field) return undefined;
  const text = `${whole.text}.${field.name}`;
  return gen.world.risky && gen.dice.chance(20) ? text : `(if ${whole.text} is ${name} then ${text} else ${otherwise})`;
}

/** A guarded read of a sequence element. */
function placed(gen: GenContext, shape: Shape, scope: Scope, otherwise: string): string | undefined {
  const { dice, world } = gen;
  const list = read(gen, scope, (found) => found.kind === "seq" && found.max > 0 && fits(shape, found.item));
  if (!list) return undefined;
  const at = dice.between(1, sizeAtMost(list.shape));
  const item = dice.one([`${list.text}[${at}]`, `head(${list.text})`, `last(${list.text})`]);
  if (world.risky && dice.chance(20)) return item;
  return `(if len(${list.text}) >= ${at} then ${item} else ${otherwise})`;
}

/** Whether `old` is allowed here. It cannot be nested. */
export const looksBack = ({ past: inside, mode }: Scope): boolean =>
  !inside && mode !== "property" && mode !== "initial";

/** `old(text)`, or `text` itself if that could be refused. */
export function oldOf({ world }: GenContext, { known }: Scope, text: string): string {
  const inScope = known.map((one) => ({ text: one.text, isBool: one.shape.kind === "bool" }));
  return canBeOld(text, world, inScope) ? `old(${text})` : `(${text})`;
}

/** An `old(…)` expression. */
export function past(gen: GenContext, scope: Scope, wanted: (shape: Shape) => boolean): string | undefined {
  if (!looksBack(scope)) return undefined;
  const before = read(gen, { ...scope, past: true }, wanted);
  return before && oldOf(gen, scope, before.text);
}

/** A call to a define: a global one, one of `self`, or in formulas one of another process. */
export function defined(
  gen: GenContext,
  scope: Scope,
  depth: number,
  wanted: (shape: Shape) => boolean,
): string | undefined {
  const { dice, world } = gen;
  if (scope.mode === "initial") return undefined;
  const stepping = scope.mode !== "property";
  const owners = scope.mode === "code" ? [] : scope.known.filter(({ shape }) => kindOf(world, shape));
  const own = scope.mode === "property" || scope.mode === "step" ? [] : (scope.self?.defines ?? []);
  const candidates = [
    ...[...world.defines, ...own].map((define) => ({ define, prefix: "" })),
    ...owners.flatMap(({ text, shape }) =>
      (kindOf(world, shape)?.defines ?? []).map((define) => ({ define, prefix: `${text}.` })),
    ),
  ].filter(({ define }) => wanted(define.result) && (stepping || !define.past));
  if (candidates.length === 0) return undefined;
  const { define, prefix } = dice.one(candidates);
  const values = define.parameters.map((parameter) => value(gen, parameter, scope, Math.max(0, depth - 1)));
  if (values.includes(undefined)) return undefined;
  return values.length === 0 ? `${prefix}${define.name}` : `${prefix}${define.name}(${values.join(", ")})`;
}

/** An integer expression that fits low..high, clamped or wrapped if necessary. */
export function stored(gen: GenContext, low: number, high: number, scope: Scope, depth: number): string {
  const { dice, world } = gen;
  const found = integer(gen, scope, depth);
  if (found.low >= low && found.high <= high) return found.text;
  if (found.low > high || found.high < low || (depth === 0 && dice.chance(60))) return String(dice.between(low, high));
  if (world.risky && dice.chance(15)) return found.text;
  const bounded = () => `min(max(${found.text}, ${low}), ${high})`;
  if (high - low >= Number.MAX_SAFE_INTEGER) return bounded();
  return dice.one([
    bounded,
    () => `(${found.text} mod ${high - low + 1}${low === 0 ? "" : ` + ${low}`})`,
    () => `(if ${found.text} in ${low}..${high} then ${found.text} else ${dice.between(low, high)})`,
  ])();
}

/** A literal, constructor or comprehension of the type. */
function made(gen: GenContext, shape: Shape, scope: Scope, depth: number): string | undefined {
  const { dice, world } = gen;
  const less = Math.max(0, depth - 1);
  const inner = (part: Shape) => value(gen, part, scope, less);
  const all = (shapes: readonly Shape[]): string[] | undefined => {
    const texts = shapes.map(inner);
    return texts.includes(undefined) ? undefined : (texts as string[]);
  };
  switch (shape.kind) {
    case "bool":
    case "int":
      return inner(shape);
    case "members": {
      if (!shape.ordered && !shape.single) return undefined;
      if (!shape.single && shape.process && dice.chance(25))
        return `${shape.name}[${stored(gen, shape.first, shape.first + shape.names.length - 1, scope, less)}]`;
      return dice.one(shape.names);
    }
    case "variant":
      return dice.made<string | undefined>(
        shape.cases.map(({ name, fields }) => [
          1,
          () => {
            const texts = all(fields.map((field) => field.shape));
            return texts && (texts.length === 0 ? name : `${name}(${texts.join(", ")})`);
          },
        ]),
        () => undefined,
      );
    case "record": {
      // `{ }` is the empty set, so a record without fields cannot be written.
      if (shape.fields.length === 0) return undefined;
      const texts = all(shape.fields.map((field) => field.shape));
      const base = depth > 0 && dice.chance(35) ? read(gen, scope, (found) => fits(shape, found)) : undefined;
      if (base) {
        const changed = dice.one(shape.fields);
        const text = inner(changed.shape);
        const nested = changed.shape.kind === "record" ? changed.shape.fields[0] : undefined;
        const deep = nested && inner(nested.shape);
        if (nested && deep !== undefined && dice.chance(50))
          return `(${base.text} with { ${changed.name}.${nested.name}: ${deep} })`;
        return text && `(${base.text} with { ${changed.name}: ${text} })`;
      }
      return texts && `{ ${shape.fields.map(({ name }, at) => `${name}: ${texts[at]}`).join(", ")} }`;
    }
    case "tuple": {
      const texts = all(shape.items);
      return texts && `(${texts.join(", ")})`;
    }
    case "option": {
      const item = dice.chance(65) ? inner(shape.item) : undefined;
      return item === undefined ? "None" : `Some(${item})`;
    }
    case "map": {
      const base = depth > 0 && dice.chance(40) ? read(gen, scope, (found) => fits(shape, found)) : undefined;
      const key = base && inner(shape.key);
      const item = key && inner(shape.value);
      if (item !== undefined) return `(${base?.text} with { [${key}]: ${item} })`;
      if (shape.key.kind === "members" && shape.key.ordered && dice.chance(50)) {
        const entries = shape.key.names.toReversed().map((member) => [member, inner(shape.value)]);
        if (entries.every(([, of]) => of))
          return `{ ${entries.map(([member, of]) => `[${member}]: ${of}`).join(", ")} }`;
      }
      const name = world.fresh("x");
      const from = domainName(shape.key);
      if (from === undefined) return undefined;
      const body = value(gen, shape.value, withKnown(scope, { text: name, shape: shape.key }), less);
      const where = world.risky && dice.chance(5) ? ` where ${condition(gen, scope, 0)}` : "";
      return body && `{ ${name}: ${body} for ${name} in ${from}${where} }`;
    }
    case "set":
      return madeSet(gen, shape, scope, depth);
    case "seq":
      return madeSequence(gen, shape, scope, depth);
    case "bag": {
      const base = read(gen, scope, (found) => fits(shape, found));
      const item = inner(shape.item);
      if (base && item !== undefined && dice.chance(40)) {
        if (dice.chance(50)) return `(${base.text} minus {${item}})`;
        return `(if len(${base.text}) < ${shape.max} then ${base.text} union {${item}} else ${base.text})`;
      }
      const texts = all(Array.from({ length: dice.between(0, Math.min(2, shape.max)) }, () => shape.item));
      return `{${(texts ?? []).join(", ")}}`;
    }
  }
}
