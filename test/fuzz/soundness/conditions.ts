/** Generates random Boolean expressions. */

import { domain } from "./domains.ts";
import { integer } from "./integers.ts";
import { letIn, overClosure } from "./iteration.ts";
import { type GenContext, kindOf, read } from "./reads.ts";
import { fits, spell } from "./shapes.ts";
import { defined, looksBack, matching, oldOf, past, value } from "./values.ts";
import { type Message, type Scope, withKnown } from "./world.ts";

export function condition(gen: GenContext, scope: Scope, depth: number): string {
  const { dice } = gen;
  // Even at depth 0, a condition can compare records of Booleans, each of which is a condition again.
  if (dice.isDeep) return dice.one(["True", "False"]);
  const inner = () => condition(gen, scope, depth - 1);
  const comparison = () => compared(gen, scope, Math.max(0, depth - 1));
  return dice.made<string>(
    [
      [1, () => dice.one(["True", "False"])],
      [3, () => read(gen, scope, ({ kind }) => kind === "bool")?.text],
      [5, comparison],
      [5, () => equation(gen, scope, Math.max(0, depth - 1))],
      [3, () => membership(gen, scope, Math.max(0, depth - 1))],
      [2, () => tested(gen, scope)],
      [2, () => combined(gen, scope, Math.max(0, depth - 1))],
      [2, () => environment(gen, scope)],
      [depth > 0 ? 2 : 0, () => `(not ${inner()})`],
      [depth > 0 ? 5 : 0, () => joined(gen, inner)],
      [depth > 0 ? 4 : 0, () => quantified(gen, scope, depth - 1)],
      [depth > 0 ? 1 : 0, () => overClosure(gen, scope)],
      [depth > 0 ? 1 : 0, () => letIn(gen, { kind: "bool" }, scope, depth - 1)],
      [depth > 0 ? 1 : 0, () => `(if ${inner()} then ${inner()} else ${inner()})`],
      [depth > 0 ? 2 : 0, () => matching(gen, scope, (arm) => condition(gen, arm, 0))],
      [depth > 0 ? 2 : 0, () => defined(gen, scope, depth - 1, ({ kind }) => kind === "bool")],
      [1, () => past(gen, scope, ({ kind }) => kind === "bool")],
      [
        depth > 0 && looksBack(scope) ? 2 : 0,
        () => oldOf(gen, scope, condition(gen, { ...scope, past: true }, depth - 1)),
      ],
    ],
    comparison,
  );
}

/** A test on the union, intersection or difference of two collections. */
function combined(gen: GenContext, scope: Scope, depth: number): string | undefined {
  const { dice } = gen;
  const left = read(gen, scope, ({ kind }) => kind === "set" || kind === "bag");
  const right = left && value(gen, left.shape, scope, depth);
  if (right === undefined) return undefined;
  const both = `(${left?.text} ${dice.one(["union", "intersect", "minus"])} ${right})`;
  const other = left && value(gen, left.shape, scope, 0);
  return dice.one([`(len(${both}) ${dice.one(["<", "=", ">"])} ${dice.between(0, 2)})`, `(${both} = ${other})`]);
}

function joined({ dice }: GenContext, inner: () => string): string {
  const operator = dice.one(["and", "and", "or", "or", "=>", "<=>"]);
  const operands = operator === "and" || operator === "or" ? dice.between(2, 3) : 2;
  return `(${Array.from({ length: operands }, inner).join(` ${operator} `)})`;
}

function compared(gen: GenContext, scope: Scope, depth: number): string {
  const { dice } = gen;
  const ordered = dice.chance(15) ? read(gen, scope, (shape) => shape.kind === "members" && shape.ordered) : undefined;
  const other = ordered && value(gen, ordered.shape, scope, 0);
  const operator = dice.one(["<", "<=", ">", ">=", "=", "!="]);
  if (other !== undefined) return `(${ordered?.text} ${operator} ${other})`;
  return `(${integer(gen, scope, depth).text} ${operator} ${integer(gen, scope, depth).text})`;
}

