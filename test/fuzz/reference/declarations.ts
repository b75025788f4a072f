/**
 * Generates the declarations of a reference model: sorts, types, processes (with fields, timers and tasks), messages,
 * networks and faults.
 */

import { overflowClause } from "../overflow-clause.ts";
import type { Dice } from "../soundness/dice.ts";
import { declareNotice, isAnyConnected } from "./connections.ts";
import { bool, int, type Sort, type Type, valuesOf, write } from "./types.ts";
import {
  allMembers,
  type Fault,
  type FaultKind,
  type Field,
  type GenContext,
  type Kind,
  type Message,
  memberOf,
  type Network,
} from "./world.ts";

/** The features that a model will use. They are chosen first, so that their distribution is known. */
export interface Profile {
  readonly messages: boolean;
  readonly rounds: boolean;
  readonly faults: boolean;
  readonly timers: boolean;
  readonly tasks: boolean;
  /** The model has almost no data, which leaves more of the state limit for networks, timers and faults. */
  readonly lean: boolean;
}

export function profile({ dice, isLarge, isAboutNetworks }: GenContext): Profile {
  if (isAboutNetworks) return { messages: true, rounds: false, faults: true, timers: false, tasks: false, lean: true };
  if (isLarge) {
    const messages = dice.chance(70);
    const rounds = messages && dice.chance(25);
    return { messages, rounds, faults: dice.chance(80), timers: dice.chance(45), tasks: dice.chance(35), lean: false };
  }
  const lean = dice.chance(55);
  const messages = dice.chance(lean ? 80 : 45);
  return {
    messages,
    rounds: messages && dice.chance(lean ? 10 : 25),
    faults: dice.chance(lean ? 80 : 45),
    timers: dice.chance(lean ? (messages ? 10 : 85) : 28),
    tasks: dice.chance(lean ? 8 : 25),
    lean,
  };
}

const names = ["Node", "Server", "Client"];
const aliases = ["n", "s", "c"];

export function declareSorts(gen: GenContext, { timers, tasks, lean }: Profile): void {
  const { dice, world, fresh } = gen;
  const sizes = gen.isAboutNetworks ? [3, 3, 4] : lean ? [1, 2, 2, 3] : [1, 2, 2, 3, 3, 3, 4];
  for (let at = dice.one(gen.isLarge && !lean ? [0, 1, 1, 2] : [0, 1]); at >= 0; at--) {
    const alias = aliases[at]!;
    const single = at > 0 && dice.chance(40);
    const size = at === 0 ? dice.one(sizes) : dice.one([1, 2, 2]);
    const first = dice.one([0, 1, 1, 3]);
    const members = single ? [alias] : Array.from({ length: size }, (_none, number) => `${alias}${first + number}`);
    const ordered = !single && dice.chance(35);
    const sort: Sort = { name: names[at]!, members, ordered, single, process: true, first };
    const timed = timers && dice.chance(80);
    world.kinds.unshift({
      sort,
      alias,
      fields: [],
      timers: timed
        ? Array.from({ length: dice.one([1, 1, 2]) }, () => ({
            name: fresh("t", sort.name),
            most: dice.between(1, gen.isLarge ? 4 : 2),
            storage: dice.one(["durable", "volatile"] as const),
          }))
        : [],
      tasks:
        tasks && dice.chance(75)
          ? Array.from({ length: gen.isLarge ? dice.between(1, 2) : 1 }, () => ({
              name: fresh("task", sort.name),
              shared: dice.chance(50),
              steps: Array.from({ length: dice.between(1, 3) }, () => fresh("step", sort.name)),
            }))
          : [],
    });
  }
  if (dice.chance(25)) {
    const name = fresh("Token");
    const ordered = dice.chance(30);
    const members = [1, 2, 3].slice(0, dice.between(2, 3)).map((number) => `${name.toLowerCase()}x${number}`);
    world.sorts.push({ name, members, ordered, single: false, process: false, first: 1 });
  }
  if (dice.chance(35)) world.types.push(variant(gen));
}

/** A variant type in which some cases have fields. The widest case can be at any position. */
function variant({ dice, world, fresh }: GenContext): Type {
  const carried = (): Type =>
    dice.one<() => Type>([
      () => bool,
      () => int(dice.between(0, 1), dice.between(2, 3)),
      () => ({ kind: "member", sort: dice.one([...world.kinds.map(({ sort }) => sort), ...world.sorts]) }),
    ])();
  const isPlain = dice.chance(35);
  return {
    kind: "cases",
    name: fresh("Phase"),
    cases: Array.from({ length: 3 }, () => ({
      name: fresh("C"),
      fields: isPlain
        ? {}
        : Object.fromEntries(Array.from({ length: dice.one([0, 0, 1, 2]) }, () => [fresh("v"), carried()])),
    })),
  };
}

