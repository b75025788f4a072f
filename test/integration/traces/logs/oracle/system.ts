/** A small system with a lock, messages and faults, both as a model and as plain functions that share no code with it. */
export interface Variant {
  readonly nodes: readonly string[];
  readonly network: "fifo" | "unordered" | "set";
  /** Whether the lock is shared. Otherwise every action is local, and the search tries only some orders. */
  readonly isShared: boolean;
  /** Whether a restart sends a message. */
  readonly greets: boolean;
}

export const modelOf = ({ nodes, network, isShared, greets }: Variant): string => `model Peers
message Note { n: 1..2 } from Peer to Peer
network ${network === "set" ? "set" : `${network} capacity 9`}
${isShared ? "state taken: Bool = False" : ""}
process Peer as p[1..${nodes.length}] {
  durable inside: Bool = False
  volatile heard: 0..2 = 0
  action enter when not ${isShared ? "taken" : "inside"} { inside := True${isShared ? "; taken := True" : ""} }
  action leave when inside { inside := False${isShared ? "; taken := False" : ""} }
  action say(n in 1..2, peer in Peer) when peer != self { send Note { n } to peer }
  on Note { heard := msg.n }
  ${greets ? "on restart { broadcast Note { n: 1 } }" : ""}
}
fault crash { total: 1 }
${network === "set" ? "" : "fault loss { total: 1 }\nfault duplication { total: 1 }"}
`;

export interface Note {
  readonly from: string;
  readonly to: string;
  readonly n: number;
  /** The sender's sequence number. */
  readonly i: number;
}

type Variables = Readonly<Record<string, boolean | number>>;

export interface World {
  readonly taken: boolean;
  readonly peers: Readonly<Record<string, Variables>>;
  /** In the order of sending. */
  readonly notes: readonly Note[];
}

export interface Transition {
  readonly action: string;
  readonly args?: Readonly<Record<string, string | number>>;
  readonly received?: Note;
  readonly sent: readonly Note[];
  readonly world: World;
}

export const initialWorld = ({ nodes }: Variant): World => ({
  taken: false,
  peers: Object.fromEntries(nodes.map((node) => [node, { up: true, inside: false, heard: 0 }])),
  notes: [],
});

export const variablesOf = ({ taken, peers }: World, node: string): Variables => ({ ...peers[node], taken });
export const viewOf = ({ from, to, n }: Note) => ({ message: "Note", from, to, fields: { n } });

/** Lists all that a node can do, including `crash` and `restart`. Its messages get the number `i`. */
export function transitionsOf(variant: Variant, world: World, node: string, i: number): readonly Transition[] {
  const { network, isShared, greets } = variant;
  const own = world.peers[node]!;
  const others = variant.nodes.filter((other) => other !== node);
  const step = (action: string, set: Variables, sent: readonly Note[] = [], rest: Partial<World> = {}): Transition => ({
    action,
    sent,
    world: {
      ...world,
      peers: { ...world.peers, [node]: { ...own, ...set } },
      notes: [...world.notes, ...sent],
      ...rest,
    },
  });
  if (!own.up) return [step("restart", { up: true }, greets ? others.map((to) => ({ from: node, to, n: 1, i })) : [])];
  const all = [step("crash", { up: false, heard: 0 })];
  if (own.inside) all.push(step("leave", { inside: false }, [], { taken: false }));
  else if (!world.taken) all.push(step("enter", { inside: true }, [], { taken: isShared }));
  for (const peer of others)
    for (const n of [1, 2]) all.push({ ...step("say", {}, [{ from: node, to: peer, n, i }]), args: { n, peer } });
  for (const [at, note] of world.notes.entries()) {
    const isFirst = world.notes.findIndex(({ from, to }) => from === note.from && to === note.to) === at;
    if (note.to !== node || (network === "fifo" && !isFirst)) continue;
    const notes = network === "set" ? world.notes : world.notes.toSpliced(at, 1);
    all.push({ ...step("on Note", { heard: note.n }, [], { notes }), received: note });
  }
  return all;
}

export const afterFault = (world: World, fault: "loss" | "duplication", at: number): World => ({
  ...world,
  notes: fault === "loss" ? world.notes.toSpliced(at, 1) : world.notes.toSpliced(at, 0, world.notes[at]!),
});
