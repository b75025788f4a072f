/** Generates actions, message handlers and task steps, each with its text and its successor function. */

import { afterForging, canForge, isAttacked } from "./attacker.ts";
import { aboutSender, couldHappen, separated } from "./environment-predicates.ts";
import { domain, truth } from "./expressions.ts";
import { contentsOf, heads, isHandshake, received } from "./networks.ts";
import {
  combined,
  type Env,
  type Envelope,
  type Expr,
  envIn,
  includes,
  type Notes,
  named,
  type Run,
  type State,
  storing,
  type Value,
} from "./state.ts";
import { block, braced, doing, type Statement, textOf } from "./statements.ts";
import { valuesOf } from "./types.ts";
import {
  allMembers,
  type GenContext,
  type Kind,
  type Known,
  local,
  type Message,
  memberOf,
  piece,
  type Scope,
  type Switch,
  scopeOf,
  type World,
  withKnown,
} from "./world.ts";

export type StepKind =
  | "action"
  | "step"
  | "handler"
  | "round"
  | "tick"
  | "drift"
  | "crash"
  | "restart"
  | "loss"
  | "duplication"
  | "disconnect"
  | "partition"
  | "heal"
  | "pause"
  | "resume";

/** Describes a step, apart from its target state. */
export interface Label {
  /** For example `Node.act1`, `act2`, `Node.on M3` or `tick`. */
  readonly name: string;
  readonly kind: StepKind;
  readonly self?: string;
  readonly values: { readonly [name: string]: Value };
  readonly envelope?: Envelope;
  readonly forged?: boolean;
}

/** The outcome of one branch: a successor state, a cut by a bound, or an error. */
export type Step =
  | { readonly label: Label; readonly kind: "to"; readonly to: State }
  | { readonly label: Label; readonly kind: "cut" | "failed" };

export interface Act extends Switch {
  readonly name: string;
  readonly short: string;
  readonly owner: Kind | undefined;
  readonly isUrgent: boolean;
  /** Each parameter with all values of its type. */
  readonly parameters: readonly { readonly name: string; readonly values: readonly Value[] }[];
  readonly lines: () => readonly string[];
  readonly steps: (state: State, notes: Notes) => readonly Step[];
  /** For a handshake handler: completes a step that began in `before`. */
  readonly takes?: (state: State, notes: Notes, before: State) => readonly Step[];
}

/** Whether the step runs model code, as opposed to being an environment step. */
export const isOfCode = ({ kind }: Label): boolean => kind === "action" || kind === "step" || kind === "handler";

export const isActive = ({ at }: State, member: string): boolean =>
  at[`${member}!up`] !== false && at[`${member}!paused`] !== true && !includes(at["!byzantine"] ?? [], member);

export const endingsOf = (run: Run, env: Env, label: Label): readonly Step[] =>
  run(env).map(({ flow, state }): Step => {
    if (flow === "cut" || flow === "failed") return { label, kind: flow };
    return { label, kind: "to", to: state };
  });

interface Guarded extends Switch, Expr {}

/** Generates the conjuncts of a guard. The shrinker can remove each one. */
function guards(gen: GenContext, scope: Scope): readonly Guarded[] {
  const { dice } = gen;
  return Array.from({ length: dice.one([0, 1, 1, 1, 2]) }, () => {
    const one = (dice.chance(5) && couldHappen(gen, scope)) || truth(gen, scope, 1);
    const other = truth(gen, scope, 1);
    const isWide = dice.chance(35);
    return piece<Guarded>(gen, {
      text: isWide ? `(${one.text} or ${other.text})` : one.text,
      of: (env: Env) => Boolean(one.of(env)) || (isWide && Boolean(other.of(env))),
    });
  });
}

const guardText = (parts: readonly Guarded[], word = "when"): string => {
  const texts = parts.filter(({ on }) => on).map(({ text }) => text);
  return texts.length === 0 ? "" : ` ${word} ${texts.join(" and ")}`;
};
const allow = (parts: readonly Guarded[], env: Env): boolean => parts.every(({ on, of }) => !on || Boolean(of(env)));
const isWithin = (bound: readonly Guarded[], env: Env): boolean => env.notes.ignoresBounds || allow(bound, env);

/** A last statement for half of the bodies that have a bound, so that many would block behind it. */
function lastRequirement(gen: GenContext, scope: Scope, bound: readonly Guarded[]): readonly Statement[] {
  if (bound.length === 0 || gen.dice.chance(50)) return [];
  const { text, of } = truth(gen, scope, 1);
  return [piece<Statement>(gen, { lines: () => [`require ${text}`], run: (env) => (of(env) ? [env] : []) })];
}

const membersOf = (owner: Kind | undefined): readonly (string | undefined)[] => owner?.sort.members ?? [undefined];

/**
 * Generates an action. If `body` is given, the action is rarely guarded, so that the body runs. `first` is the first
 * conjunct of the guard.
 */
