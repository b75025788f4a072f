/**
 * Generates driver actions that enlarge the state space. Random code mostly assigns values that are already there, so
 * each driver action changes one field or sends one message.
 */
import { domain } from "./domains.ts";
import type { GenContext } from "./reads.ts";
import { sending } from "./sending.ts";
import { fits, type Shape, spell } from "./shapes.ts";
import { block, braced, type Lines } from "./statements.ts";
import { value } from "./values.ts";
import { codeOf, type Field, type Kind, type Known, type Scope, withKnown } from "./world.ts";

/** Driver actions for about `percent` percent of the fields and messages of `self`, or of the global state. */
export function declareDrivers(
  gen: GenContext,
  self: Kind | undefined,
  percent: number,
  guard: (scope: Scope) => string,
): Lines {
  const { dice, world } = gen;
  const fields = (self?.fields ?? world.state).filter(({ storage }) => storage !== "ghost");
  const drivers = dice.some(fields, percent).flatMap((field) => driveField(gen, self, field, guard));
  const sent = self && dice.chance(percent) ? post(gen, self, guard) : [];
  return [...drivers, ...sent];
}

function driveField(gen: GenContext, self: Kind | undefined, field: Field, guard: (scope: Scope) => string): Lines {
  const { dice, world } = gen;
  const { name: text, shape } = field;
  const parameter = dice.chance(60) ? world.fresh("x") : undefined;
  const plain = codeOf(world, self);
  const from = parameter ? wantedDomain(gen, plain, shape) : undefined;
  const scope = parameter && from ? withKnown(plain, { text: parameter, shape: from.item }) : plain;
  const head = parameter && from ? `(${parameter} in ${from.text})` : "";
  const line = changes(
    gen,
    scope,
    { text, shape },
    parameter && from ? { text: parameter, shape: from.item } : undefined,
  );
  if (line === undefined) return [];
  const extra = dice.chance(40) ? block(gen, scope, 1, 1) : [];
  return action(gen, self, head, dice.chance(45) ? guard(scope) : "", [...line, ...extra]);
}

function action({ world }: GenContext, self: Kind | undefined, parameters: string, guard: string, body: Lines): Lines {
  const name = world.fresh("act");
  world.actions.push({ owner: self, name });
  return braced(`action ${name}${parameters}${guard}`, body);
}

/** A domain whose values preferably fit this type or its items. */
function wantedDomain(gen: GenContext, scope: Scope, shape: Shape) {
  const item =
    shape.kind === "set" || shape.kind === "seq" || shape.kind === "bag" || shape.kind === "option"
      ? shape.item
      : shape;
  for (let tries = 0; tries < 8; tries++) {
    const from = domain(gen, scope, 0, 4, "any");
    if (fits(item, from.item)) return from;
  }
  return domain(gen, scope, 0, 3, "any");
}

/** Statements that usually give the target a different value. */
function changes(gen: GenContext, scope: Scope, { text, shape }: Known, given: Known | undefined): Lines | undefined {
  const { dice } = gen;
  const item = (wanted: Shape) => (given && fits(wanted, given.shape) ? given.text : value(gen, wanted, scope, 1));
  switch (shape.kind) {
    case "bool":
      return [`${text} := not ${text}`];
    case "int": {
      const { low, high } = shape;
      if (given && fits(shape, given.shape)) return [`${text} := ${given.text}`];
      return dice.chance(50)
        ? [`${text} := if ${text} < ${high} then ${text} + 1 else ${low}`]
        : [`if ${text} < ${high} {`, `  ${text} += 1`, "} else {", `  ${text} := ${low}`, "}"];
    }
    case "set": {
      const one = item(shape.item);
      if (one === undefined) return undefined;
      // A bag literal on the left of `in` would be typed as a set.
      if (spell(shape.item).includes("Bag<"))
        return shape.max === undefined ? [`insert ${one} into ${text}`] : undefined;
      const full = shape.max === undefined ? "" : ` or len(${text}) >= ${shape.max}`;
      return [
        `if ${one} in ${text}${full} {`,
        `  remove ${one} from ${text}`,
        "} else {",
        `  insert ${one} into ${text}`,
        "}",
      ];
    }
    case "bag":
    case "seq": {
      const one = item(shape.item);
      if (one === undefined) return undefined;
      const add = shape.kind === "bag" ? `insert ${one} into ${text}` : `append ${one} to ${text}`;
      const fresh = shape.kind === "seq" && dice.chance(50) ? `tail(${text})` : shape.kind === "seq" ? "[]" : "{}";
      return [
        `if len(${text}) < ${shape.max} {`,
        `  ${add}`,
        "} else {",
        `  ${text} := ${shape.max > 0 ? fresh : text}`,
        "}",
      ];
    }
    case "option": {
      const one = item(shape.item);
      return [`${text} := if ${text} = None then ${one === undefined ? "None" : `Some(${one})`} else None`];
    }
    case "map": {
      const key = value(gen, shape.key, scope, 1);
      return key === undefined
        ? undefined
        : changes(gen, scope, { text: `${text}[${key}]`, shape: shape.value }, given);
    }
    case "record": {
      const field = dice.one(shape.fields);
      return changes(gen, scope, { text: `${text}.${field.name}`, shape: field.shape }, given);
    }
    default: {
      const stores = item(shape);
      return stores === undefined ? undefined : [`${text} := ${stores}`];
    }
  }
}

/** An action in which `self` sends a message. */
function post(gen: GenContext, self: Kind, guard: (scope: Scope) => string): Lines {
  const scope = codeOf(gen.world, self);
  const line = sending(gen, scope);
  if (line === undefined) return [];
  return action(gen, self, "", gen.dice.chance(60) ? guard(scope) : "", [...line, ...block(gen, scope, 1, 1)]);
}
