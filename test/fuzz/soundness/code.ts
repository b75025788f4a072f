/**
 * Generates the code of a random model: field initializers, defines, procedures, actions, handlers, rounds and tasks.
 */
import { condition } from "./conditions.ts";
import type { Profile } from "./declarations.ts";
import { domain } from "./domains.ts";
import { countContents } from "./environment.ts";
import { integer } from "./integers.ts";
import { domainName, type GenContext, together } from "./reads.ts";
import { count, type Shape, write } from "./shapes.ts";
import { block, braced, type Lines } from "./statements.ts";
import { value } from "./values.ts";
import {
  codeOf,
  type Define,
  type Field,
  type Kind,
  type Known,
  type Message,
  type Scope,
  withKnown,
} from "./world.ts";

/**
 * Writes `state x: T = e`. A nondeterministic initializer uses up part of `budget.choices`, which roughly limits the
 * number of initial states.
 */
export function writeField(gen: GenContext, field: Field, self: Kind | undefined, budget: { choices: number }): string {
  const { dice } = gen;
  const { name, shape, storage } = field;
  const known: Known[] = self ? [{ text: "self", shape: self.members }] : [];
  const scope: Scope = { mode: "initial", self, known: [...known, ...gen.world.constants] };
  const start = value(gen, shape, scope, dice.between(0, 1));
  const head = `${storage} ${name}: ${write(shape)}`;
  const combinations = count(shape) ** (self?.members.names.length ?? 1);
  const all = domainName(shape);
  if (all !== undefined && combinations <= budget.choices && (start === undefined || dice.chance(20))) {
    budget.choices = Math.floor(budget.choices / combinations);
    return `${head} in ${all}`;
  }
  const other = value(gen, shape, scope, 0);
  const two = 2 ** (self?.members.names.length ?? 1);
  if (start !== undefined && other !== undefined && two <= budget.choices && shape.kind !== "bag" && dice.chance(8)) {
    budget.choices = Math.floor(budget.choices / two);
    return `${head} in {${start}, ${other}}`;
  }
  if (start !== undefined) return `${head} = ${start}`;
  // Unordered members cannot be named, so fall back to any value of the type.
  return all === undefined ? `${head} = ${unnamed(shape)}` : `${head} in ${all}`;
}

const unnamed = (shape: Shape): string => {
  throw new Error(`no initial value for ${write(shape)}`);
};

/** Whether a field of this type can be given an initial value. */
export function canStart(gen: GenContext, shape: Shape, self: Kind | undefined): boolean {
  const known: Known[] = self ? [{ text: "self", shape: self.members }] : [];
  const scope: Scope = { mode: "initial", self, known };
  if (value(gen, shape, scope, 0) !== undefined) return true;
  return domainName(shape) !== undefined && count(shape) ** (self?.members.names.length ?? 1) <= 9;
}

/** The types that a parameter of a define or procedure may have. */
const passable = ({ world }: GenContext): Shape[] => [
  { kind: "bool" },
  { kind: "int", low: 0, high: 2 },
  ...world.types,
  ...world.kinds.map(({ members }) => members as Shape),
];

const someParameters = ({ dice, world }: GenContext, types: readonly Shape[]): Known[] =>
  Array.from({ length: dice.between(0, 2) }, () => ({ text: world.fresh("x"), shape: dice.one(types) }));

const declared = (parameters: readonly Known[]): string =>
  parameters.map(({ text, shape }) => `${text}: ${write(shape)}`).join(", ");