export const variantText = (type: Extract<Type, { kind: "cases" }>): string => {
  const cases = type.cases.map(({ name, fields }) => {
    const parts = Object.entries(fields).map(([field, of]) => `${field}: ${write(of)}`);
    return parts.length > 0 ? `${name}(${parts.join(", ")})` : name;
  });
  return `type ${type.name} = ${cases.join(" | ")}`;
};

export const sortText = ({ name, members, ordered, first }: Sort): string => {
  const prefix = members[0]!.slice(0, -1);
  return `type ${name} = ${ordered ? "" : "symmetric "}${prefix}[${first}..${first + members.length - 1}]${ordered ? " ordered" : ""}`;
};

/** A type with a limited number of values, to keep the state space small. */
export function someType({ dice, world }: GenContext, most: number): Type {
  const members = (): Type => ({
    kind: "member",
    sort: dice.one([...world.kinds.map(({ sort }) => sort), ...world.sorts]),
  });
  const candidates: readonly (readonly [number, () => Type | undefined])[] = [
    [4, () => bool],
    [7, () => int(0, dice.between(1, 3))],
    [2, () => dice.one([int(1, 2), int(-1, 1), int(2, 4)])],
    [4, () => ({ kind: "option", item: members() })],
    [3, () => ({ kind: "set", item: members() })],
    [1, () => ({ kind: "seq", item: members(), most: 2 })],
    [1, () => ({ kind: "bag", item: members(), most: 2 })],
    [2, () => ({ kind: "map", sort: dice.one(world.kinds).sort, item: dice.one([bool, int(0, 1)]) })],
    [1, () => ({ kind: dice.one(["seq", "bag"] as const), item: int(0, 1), most: 3 })],
    [1, () => ({ kind: dice.one(["set", "option"] as const), item: int(1, 3) })],
    [1, () => ({ kind: "record", fields: { a: int(0, 1), b: bool } })],
    [world.types.length > 0 ? 3 : 0, () => dice.one(world.types)],
  ];
  return dice.made<Type>(
    candidates.map(([weight, make]) => [
      weight,
      () => {
        const type = make();
        return type && valuesOf(type).length <= most ? type : undefined;
      },
    ]),
    () => bool,
  );
}

/** Sometimes declares a parameter whose value the configuration overrides. */
export function declareParameters({ dice, world, fresh }: GenContext): void {
  if (!dice.chance(20)) return;
  const value = dice.between(0, 2);
  const name = fresh("Most");
  world.constants.push({ text: name, type: int(value, value), of: () => value });
}

const budgetsOf = ({ atOnce, total }: Fault) =>
  Object.entries({ atOnce, total }).flatMap(([name, most]) => (most === undefined ? [] : [[name, most] as const]));

/** The configuration, which overrides the decoy values in the declarations. */
export function settingsText({ world }: GenContext): readonly string[] {
  const values = world.constants.map(({ text, type }) => `${text} = ${(type as { readonly low: number }).low}`);
  const totals = world.faults.flatMap((fault) =>
    fault.isSet ? budgetsOf(fault).map(([name, most]) => `${fault.kind}.${name} = ${most}`) : [],
  );
  return values.length + totals.length === 0
    ? []
    : [`check default { ${[...values, ...totals].join(", ")} } expect holds`];
}

export function declareFields(gen: GenContext, { lean }: Profile): void {
  const { dice, world, fresh } = gen;
  const field = (storage: Field["storage"], most: number, owner?: string): Field => ({
    name: fresh(storage === "ghost" ? "g" : "f", owner),
    type: someType(gen, most),
    storage,
  });
  if (gen.isAboutNetworks) {
    world.state.push({ name: fresh("f"), type: int(0, 2), storage: "state" });
    return;
  }
  if (lean) {
    dice.one(world.kinds).fields.push(field(dice.one(["durable", "volatile", "shared"]), 3));
    return;
  }
  for (let left = dice.between(1, 2); left > 0; left--)
    world.state.push(field(dice.chance(88) ? "state" : "ghost", 16));
  // An optional member and a counter, for loops that record the n-th member.
  if (dice.chance(35))
    world.state.push(
      { name: fresh("f"), type: { kind: "option", item: memberOf(dice.one(world.kinds)) }, storage: "state" },
      { name: fresh("f"), type: int(0, dice.between(2, 3)), storage: "state" },
    );
  for (const kind of world.kinds) {
    const size = kind.sort.members.length;
    const storages = ["durable", "volatile", "shared"] as const;
    const [count, most] = gen.isLarge ? [dice.between(2, 4), 16] : size > 2 ? [1, 3] : [dice.between(1, 2), 8];
    for (let left = count; left > 0; left--)
      kind.fields.push(field(dice.chance(10) ? "ghost" : dice.one(storages), most, kind.sort.name));
  }
}

