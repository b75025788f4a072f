/** The declarations of a twin: sorts, types, processes with fields, timers and tasks, messages, networks and faults. */
import { bool, int, type Sort, type Type, valuesOf, write } from "./types.ts";
import { type Fault, type FaultKind, type Field, type Hand, memberOf, type Network } from "./world.ts";

/** What kind of model it becomes; drawn first, so that the mix over many of them is known. */
export interface Profile {
  readonly messages: boolean;
  readonly rounds: boolean;
  readonly faults: boolean;
  readonly timers: boolean;
  readonly tasks: boolean;
  /** Hardly any data, so that there is room for the states of networks, timers and faults. */
  readonly lean: boolean;
}

export function profile({ dice }: Hand): Profile {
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

export function declareSorts(hand: Hand, { timers, tasks, lean }: Profile): void {
  const { dice, world, fresh } = hand;
  for (let at = dice.between(1, 2) - 1; at >= 0; at--) {
    const alias = aliases[at]!;
    const single = at > 0 && dice.chance(40);
    const size = at === 0 ? dice.one(lean ? [1, 2, 2, 3] : [1, 2, 2, 3, 3, 3, 4]) : dice.one([1, 2, 2]);
    const first = dice.one([0, 1, 1]);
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
            name: fresh("t"),
            most: dice.between(1, 2),
            storage: dice.one(["durable", "volatile"] as const),
          }))
        : [],
      tasks:
        tasks && dice.chance(75)
          ? [
              {
                name: fresh("task"),
                shared: dice.chance(50),
                steps: Array.from({ length: dice.between(1, 3) }, () => fresh("step")),
              },
            ]
          : [],
    });
  }
  if (dice.chance(25)) {
    const name = fresh("Token");
    const ordered = dice.chance(30);
    const members = [1, 2, 3].slice(0, dice.between(2, 3)).map((number) => `${name.toLowerCase()}x${number}`);
    world.sorts.push({ name, members, ordered, single: false, process: false, first: 1 });
  }
  if (dice.chance(35)) world.types.push(variant(hand));
}