/** Compares a readable expression with a value of its type. */
function equation(gen: GenContext, scope: Scope, depth: number): string | undefined {
  const left = read(gen, scope, ({ kind }) => kind !== "bool");
  const right = left && value(gen, left.shape, scope, depth);
  if (right === undefined) return undefined;
  const operator = gen.dice.one(["=", "=", "!="]);
  // A literal on the left is typed without context, so only simple types can be swapped.
  const plain = left?.shape.kind === "int" || left?.shape.kind === "members" || left?.shape.kind === "variant";
  return !plain || gen.dice.chance(60)
    ? `(${left?.text} ${operator} ${right})`
    : `(${right} ${operator} ${left?.text})`;
}

function membership(gen: GenContext, scope: Scope, depth: number): string | undefined {
  const { dice } = gen;
  const collection = read(gen, scope, ({ kind }) => kind === "set" || kind === "seq" || kind === "bag");
  const operator = dice.one(["in", "in", "notin", "not in"]);
  if (
    collection &&
    (collection.shape.kind === "set" || collection.shape.kind === "seq" || collection.shape.kind === "bag")
  ) {
    if (collection.shape.kind !== "seq" && dice.chance(25)) {
      const other = value(gen, collection.shape, scope, depth);
      if (other !== undefined) {
        const isNested = collection.shape.kind === "set" && dice.chance(40);
        const all = `subsets(${collection.text})`;
        // A bag literal inside the left side would be typed as a set.
        if (isNested && !JSON.stringify(collection.shape).includes('"bag"'))
          return `(${other} ${operator} ${dice.one([all, `(${all} minus {{}})`])})`;
        return `(${collection.text} subset ${other})`;
      }
    }
    if (collection.shape.kind === "set" && dice.chance(15)) return `isQuorum(${collection.text})`;
    // A bag literal would be typed as a set here.
    const { item: wanted } = collection.shape;
    const item = spell(wanted).includes("Bag<")
      ? read(gen, scope, (shape) => fits(wanted, shape))?.text
      : value(gen, wanted, scope, depth);
    if (item !== undefined) return `(${item} ${operator} ${collection.text})`;
  }
  const left = read(gen, scope, ({ kind }) => kind === "int" || kind === "members" || kind === "variant");
  const one = left && value(gen, left.shape, scope, depth);
  const two = left && value(gen, left.shape, scope, 0);
  return one === undefined || two === undefined ? undefined : `(${left?.text} ${operator} {${one}, ${two}})`;
}

/** A case test (`x is A`), a task position (`p at step`) or a timer predicate. */
function tested(gen: GenContext, scope: Scope): string | undefined {
  const { dice, world } = gen;
  const formula = scope.mode === "property" || scope.mode === "step";
  const owners = formula
    ? scope.known
        .filter(({ shape }) => kindOf(world, shape))
        .map(({ text, shape }) => ({ text, kind: kindOf(world, shape) }))
    : scope.self && scope.mode !== "initial"
      ? [{ text: "self", kind: scope.self }]
      : [];
  const timers = owners.flatMap(({ text, kind }) =>
    (kind?.timers ?? []).map(({ name }) => (text === "self" ? name : `${text}.${name}`)),
  );
  const places = owners.flatMap(({ text, kind }) => (kind?.steps ?? []).map((step) => `${text} at ${step}`));
  return dice.made<string | undefined>(
    [
      [
        2,
        () => {
          const subject = read(gen, scope, ({ kind }) => kind === "variant" || kind === "option");
          if (!subject) return undefined;
          const cases =
            subject.shape.kind === "variant" ? subject.shape.cases.map(({ name }) => name) : ["Some", "None"];
          return `(${subject.text} is ${dice.one(cases)})`;
        },
      ],
      [timers.length > 0 ? 2 : 0, () => `${dice.one(["running", "expired"])}(${dice.one(timers)})`],
      [places.length > 0 ? 2 : 0, () => `(${dice.one(places)})`],
    ],
    () => undefined,
  );
}