/** The default capacity, which is omitted from the text. */
const usualCapacity = 8;

const handshakeNetwork = (dice: Dice): Network => ({
  discipline: dice.one(["unordered", "fifo"]),
  capacity: 0,
  each: false,
  overflow: "error",
});

const networkOf = ({ dice, isLarge }: GenContext, rounds: boolean): Network => {
  if (rounds) return { discipline: "synchronous", capacity: undefined, each: false, overflow: "error" };
  if (dice.chance(12)) return handshakeNetwork(dice);
  const discipline = dice.one(["unordered", "unordered", "fifo", "fifo", "set", "set"] as const);
  if (isLarge && discipline !== "set" && dice.chance(10))
    return { discipline, capacity: usualCapacity, each: false, overflow: "error" };
  const unlimited = discipline === "set" && dice.chance(50);
  return {
    discipline,
    capacity: unlimited ? undefined : dice.one(isLarge ? [1, 2, 2, 3, 4, 20] : [1, 2, 2]),
    each: !unlimited && dice.chance(discipline === "fifo" ? 55 : 30),
    overflow: dice.one([
      "drop",
      "drop",
      "block",
      "bound",
      ...(dice.chance(isLarge ? 100 : 10) ? (["error"] as const) : []),
    ] as const),
  };
};

/** A network that a few sends fill. */
function smallNetwork({ dice }: GenContext): Network {
  if (dice.chance(25)) return handshakeNetwork(dice);
  return {
    discipline: dice.one(["unordered", "fifo", "fifo", "set", "set"]),
    capacity: dice.between(2, 4),
    each: dice.chance(30),
    overflow: dice.one(["drop", "drop", "drop", "block", "bound", "error"]),
  };
}

/** At least one process type, in declaration order. */
function someKinds({ dice, world }: GenContext): readonly Kind[] {
  const one = dice.one(world.kinds);
  return world.kinds.filter((kind) => kind === one || dice.chance(30));
}

/** For messages without fields, `to` is omitted, and so is `from` if any process type can send. */
export function messageText({ world }: GenContext, { name, fields, from, to }: Message): string {
  const content = Object.entries(fields).map(([field, type]) => `${field}: ${write(type)}`);
  const list = (kinds: readonly Kind[]) =>
    kinds
      .map(({ sort }) => sort.name)
      .toReversed()
      .join(" | ");
  if (content.length > 0) return `message ${name} { ${content.join(", ")} } from ${list(from)} to ${list(to)}`;
  return `message ${name}${from.length < world.kinds.length ? ` from ${list(from)}` : ""}`;
}

export function declareMessages(gen: GenContext, { messages, rounds, lean }: Profile): void {
  const { dice, world, fresh } = gen;
  if (!messages) return;
  if (rounds) world.rounds = dice.between(1, 2);
  const count = !gen.isAboutNetworks && dice.chance(gen.isLarge ? 40 : 20) ? 2 : 1;
  for (let network = 0; network < count; network++) {
    world.networks.push(gen.isAboutNetworks ? smallNetwork(gen) : networkOf(gen, rounds && network === 0));
    for (let left = network === 0 ? dice.between(1, 2) : 1; left > 0; left--) {
      const needsField = rounds && network === 0;
      const name = fresh("M");
      const type = () => (dice.chance(30) ? memberOf(dice.one(world.kinds)) : someType(gen, 3));
      const length = needsField ? 1 : dice.between(0, gen.isLarge && !lean ? 2 : 1);
      const fields = Object.fromEntries(Array.from({ length }, () => [fresh("m", name), type()]));
      world.messages.push({ name, fields, from: someKinds(gen), to: someKinds(gen), network });
    }
  }
}

