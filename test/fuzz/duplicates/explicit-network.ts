/**
 * Generates small protocols, each as a model and as a program that has its network written out as a list of packets.
 * The program follows the manual's rules for duplicates, and uses nothing from `src`.
 */
import type { Dice } from "../soundness/dice.ts";

type Type = "Job" | "Note" | "Done";
const types: readonly Type[] = ["Job", "Note", "Done"];

/** What a process does in one phase. The hub broadcasts `Job` and `Note`, and a worker sends `Done` to the hub. */
interface Reaction {
  readonly next: number;
  readonly sends: readonly Type[];
}

interface Network {
  readonly carries: readonly Type[];
  readonly isQueue: boolean;
  readonly capacity: number;
  readonly each: boolean;
  readonly overflow: "error" | "block" | "drop" | "bound";
}

export interface Protocol {
  readonly workers: readonly string[];
  readonly networks: readonly Network[];
  /** By phase. The hub's `start` is an action, and the others are handlers. A missing reaction is a false guard. */
  readonly reactions: Readonly<Record<Type | "start", readonly (Reaction | undefined)[]>>;
  readonly duplicated: readonly Type[];
  readonly total: number | undefined;
  readonly losses: number;
  /** The invariant says that the hub and a worker are never in these phases. */
  readonly forbidden: readonly [hub: number, worker: number];
}

export function protocol(dice: Dice): Protocol {
  const phases = [0, 1, 2, 3];
  const orders = (): Type[] => dice.one<Type[]>([["Job"], ["Job"], ["Note"], ["Job", "Note"], ["Job", "Job"]]);
  const ofWorker = (): (Reaction | undefined)[] =>
    phases.map((phase) =>
      dice.chance(8)
        ? undefined
        : { next: Math.min(3, phase + dice.between(0, 1)), sends: dice.one<Type[]>([[], ["Done"]]) },
    );
  const network = (carries: readonly Type[]): Network => ({
    carries,
    isQueue: dice.chance(50),
    capacity: dice.one([1, 2, 2, 3]),
    each: dice.chance(30),
    overflow: dice.one(["error", "block", "drop", "bound"] as const),
  });
  return {
    workers: dice.one([["w1"], ["w1"], ["w1", "w2"]]),
    networks: dice.chance(70) ? [network(types)] : [network(["Job", "Note"]), network(["Done"])],
    reactions: {
      start: phases.map((phase) =>
        phase === 0 || (phase < 3 && dice.chance(40)) ? { next: phase + 1, sends: orders() } : undefined,
      ),
      // The hub sends only when its phase rises, so a run without duplicates ends.
      Done: phases.map((phase) =>
        phase < 3 && dice.chance(50)
          ? { next: phase + 1, sends: dice.chance(40) ? orders() : [] }
          : { next: phase, sends: [] },
      ),
      Job: ofWorker(),
      Note: ofWorker(),
    },
    duplicated: dice.one<readonly Type[]>([["Job"], ["Job"], ["Done"], ["Job", "Note"], types]),
    total: dice.chance(60) ? dice.one([1, 1, 2]) : undefined,
    losses: dice.one([0, 0, 1]),
    forbidden: [dice.between(1, 3), dice.between(2, 3)],
  };
}

