/**
 * Reference semantics of synchronous rounds: all active processes run in one step, on the messages of the previous
 * round.
 */

import { type Act, endingsOf, isActive } from "./actions.ts";
import { separated } from "./environment-predicates.ts";
import { truth } from "./expressions.ts";
import { recordOrderDependence } from "./loops.ts";
import { contentsOf, emptied } from "./networks.ts";
import { sending } from "./sending.ts";
import { combined, type Env, type Expr, envIn, having, inOrder, type Run, type State, type Value } from "./state.ts";
import { block, braced, doing, type Statement, textOf } from "./statements.ts";
import { bool, int, range, type Type } from "./types.ts";
import {
  type GenContext,
  type Kind,
  type Known,
  type Message,
  piece,
  type Scope,
  type Switch,
  scopeOf,
  type World,
  withKnown,
} from "./world.ts";

export interface RoundHandler extends Switch {
  readonly owner: Kind;
  readonly lines: () => readonly string[];
  /** The round in which the handler runs, or undefined for every round. */
  readonly index: number | undefined;
  readonly guard: Expr | undefined;
  readonly code: readonly Statement[];
}

const inboxType = (message: Message): Type => ({
  kind: "map",
  sort: message.from[0]!.sort,
  item: { kind: "option", item: { kind: "record", fields: message.fields } },
});

export function roundHandlers(gen: GenContext, owner: Kind): readonly RoundHandler[] {
  const { dice, world } = gen;
  const read = world.messages.filter(
    ({ to, from, network }) =>
      to.includes(owner) && from.length === 1 && world.networks[network]!.discipline === "synchronous",
  );
  const inboxes = read.map(
    (message): Known => ({
      text: `inbox(${message.name})`,
      type: inboxType(message),
      of: ({ names }) => names[`!inbox ${message.name}`]!,
    }),
  );
  const heard = inboxes.flatMap(({ text, of }, at): Known[] => {
    const [name, { sort }] = [gen.fresh("x"), read[at]!.from[0]!];
    const count = (env: Env) => Object.values(of(env) as object).filter((one) => one !== null).length;
    const counted = `count(${name} in ${sort.name} where ${text}[${name}] != None)`;
    return [
      { text: counted, type: int(0, sort.members.length), of: count },
      { text: `(${counted} > 0)`, type: bool, of: (env) => count(env) > 0 },
    ];
  });
  const scope: Scope = {
    ...withKnown(scopeOf(gen, "code", owner), ...inboxes, ...heard, ...heard),
    inboxes: read,
    returns: true,
  };
  const numbered = range(0, world.rounds ?? 0);
  const each = dice.one([[undefined], numbered, [undefined, ...numbered]]);
  return dice.some(each, 85).map((index) => {
    const guard = dice.chance(25) ? truth(gen, scopeOf(gen, "code", owner), 1) : undefined;
    const sent = dice.chance(50) && sending(gen, scope);
    const code = [...(sent ? [piece<Statement>(gen, sent)] : []), ...block(gen, scope, dice.between(1, 2), 1)];
    return piece<RoundHandler>(gen, {
      owner,
      index,
      guard,
      code,
      lines: () =>
        braced(`on round${index === undefined ? "" : ` ${index}`}${guard ? ` when ${guard.text}` : ""}`, textOf(code)),
    });
  });
}

export function roundAct(gen: GenContext, handlers: readonly RoundHandler[]): Act {
  const { world } = gen;
  return {
    on: true,
    name: "round",
    short: "round",
    owner: undefined,
    isUrgent: false,
    parameters: [],
    lines: () => [],
    steps: (state, notes) => {
      if (state.at["!over"]) return [];
      const round = state.at.round as number;
      const synchronous = world.networks.findIndex(({ discipline }) => discipline === "synchronous");
      const rowsIn = (around: World) =>
        world.kinds
          .flatMap(({ sort }) => sort.members)
          .filter((member) => isActive(state, member))
          .flatMap((member): Run[] => {
            const own = handlers.filter(
              ({ on, owner, index }) => on && owner.sort.members.includes(member) && (index ?? round) === round,
            );
            return own.length === 0 ? [] : [partOf(around, state, member, own)];
          });
      const rows = rowsIn(world);
      const start = { ...envIn(emptied(state, synchronous), notes, undefined, state) };
      const isPlain = !handlers.some(({ lines }) => /\bfor\b/.test(lines().join()));
      recordOrderDependence(rows, start, isPlain);
      const next: Run = (env) => [
        {
          ...env,
          state: round === world.rounds ? having(env.state, "!over", true) : having(env.state, "round", round + 1),
        },
      ];
      // A round that is blocked if the Byzantine processes stay silent depends on a forged message.
      const faults = world.faults.filter(({ kind }) => kind !== "byzantine");
      const forged = faults.length < world.faults.length && inOrder(rowsIn({ ...world, faults }))(start).length === 0;
      return endingsOf(inOrder([...rows, next]), start, { name: "round", kind: "round", values: {}, forged });
    },
  };
}

/** One process's part of a round: it runs every handler whose guard holds in the state before the round. */
function partOf(world: World, before: State, member: string, handlers: readonly RoundHandler[]): Run {
  const text = handlers.flatMap(({ lines }) => lines()).join("\n");
  const read = world.messages.filter(({ name }) => text.includes(`inbox(${name})`));
  return (env) => {
    const past: Env = { ...envIn(before, env.notes, member) };
    const doings = handlers
      .filter(({ guard }) => !guard || Boolean(guard.of(past)))
      .map(
        ({ code }): Run =>
          (at) =>
            doing(code)(at).map((outcome) => (outcome.flow === "return" ? { ...outcome, flow: "next" } : outcome)),
      );
    return combined(read.map((message) => inboxesOf(world, message, before, member))).flatMap((inboxes) => {
      const names = Object.fromEntries(read.map(({ name }, at) => [`!inbox ${name}`, inboxes[at]!]));
      return inOrder(doings)({ ...env, self: member, names }).map((outcome) => ({
        ...outcome,
        self: undefined,
        names: {},
      }));
    });
  };
}

/**
 * The possible inboxes of a receiver. A Byzantine sender can send anything, or nothing, to each receiver independently.
 */
function inboxesOf(world: World, message: Message, { at, networks }: State, to: string): readonly Value[] {
  const forges = world.faults.some(({ kind, messages }) => kind === "byzantine" && messages.includes(message));
  const byzantine = forges ? ((at["!byzantine"] ?? []) as readonly string[]) : [];
  const senders = message.from.flatMap(({ sort }) => sort.members);
  const found = (from: string): Value =>
    networks[message.network]!.find((one) => one.message === message.name && one.from === from && one.to === to)
      ?.fields ?? null;
  const partition = world.faults.find(({ kind }) => kind === "partition");
  const isApart = (from: string) => partition && separated(partition.of, at["!side"]!, from, to);
  return combined(
    senders.map((from) => (byzantine.includes(from) ? [null, ...contentsOf(message)] : [found(from)])),
  ).map((row) => Object.fromEntries(senders.map((from, position) => [from, isApart(from) ? null : row[position]!])));
}