export function action(
  gen: GenContext,
  owner: Kind | undefined,
  isUrgent: boolean,
  body?: (scope: Scope) => readonly Statement[],
  first?: Expr,
): Act {
  const { dice, world } = gen;
  const borrowed = dice.one(["tick", "heal", "restart", "resume", "round"]);
  const isBorrowed = !gen.isLarge && dice.chance(2) && !world.actions.some(({ short: other }) => other === borrowed);
  if (isBorrowed) world.isAmbiguous = true;
  const short = isBorrowed ? borrowed : gen.fresh("act", owner?.sort.name);
  const name = owner ? `${owner.sort.name}.${short}` : short;
  const parameters = Array.from({ length: dice.one(body ? [0, 0, 1] : [0, 0, 0, 0, 1, 1, 1, 2]) }, () =>
    gen.fresh("p", name),
  );
  let scope: Scope = { ...scopeOf(gen, "code", owner), returns: true, offers: true };
  const domains = parameters.map((parameter) => {
    const from = domain(gen, scope, 1);
    scope = withKnown(scope, local(parameter, from.item));
    return from;
  });
  const guard = [
    ...(first ? [piece<Guarded>(gen, first)] : []),
    ...(body && dice.chance(80) ? [] : guards(gen, scope)),
  ];
  const bound = !body && dice.chance(10) ? guards(gen, scope) : [];
  const code = body?.(scope) ?? [...block(gen, scope, dice.between(1, 3), 2), ...lastRequirement(gen, scope, bound)];
  const head = parameters.map((parameter, at) => `${parameter} in ${domains[at]!.text}`).join(", ");
  world.actions.push({ name, short, owner });
  const bind = (env: Env): readonly Env[] =>
    parameters.reduce<readonly Env[]>(
      (places, parameter, at) =>
        places.flatMap((one) => (domains[at]!.of(one) as readonly Value[]).map((item) => named(one, parameter, item))),
      [env],
    );
  /** The conjuncts before the first that mentions a parameter. They are evaluated even if a domain is empty. */
  const leading = (): readonly Guarded[] => {
    const end = guard.findIndex(({ on, text }) => on && text.split(/\W+/).some((word) => parameters.includes(word)));
    return end < 0 ? guard : guard.slice(0, end);
  };
  return piece<Act>(gen, {
    name,
    short,
    owner,
    isUrgent,
    parameters: parameters.map((parameter, at) => ({ name: parameter, values: valuesOf(domains[at]!.item) })),
    lines: () =>
      braced(
        `${isUrgent ? "urgent " : ""}action ${short}${head ? `(${head})` : ""}${guardText(guard)}${guardText(bound, "bound")}`,
        textOf(code),
      ),
    steps: (state, notes) =>
      membersOf(owner)
        .filter((self) => self === undefined || isActive(state, self))
        .map((self) => envIn(state, notes, self))
        .filter((env) => parameters.length === 0 || allow(leading(), env))
        .flatMap(bind)
        .filter((env) => allow(guard, env))
        .flatMap((env): readonly Step[] => {
          const label: Label = { name, kind: "action", self: env.self, values: env.names };
          return isWithin(bound, env) ? endingsOf(doing(code), env, label) : [{ label, kind: "cut" }];
        }),
  });
}

/** Generates one handler for a message, or two whose conditions are equal or opposite. */
export function handlers(gen: GenContext, message: Message, owner: Kind): readonly Act[] {
  const { dice, world } = gen;
  const isStep = !isHandshake(world, message);
  const sender = dice.chance(80) ? gen.fresh("p", `${owner.sort.name} ${message.name}`) : undefined;
  const fields = Object.entries(message.fields).map(
    ([name, type]): Known => ({
      text: `msg.${name}`,
      type,
      of: ({ names }) => (names["!msg"] as { readonly [name: string]: Value })[name]!,
    }),
  );
  const from = !sender
    ? []
    : message.from.length > 1
      ? aboutSender(sender, message)
      : [local(sender, memberOf(message.from[0]!))];
  const scope: Scope = {
    ...withKnown(scopeOf(gen, "code", owner), ...fields, ...from),
    sender: message.from,
    offers: isStep,
    returns: true,
  };
  const condition = dice.chance(gen.isAboutNetworks ? 80 : 45) ? truth(gen, scope, 1) : undefined;
  const polarities = condition && dice.chance(60) ? [true, dice.chance(25)] : [true];
  const name = `${owner.sort.name}.on ${message.name}`;
  const acts = polarities.map((wanted) => {
    const first = block(gen, scope, dice.between(0, 3), 1);
    const bound = dice.chance(15) ? [piece<Guarded>(gen, truth(gen, scope, 1))] : [];
    const code = [...first, ...lastRequirement(gen, scope, bound)];
    const test = condition && (wanted ? condition.text : `not ${condition.text}`);
    const steps = (state: State, notes: Notes, before?: State) =>
      deliveries(world, message, owner, state)
        .filter(({ forged }) => !(before && forged))
        .flatMap(({ envelope, forged }) => {
          const names = {
            "!msg": envelope.fields,
            "!sender": envelope.from,
            ...(sender ? { [sender]: envelope.from } : {}),
          };
          const env: Env = { ...envIn(state, notes, envelope.to, before), names };
          if (condition && Boolean(condition.of(env)) !== wanted) return [];
          const label: Label = { name, kind: "handler", self: envelope.to, values: {}, envelope, forged };
          if (!isWithin(bound, env)) return [{ label, kind: "cut" } as const];
          const left = forged ? state : received(world, state, message.network, envelope);
          const after = afterForging(world, left, message, envelope.fields);
          return endingsOf(doing(code), { ...env, state: after }, label);
        });
    return piece<Act>(gen, {
      name,
      short: `on ${message.name}`,
      owner,
      isUrgent: false,
      parameters: [],
      lines: () =>
        braced(
          `on ${message.name}${sender ? ` from ${sender}` : ""}${test ? ` when ${test}` : ""}${guardText(bound, "bound")}`,
          textOf(code),
        ),
      steps,
      takes: isStep ? undefined : steps,
    });
  });
  if (isStep) world.actions.push({ name, short: `on ${message.name}`, owner });
  return acts;
}