export function modelOf({ workers, networks, reactions, duplicated, total, losses, forbidden }: Protocol): string {
  const code = (head: string, table: readonly (Reaction | undefined)[]): string => {
    const sent = (type: Type): string => (type === "Done" ? "send Done to hub" : `broadcast ${type}`);
    const arms = table.flatMap((one, phase) =>
      one ? `if phase = ${phase} { ${[...one.sends.map(sent), `phase := ${one.next}`].join("; ")} }` : [],
    );
    const allowed = table.flatMap((one, phase) => (one ? phase : []));
    return `${head} when phase in {${allowed.join(", ")}} { ${arms.join(" else ")} }`;
  };
  const declaration = ({ carries, isQueue, capacity, each, overflow }: Network): string =>
    `network ${isQueue ? "fifo" : "unordered"} capacity ${capacity}${each ? " each" : ""}${overflow === "error" ? "" : ` overflow ${overflow}`} carries ${carries.join(", ")}`;
  return `model Generated
message Job from Hub to Worker
message Note from Hub to Worker
message Done from Worker to Hub
${networks.map(declaration).join("\n")}
process Hub as hub {
  durable phase: 0..3 = 0
  ${code("action start", reactions.start)}
  ${code("on Done", reactions.Done)}
}
process Worker as w[1..${workers.length}] {
  durable phase: 0..3 = 0
  ${code("on Job", reactions.Job)}
  ${code("on Note", reactions.Note)}
}
fault duplication { of: {${duplicated.join(", ")}}${total === undefined ? "" : `, total: ${total}`} }
fault loss { total: ${losses} }
invariant Claim: forall p in Worker: not (hub.phase = ${forbidden[0]} and p.phase = ${forbidden[1]})
terminal when hub.phase >= 2
`;
}

interface Packet {
  readonly type: Type;
  readonly from: string;
  readonly to: string;
  readonly isCopy: boolean;
}

interface World {
  readonly phases: Readonly<Record<string, number>>;
  /** The packets of all networks, in the order in which they will leave their queues. */
  readonly packets: readonly Packet[];
  readonly made: number;
  readonly lost: number;
}

export interface Exploration {
  /** What a user can see of each reachable state: see `viewOf`. */
  readonly views: ReadonlySet<string>;
  readonly isViolated: boolean;
  readonly canDeadlock: boolean;
}

const nameOf = ({ type, from, to }: Omit<Packet, "isCopy">): string => `${from}>${to} ${type}`;
const channelOf = ({ from, to }: Omit<Packet, "isCopy">): string => `${from}>${to}`;
const networkOf = ({ networks }: Protocol, type: Type): Network =>
  networks.find(({ carries }) => carries.includes(type))!;

/** Sorts the packets, apart from the order within a queue. */
function arranged<One extends Omit<Packet, "isCopy">>(subject: Protocol, packets: readonly One[]): readonly One[] {
  const place = (one: One): string => (networkOf(subject, one.type).isQueue ? channelOf(one) : JSON.stringify(one));
  return packets.toSorted((one, other) => place(one).localeCompare(place(other)));
}

/** The phases of the hub and the workers, and the messages in flight without their marks. */
export const viewOf = (
  subject: Protocol,
  phases: readonly unknown[],
  packets: readonly Omit<Packet, "isCopy">[],
): string =>
  `${phases}: ${arranged(
    subject,
    packets.map(({ type, from, to }) => ({ type, from, to })),
  ).map(nameOf)}`;

/**
 * Returns undefined if there are more than `maxWorlds`. A network without an `overflow` clause has no limit here. With
 * `isAnyOrder`, a duplicate may also leave before an equal original, and a fault may hit any packet of a queue.
 */