/** Some cases carry something, and the widest one stands anywhere. */
function variant({ dice, world, fresh }: Hand): Type {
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

/** A type with few values: a state has many of them. */
export function someType({ dice, world }: Hand, most: number): Type {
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

/** A parameter whose value, and a budget that, the configuration changes. */
export function declareParameters({ dice, world, fresh }: Hand): void {
  if (!dice.chance(20)) return;
  const value = dice.between(0, 2);
  const name = fresh("Most");
  world.constants.push({ text: name, type: int(value, value), of: () => value });
}

/** Everything that a configuration says; the declarations say something else. */
export function settingsText({ world }: Hand): readonly string[] {
  const values = world.constants.map(({ text, type }) => `${text} = ${(type as { readonly low: number }).low}`);
  const totals = world.faults.flatMap(({ kind, total, isSet }) =>
    isSet && total !== undefined ? [`${kind}.total = ${total}`] : [],
  );
  return values.length + totals.length === 0
    ? []
    : [`check default { ${[...values, ...totals].join(", ")} } expect holds`];
}

export function declareFields(hand: Hand, { lean }: Profile): void {
  const { dice, world, fresh } = hand;
  const field = (storage: Field["storage"], most: number): Field => ({
    name: fresh(storage === "ghost" ? "g" : "f"),
    type: someType(hand, most),
    storage,
  });
  if (lean) {
    dice.one(world.kinds).fields.push(field(dice.one(["durable", "volatile", "shared"]), 3));
    return;
  }
  for (let left = dice.between(1, 2); left > 0; left--)
    world.state.push(field(dice.chance(88) ? "state" : "ghost", 16));
  // Somebody is remembered, and there is a number to count up to them.
  if (dice.chance(35))
    world.state.push(
      { name: fresh("f"), type: { kind: "option", item: memberOf(dice.one(world.kinds)) }, storage: "state" },
      { name: fresh("f"), type: int(0, dice.between(2, 3)), storage: "state" },
    );
  for (const kind of world.kinds) {
    const size = kind.sort.members.length;
    const storages = ["durable", "volatile", "shared", "shared"] as const;
    for (let left = size > 2 ? 1 : dice.between(1, 2); left > 0; left--)
      kind.fields.push(field(dice.one(storages), size > 2 ? 3 : 8));
  }
}

const networkOf = ({ dice }: Hand, rounds: boolean): Network => {
  if (rounds) return { discipline: "synchronous", capacity: undefined, each: false, overflow: "error" };
  const discipline = dice.one(["unordered", "unordered", "fifo", "fifo", "set"] as const);
  const unlimited = discipline === "set" && dice.chance(50);
  return {
    discipline,
    capacity: unlimited ? undefined : dice.one([1, 2, 2]),
    each: !unlimited && dice.chance(discipline === "fifo" ? 55 : 30),
    overflow: dice.one(["drop", "drop", "block", "bound", ...(dice.chance(10) ? (["error"] as const) : [])] as const),
  };
};

export function declareMessages(hand: Hand, { messages, rounds }: Profile): void {
  const { dice, world, fresh } = hand;
  if (!messages) return;
  if (rounds) world.rounds = dice.between(1, 2);
  const count = dice.chance(20) ? 2 : 1;
  for (let network = 0; network < count; network++) {
    world.networks.push(networkOf(hand, rounds && network === 0));
    for (let left = network === 0 ? dice.between(1, 2) : 1; left > 0; left--) {
      const needsField = rounds && network === 0;
      const type = dice.chance(30) ? memberOf(dice.one(world.kinds)) : someType(hand, 3);
      const fields = needsField || dice.chance(55) ? { [fresh("m")]: type } : {};
      const from = dice.chance(75) ? [dice.one(world.kinds)] : [...world.kinds];
      world.messages.push({ name: fresh("M"), fields, from, to: dice.one(world.kinds), network });
    }
  }
}

export function networkText({ world }: Hand, number: number): string {
  const { discipline, capacity, each, overflow } = world.networks[number]!;
  const carried = world.messages.filter(({ network }) => network === number).map(({ name }) => name);
  const carries = world.networks.length > 1 ? ` carries ${carried.join(", ")}` : "";
  if (discipline === "synchronous") return `network synchronous rounds ${world.rounds}${carries}`;
  const rest = overflow === "error" ? "" : ` overflow ${overflow}`;
  const limit = capacity === undefined ? "" : ` capacity ${capacity}${each ? " each" : ""}${rest}`;
  return `network ${discipline}${limit}${carries}`;
}

export function declareFaults(hand: Hand, { faults }: Profile): void {
  const { dice, world } = hand;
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
    ...(world.messages.length > 0 ? (["byzantine", "byzantine", "byzantine"] as const) : []),
    ...(timed ? (["drift", "drift", "drift", "drift"] as const) : []),
  ];
  for (const kind of new Set(Array.from({ length: dice.one([1, 1, 2]) }, () => dice.one(possible)))) {
    const onMessages = kind === "loss" || kind === "duplication";
    const few = world.messages.length > 1 && dice.chance(30);
    // On a set, what was sent stays sent: nothing can be lost there, and the checker says so.
    const lasting = world.messages.filter(({ network }) => world.networks[network]!.discipline !== "set");
    if (onMessages && lasting.length < world.messages.length && !dice.chance(40)) continue;
    const some = world.kinds.length > 1 && dice.chance(45);
    world.faults.push({
      kind,
      of: some ? [dice.one(world.kinds)] : [...world.kinds],
      messages:
        few && (onMessages || kind === "byzantine")
          ? [dice.one(travelling.length > 0 ? travelling : world.messages)]
          : [...world.messages],
      atOnce:
        !onMessages && kind !== "partition" && kind !== "restart" && dice.chance(40) ? dice.between(1, 2) : undefined,
      total: kind === "byzantine" || (kind !== "duplication" && dice.chance(25)) ? undefined : dice.between(1, 2),
      restarts: kind !== "crash" || dice.chance(75),
      isSet: world.constants.length > 0 && dice.chance(60),
    });
  }
}

export function faultText({ world }: Hand, { kind, of, messages, atOnce, total, restarts, isSet }: Fault): string {
  const list = (items: readonly { readonly name: string }[]) =>
    items.length === 1 ? items[0]!.name : `{${items.map(({ name }) => name).join(", ")}}`;
  const onMessages = kind === "loss" || kind === "duplication";
  const settings = [
    ...(!onMessages && of.length < world.kinds.length ? [`of: ${list(of.map(({ sort }) => sort))}`] : []),
    ...(messages.length < world.messages.length
      ? [`${onMessages ? "of" : "forges"}: ${onMessages ? list(messages) : `{${messages[0]!.name}}`}`]
      : []),
    ...(atOnce === undefined ? [] : [`atOnce: ${atOnce}`]),
    ...(total === undefined ? [] : [`total: ${isSet ? total + 1 : total}`]),
    ...(restarts ? [] : ["restart: False"]),
  ];
  return `fault ${kind}${settings.length > 0 ? ` { ${settings.join(", ")} }` : ""}`;
}