/** The messages that can be delivered in a state: those in flight, and any that can be forged. */
function deliveries(
  world: World,
  message: Message,
  owner: Kind,
  state: State,
): readonly { envelope: Envelope; forged: boolean }[] {
  const { at, networks } = state;
  const partition = world.faults.find(({ kind }) => kind === "partition");
  const isThrough = ({ from, to }: Envelope) =>
    owner.sort.members.includes(to) &&
    isActive(state, to) &&
    !(partition && message !== world.notice && separated(partition.of, at["!side"]!, from, to));
  const sent = heads(world.networks[message.network]!, networks[message.network]!).filter(
    ({ message: name }) => name === message.name,
  );
  const forges = world.faults.some(({ kind, messages }) => kind === "byzantine" && messages.includes(message));
  const byzantine = forges ? ((at["!byzantine"] ?? []) as readonly string[]) : [];
  const isOpen = isAttacked(world, message);
  const forgers = allMembers(message.from).filter((member) => isOpen || byzantine.includes(member));
  const contents = contentsOf(message).filter((content) => !isOpen || canForge(world, state, message, content));
  const forged = combined<string | Envelope["fields"]>([forgers, allMembers(message.to), contents]).map(
    ([from, to, fields]): Envelope => ({
      message: message.name,
      from: from as string,
      to: to as string,
      fields: fields as Envelope["fields"],
    }),
  );
  return [
    ...sent.filter(isThrough).map((envelope) => ({ envelope, forged: false })),
    ...forged.filter(isThrough).map((envelope) => ({ envelope, forged: true })),
  ];
}

/** Generates the code for the steps of a previously declared task. */
export function task(
  gen: GenContext,
  owner: Kind,
  { name, steps, shared }: Kind["tasks"][number],
): { readonly lines: () => readonly string[]; readonly acts: readonly Act[] } {
  const { dice } = gen;
  const scope: Scope = {
    ...scopeOf(gen, "code", owner),
    offers: true,
    steps: { task: name, names: [...steps, "done"] },
  };
  const acts = steps.map((step, position): Act => {
    const guard = guards(gen, scope);
    const code = block(gen, scope, dice.between(1, 2), 1);
    const back = position === steps.length - 1 && dice.chance(50) ? steps[0]! : undefined;
    const next = back ?? steps[position + 1] ?? "done";
    const full = `${owner.sort.name}.${step}`;
    gen.world.actions.push({ name: full, short: step, owner });
    const move: Run = (env) => (env.flow === "next" ? [storing(env, `${env.self}!${name}`, next)] : [env]);
    return piece<Act>(gen, {
      name: full,
      short: step,
      owner,
      isUrgent: false,
      parameters: [],
      lines: () => braced(`step ${step}${guardText(guard)}`, [...textOf(code), ...(back ? [`goto ${back}`] : [])]),
      steps: (state, notes) =>
        owner.sort.members
          .filter((self) => isActive(state, self) && state.at[`${self}!${name}`] === step)
          .map((self) => envIn(state, notes, self))
          .filter((env) => allow(guard, env))
          .flatMap((env) =>
            endingsOf((at) => doing(code)(at).flatMap(move), env, {
              name: full,
              kind: "step",
              self: env.self,
              values: {},
            }),
          ),
    });
  });
  return {
    lines: () =>
      braced(
        `${shared ? "shared " : ""}task ${name}`,
        acts.flatMap(({ on, lines }) => (on ? lines() : [])),
      ),
    acts,
  };
}