/** Writes `define name(parameters) = e`. Inside a process, it may refer to `self`. */
export function declareDefine(gen: GenContext, self: Kind | undefined): string {
  const { dice, world } = gen;
  const name = world.fresh("d");
  const types = passable(gen);
  const parameters = someParameters(gen, types);
  const scope = withKnown(codeOf(world, self), ...parameters);
  const head = `define ${name}${parameters.length > 0 ? `(${declared(parameters)})` : ""}`;
  const made = dice.made<{ readonly body: string; readonly result: Shape; readonly declared: boolean }>(
    [
      [4, () => ({ body: condition(gen, scope, 2), result: { kind: "bool" }, declared: dice.chance(30) })],
      [
        4,
        () => {
          const { text, low, high } = integer(gen, scope, 2);
          return { body: text, result: { kind: "int", low, high }, declared: false };
        },
      ],
      [
        3,
        () => {
          const result = dice.one([...types, ...(self?.fields ?? world.state).map(({ shape }) => shape)]);
          const body = value(gen, result, scope, 2);
          return body === undefined ? undefined : { body, result, declared: true };
        },
      ],
    ],
    () => ({ body: "True", result: { kind: "bool" }, declared: false }),
  );
  const recursion = made.declared && dice.chance(60) ? recursive(gen, scope, parameters, made) : undefined;
  const define: Define = {
    name,
    parameters: parameters.map(({ shape }) => shape),
    result: made.result,
    past: isPast(gen, self, recursion?.text ?? made.body),
  };
  (self?.defines ?? world.defines).push(define);
  if (recursion) return `${head} = ${recursion.call} ${recursion.text}`;
  return `${head}${made.declared ? `: ${write(made.result)}` : ""} = ${made.body}`;
}

/** A recursive define that ends in `body`. Each call changes the arguments, and uses its own after the inner call. */
function recursive(
  gen: GenContext,
  scope: Scope,
  parameters: readonly Known[],
  { body, result }: { readonly body: string; readonly result: Shape },
) {
  const [name, fuel, inner] = [gen.world.fresh("d"), gen.world.fresh("x"), gen.world.fresh("x")];
  const passed = parameters.map(({ text, shape }) => value(gen, shape, scope, 1) ?? text);
  const after =
    value(gen, result, withKnown(scope, ...Array<Known>(3).fill({ text: inner, shape: result })), 1) ?? inner;
  const head = `define ${name}(${declared([{ text: fuel, shape: { kind: "int", low: 0, high: 2 } }, ...parameters])}): ${write(result)}`;
  return {
    call: `${name}(${[2, ...parameters.map(({ text }) => text)].join(", ")})`,
    text: `${head} = if ${fuel} = 0 then ${body} else let ${inner} = ${name}(${[`${fuel} - 1`, ...passed].join(", ")}) in ${after}`,
  };
}