export function networkText({ world }: GenContext, number: number): string {
  const { discipline, capacity, each, overflow } = world.networks[number]!;
  const carried = world.messages.filter(({ network }) => network === number).map(({ name }) => name);
  const takesRest = world.networks.length === 1 || number === world.messages.length % 2;
  const carries = !takesRest ? ` carries ${carried.join(", ")}` : "";
  if (discipline === "synchronous") return `network synchronous rounds ${world.rounds}${carries}`;
  const rest = overflowClause(overflow);
  const limit =
    capacity === undefined || capacity === usualCapacity ? "" : ` capacity ${capacity}${each ? " each" : ""}${rest}`;
  return `network ${discipline}${limit}${carries}`;
}

export function declareFaults(gen: GenContext, { faults }: Profile): void {
  const { dice, world } = gen;
  const timed = world.kinds.some(({ timers }) => timers.length > 0);
  if (!faults && !(timed && dice.chance(35))) return;
  const travelling = world.messages.filter(({ network }) => world.networks[network]!.discipline !== "synchronous");
  const possible: readonly FaultKind[] = [
    "crash",
    "crash",
    "restart",
    "pause",
    ...(travelling.length > 0
      ? (["loss", "loss", "duplication", "duplication", "partition", "partition"] as const)
      : []),
    ...(isAnyConnected(world, world.kinds) ? (["disconnect", "disconnect", "disconnect"] as const) : []),
    ...(world.messages.length > 0 ? (["byzantine", "byzantine", "byzantine"] as const) : []),
    ...(world.rounds !== undefined ? (["byzantine", "byzantine", "byzantine"] as const) : []),
    ...(timed ? (["drift", "drift", "drift", "drift"] as const) : []),
  ];
  const chosen = gen.isAboutNetworks
    ? dice.some<FaultKind>(["loss", "duplication", dice.one(possible)], 50)
    : Array.from({ length: dice.one(gen.isLarge ? [1, 2, 3, 5] : [1, 1, 2]) }, () => dice.one(possible));
  for (const kind of new Set(chosen)) {
    const onMessages = kind === "loss" || kind === "duplication";
    const few = world.messages.length > 1 && dice.chance(30);
    // The checker rejects loss and duplication on a `set` network, so generate them there only occasionally.
    const lasting = world.messages.filter(({ network }) => world.networks[network]!.discipline !== "set");
    if (onMessages && lasting.length < world.messages.length && (gen.isLarge || !dice.chance(40))) continue;
    const of = dice.chance(55) ? someKinds(gen) : [...world.kinds];
    if (kind === "disconnect" && !isAnyConnected(world, of)) continue;
    if (kind === "disconnect") declareNotice(gen);
    const known = allMembers(of.filter(({ sort }) => sort.ordered || sort.single));
    world.faults.push({
      kind,
      of,
      who: kind === "byzantine" && known.length > 0 && dice.chance(40) ? dice.one(known) : undefined,
      messages:
        few && (onMessages || kind === "byzantine")
          ? [dice.one(travelling.length > 0 ? travelling : world.messages)]
          : [...world.messages],
      atOnce:
        !onMessages && !["partition", "restart", "disconnect"].includes(kind) && dice.chance(40)
          ? dice.between(1, 2)
          : undefined,
      total: kind === "byzantine" || dice.chance(25) ? undefined : dice.between(1, gen.isLarge ? 3 : 2),
      restarts: kind !== "crash" || dice.chance(75),
      isSet: dice.chance(25),
    });
  }
}

export function faultText({ world }: GenContext, fault: Fault): string {
  const { kind, of, messages, who, restarts, isSet } = fault;
  const list = (items: readonly { readonly name: string }[]) =>
    items.length === 1 ? items[0]!.name : `{${items.map(({ name }) => name).join(", ")}}`;
  const onMessages = kind === "loss" || kind === "duplication";
  const settings = [
    ...(!onMessages && of.length < world.kinds.length ? [`of: ${list(of.map(({ sort }) => sort))}`] : []),
    ...(messages.length < world.messages.length
      ? [`${onMessages ? "of" : "forges"}: ${onMessages ? list(messages) : `{${messages[0]!.name}}`}`]
      : []),
    ...budgetsOf(fault).map(([name, most]) => `${name}: ${isSet ? (most + 1) % 3 : most}`),
    ...(who ? [`who: {${who}}`] : []),
    ...(restarts ? [] : ["restart: False"]),
  ];
  return `fault ${kind}${settings.length > 0 ? ` { ${settings.join(", ")} }` : ""}`;
}