export function explore(subject: Protocol, maxWorlds: number, isAnyOrder = false): Exploration | undefined {
  const { workers, reactions, total, forbidden } = subject;
  const processes = ["hub", ...workers];
  const networkFor = ({ type }: Packet): Network => networkOf(subject, type);
  const load = (packets: readonly Packet[], packet: Packet): number => {
    const { carries, each, isQueue } = networkFor(packet);
    const shares = (one: Packet): boolean =>
      carries.includes(one.type) &&
      (!each || (isQueue ? channelOf(one) === channelOf(packet) : nameOf(one) === nameOf(packet)));
    return packets.filter((one) => !one.isCopy && shares(one)).length;
  };
  const isOverfull = (packets: readonly Packet[]) => (one: Packet) => load(packets, one) > networkFor(one).capacity;

  /** The lists of packets after a send. There is none if it blocks. */
  const send = (packets: readonly Packet[], type: Type, from: string): readonly (readonly Packet[])[] | "cut" => {
    const sent = (type === "Done" ? ["hub"] : workers).map((to): Packet => ({ type, from, to, isCopy: false }));
    const fits = (some: readonly Packet[]): boolean => !some.some(isOverfull([...packets, ...some]));
    const { overflow } = networkOf(subject, type);
    if (overflow === "error" || fits(sent)) return [[...packets, ...sent]];
    if (overflow !== "drop") return overflow === "bound" ? "cut" : [];
    const kept = sent.filter((one) => fits([one]));
    return kept.length === 0 ? [packets] : kept.map((one) => [...packets, one]);
  };

  const react = (world: World, process: string, event: Type | "start"): readonly (World | "cut")[] => {
    const reaction = reactions[event][world.phases[process]!];
    if (!reaction) return [];
    let outcomes: readonly (readonly Packet[] | "cut")[] = [world.packets];
    for (const type of reaction.sends)
      outcomes = outcomes.flatMap((one): readonly (readonly Packet[] | "cut")[] => {
        const after = one === "cut" ? one : send(one, type, process);
        return after === "cut" ? [after] : after;
      });
    const phases = { ...world.phases, [process]: reaction.next };
    return outcomes.map((packets) => (packets === "cut" ? packets : { ...world, phases, packets }));
  };

  /** The positions of the packets that are equal to one, and adjacent to it if they are in a queue. */
  const twinsOf = (packets: readonly Packet[], at: number): readonly number[] => {
    const isEqual = (other: number): boolean => nameOf(packets[other]!) === nameOf(packets[at]!);
    const all = [...packets.keys()];
    if (!networkFor(packets[at]!).isQueue) return all.filter(isEqual);
    return all.filter((other) => all.slice(Math.min(at, other), Math.max(at, other) + 1).every(isEqual));
  };
  const mayLeave = (packets: readonly Packet[], at: number): boolean =>
    isAnyOrder || at === (twinsOf(packets, at).findLast((other) => !packets[other]!.isCopy) ?? at);

  const deliveries = (world: World): readonly (World | "cut")[] =>
    world.packets.flatMap((packet, at, all) => {
      const isNext = networkFor(packet).isQueue
        ? all.findIndex((one) => channelOf(one) === channelOf(packet)) === at
        : mayLeave(all, at);
      return isNext ? react({ ...world, packets: all.toSpliced(at, 1) }, packet.to, packet.type) : [];
    });

  const mayDuplicate = ({ packets, made }: World, packet: Packet): boolean => {
    if (!subject.duplicated.includes(packet.type)) return false;
    if (total !== undefined) return made < total;
    const waiting = packets.filter((one) => one.isCopy && networkFor(one) === networkFor(packet));
    return waiting.length < 2 && (made < 2 || !packets.some(isOverfull(packets)));
  };

  const faults = (world: World): readonly World[] =>
    world.packets.flatMap((packet, at, all) => {
      const copied = all.toSpliced(1 + (isAnyOrder ? at : twinsOf(all, at).at(-1)!), 0, { ...packet, isCopy: true });
      return [
        ...(mayDuplicate(world, packet)
          ? [{ ...world, packets: copied, made: Math.min(world.made + 1, total ?? 2) }]
          : []),
        ...(world.lost < subject.losses && mayLeave(all, at)
          ? [{ ...world, packets: all.toSpliced(at, 1), lost: world.lost + 1 }]
          : []),
      ];
    });

  const start: World = { phases: Object.fromEntries(processes.map((one) => [one, 0])), packets: [], made: 0, lost: 0 };
  const worlds = new Map([[JSON.stringify(start), start]]);
  const views = new Set<string>();
  let [isViolated, canDeadlock] = [false, false];
  for (const world of worlds.values()) {
    if (worlds.size > maxWorlds) return undefined;
    const { phases } = world;
    views.add(viewOf(subject, Object.values(phases), world.packets));
    isViolated ||= phases.hub === forbidden[0] && workers.some((one) => phases[one] === forbidden[1]);
    const steps = [...react(world, "hub", "start"), ...deliveries(world)];
    canDeadlock ||= steps.length === 0 && phases.hub! < 2;
    for (const next of [...steps, ...faults(world)]) {
      if (next === "cut") continue;
      const sorted = { ...next, packets: arranged(subject, next.packets) };
      worlds.set(JSON.stringify(sorted), sorted);
    }
  }
  return { views, isViolated, canDeadlock };
}