/** Whether the text uses `old`, directly or through another define. */
function isPast({ world }: GenContext, self: Kind | undefined, body: string): boolean {
  if (/\bold\(/.test(body)) return true;
  return [...world.defines, ...(self?.defines ?? [])].some(
    ({ name, past }) => past && new RegExp(`\\b${name}\\b`).test(body),
  );
}

export function declareProcedure(gen: GenContext, self: Kind | undefined): Lines {
  const { dice, world } = gen;
  const name = world.fresh("proc");
  const parameters = someParameters(gen, passable(gen));
  const scope = withKnown(codeOf(world, self), ...parameters);
  const head = `procedure ${name}(${declared(parameters)})`;
  const lines = braced(head, block(gen, scope, dice.between(1, 3), 2));
  world.procedures.push({ name, owner: self, parameters: parameters.map(({ shape }) => shape) });
  return lines;
}

export function declareAction(gen: GenContext, self: Kind | undefined, profile: Profile): Lines {
  const { dice, world } = gen;
  const name = world.fresh("act");
  const binders = Array.from({ length: dice.chance(45) ? dice.between(1, 2) : 0 }, () => world.fresh("x"));
  let scope = codeOf(world, self);
  const parameters = binders.map((binder) => {
    const from = domain(gen, scope, 1, 3, "any");
    scope = withKnown(scope, { text: binder, shape: from.item });
    return `${binder} in ${from.text}`;
  });
  const urgent = profile.timers && dice.chance(15) ? "urgent " : "";
  const guard = guardOf(gen, scope);
  const bound = dice.chance(8) ? ` bound ${likely(gen, scope)}` : "";
  const head = `${urgent}action ${name}${parameters.length > 0 ? `(${parameters.join(", ")})` : ""}${guard}${bound}`;
  const lines = braced(head, block(gen, scope, dice.between(1, 4), 2));
  world.actions.push({ owner: self, name });
  return lines;
}

/** A condition that is usually true. */
export const likely = (gen: GenContext, scope: Scope): string =>
  `(${condition(gen, scope, 1)} or ${condition(gen, scope, 1)})`;

export function guardOf(gen: GenContext, scope: Scope): string {
  const { dice } = gen;
  if (dice.chance(40)) return "";
  if (dice.chance(50)) return ` when ${likely(gen, scope)}`;
  if (dice.chance(40)) return ` when ${condition(gen, scope, 1)} and ${likely(gen, scope)}`;
  return ` when ${condition(gen, scope, 2)}`;
}

/** The handlers of one message in one process type. */
export function declareHandlers(gen: GenContext, self: Kind, message: Message): Lines {
  const { dice, world } = gen;
  const sender = world.fresh("x");
  const fields: Known[] = message.fields.map(({ name, shape }) => ({ text: `msg.${name}`, shape }));
  const named = dice.chance(70);
  const from: Known[] = named ? [{ text: sender, shape: together(message.from) }] : [];
  const scope: Scope = { ...withKnown(codeOf(world, self), ...fields, ...from), sender: message.from };
  const head = `on ${message.name}${named ? ` from ${sender}` : ""}`;
  const body = () => block(gen, scope, dice.between(0, 3), 2);
  if (dice.chance(55)) return braced(head, body());
  const guard = condition(gen, scope, 1);
  if (dice.chance(50)) return braced(`${head} when ${guard}`, body());
  return [...braced(`${head} when ${guard}`, body()), ...braced(`${head} when not ${guard}`, body())];
}

/** The round handlers of a process: a single one for all rounds, or one per round. */
export function declareRounds(gen: GenContext, self: Kind): Lines {
  const { dice, world } = gen;
  const last = world.rounds ?? 0;
  const handler = (index: string) => {
    const inboxes = world.messages.filter(
      ({ to, network }) => network.discipline === "synchronous" && to.includes(self),
    );
    const scope: Scope = { ...codeOf(world, self), inboxes, once: new Set(), returns: false };
    const guard = dice.chance(30) ? ` when ${condition(gen, { ...scope, inboxes: [] }, 1)}` : "";
    return braced(`on round${index}${guard}`, block(gen, scope, dice.between(1, 4), 2));
  };
  const handlers = dice.chance(50)
    ? [handler("")]
    : Array.from({ length: last + 1 }, (_, at) => (dice.chance(75) ? handler(` ${at}`) : []));
  world.roundChoices *= Math.max(...handlers.map((lines) => choicesIn(gen, lines))) ** self.members.names.length;
  return handlers.flat();
}

/** Estimates the choices of one process in a round handler: three for each `pick`, and any forged message it reads. */
function choicesIn({ world }: GenContext, handler: Lines): number {
  const picks = handler.filter((line) => line.trimStart().startsWith("pick ")).length;
  const forged = world.faults.has("byzantine")
    ? world.messages.filter(({ name }) => handler.some((line) => line.includes(`inbox(${name})`)))
    : [];
  return forged.reduce((all, message) => all * (countContents(message) + 1), 3 ** picks);
}

export function declareTask(gen: GenContext, self: Kind): Lines {
  const { dice, world } = gen;
  const steps = Array.from({ length: dice.between(2, 3) }, () => world.fresh("step"));
  self.steps.push(...steps);
  const scope: Scope = { ...codeOf(world, self), steps, returns: false };
  const bodies = steps.flatMap((step, at) => {
    const guard = dice.chance(40) ? ` when ${likely(gen, scope)}` : "";
    const lines = [...block(gen, scope, dice.between(1, 2), 1)];
    if (at === steps.length - 1 && dice.chance(60)) lines.push(`goto ${steps[0]}`);
    const bound = dice.chance(8) ? ` bound ${likely(gen, scope)}` : "";
    return braced(`step ${step}${guard}${bound}`, lines);
  });
  return braced(`task ${world.fresh("task")}`, bodies);
}