/** An environment predicate: process status, sent and in-flight messages, idle clients or enabled actions. */
function environment(gen: GenContext, scope: Scope): string | undefined {
  const { dice, world } = gen;
  if (scope.mode === "initial") return undefined;
  const processes = scope.known.filter(({ shape }) => kindOf(world, shape));
  const asked = (fault: string, name: string): readonly [number, () => string | undefined] => [
    world.faults.has(fault) && processes.length > 0 ? 2 : 0,
    () => `${name}(${dice.one(processes).text})`,
  ];
  const kept = world.messages.filter(({ network }) => network.discipline === "set");
  return dice.made<string | undefined>(
    [
      asked("crash", "up"),
      asked("pause", "paused"),
      asked("byzantine", "byzantine"),
      asked("partition", "partitioned"),
      [world.faults.has("partition") ? 1 : 0, () => "partitioned()"],
      [kept.length > 0 ? 3 : 0, () => `sent(${messagePattern(gen, scope, dice.one(kept))})`],
      [
        world.messages.length > 0 && (scope.mode === "property" || scope.mode === "step") ? 6 : 0,
        () => `inFlight(${messagePattern(gen, scope, dice.one(world.messages))})`,
      ],
      [
        world.history && scope.mode === "property" ? 2 : 0,
        () => {
          const client = world.history && value(gen, world.history.by.members, scope, 0);
          return client && `${dice.one(["", "not "])}idle(${world.history?.name}, ${client})`;
        },
      ],
      [
        world.actions.length > 0 && (scope.mode === "property" || scope.mode === "step") ? 1 : 0,
        () => {
          const { owner, name } = dice.one(world.actions);
          const one = owner && processes.find(({ shape }) => kindOf(world, shape) === owner);
          return `enabled(${owner === undefined ? "" : `${one && dice.chance(60) ? one.text : owner.members.name}.`}${name})`;
        },
      ],
    ],
    () => undefined,
  );
}

/** `M { f: e } from p to q`, with some parts omitted. */
function messagePattern(gen: GenContext, scope: Scope, message: Message): string {
  const { dice } = gen;
  const fields = dice.some(message.fields, 60).flatMap(({ name, shape }) => {
    const text = value(gen, shape, scope, 0);
    return text === undefined ? [] : [`${name}: ${text}`];
  });
  const end = (word: string, kinds: typeof message.from) => {
    const [only] = kinds;
    if (!only || kinds.length > 1 || dice.chance(50)) return "";
    const text = value(gen, only.members, scope, 0);
    return text === undefined ? "" : ` ${word} ${text}`;
  };
  const content = fields.length > 0 ? ` { ${fields.join(", ")} }` : "";
  return `${message.name}${content}${end("from", message.from)}${end("to", message.to)}`;
}

function quantified(gen: GenContext, scope: Scope, depth: number): string {
  const { dice, world } = gen;
  const from = domain(gen, scope, depth, 8, "any");
  const names = Array.from({ length: dice.chance(20) && from.most <= 4 ? 2 : 1 }, () => world.fresh("x"));
  let inside = withKnown(scope, ...names.map((text) => ({ text, shape: from.item })));
  let binders = `${names.join(", ")} in ${from.text}`;
  if (from.most <= 4 && dice.chance(20)) {
    const name = world.fresh("x");
    const other = domain(gen, inside, 0, 4, "any");
    binders += `, ${name} in ${other.text}`;
    inside = withKnown(inside, { text: name, shape: other.item });
  }
  const quantifier = dice.one(["forall", "exists"]);
  return `(${quantifier} ${binders}: ${condition(gen, inside, depth)})`;
}
