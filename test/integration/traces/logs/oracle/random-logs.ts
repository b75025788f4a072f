/** Generates small logs of the system in `system.ts`, and damages them in ways that only the search can detect. */
import {
  type EventLine,
  type HeaderLine,
  mergeClocks,
  type TraceLine,
  type VectorClock,
} from "../../../../../src/base/log/index.ts";
import type { Random } from "../../../../../src/conformance/simulation/random.ts";
import { maxGapEvents, nodeOf } from "./brute-force.ts";
import { afterFault, initialWorld, type Note, transitionsOf, type Variant, variablesOf, viewOf } from "./system.ts";

export interface RandomLog {
  readonly variant: Variant;
  readonly header: HeaderLine;
  readonly lines: readonly TraceLine[];
}

export function randomLog(random: Random): RandomLog {
  const faults = random.chance(0.8) || (random.chance(0.7) && (["crash", "restart"] as const));
  // Unlogged faults, a third node and gaps each multiply the number of runs.
  const variant: Variant = {
    nodes: faults !== true || random.chance(0.8) ? ["p1", "p2"] : ["p1", "p2", "p3"],
    network: random.pick(["fifo", "fifo", "unordered", "set"] as const),
    isShared: random.chance(0.4),
    greets: random.chance(0.3),
  };
  const header: HeaderLine = {
    trace: "lockstep/1",
    model: "Peers",
    constants: {},
    nodes: variant.nodes,
    logged: {
      variables: ["inside", "heard", ...(variant.isShared ? ["taken"] : [])].filter(() => random.chance(0.6)),
      args: false,
      msg: random.chance(0.6),
      pre: false,
      faults,
    },
    order: random.pick<HeaderLine["order"]>([["vc"], ["vc"], ["ts"], ["ts"], ["lines"], ["vc", "ts"], []]),
  };
  let lines = randomRun(random, variant, header);
  const maxGaps = faults === true ? 4 - variant.nodes.length : 0;
  for (let gaps = 0; gaps < maxGaps && random.chance(0.3); gaps++) lines = withGap(random, lines);
  if (!header.order.includes("lines") && random.chance(0.5))
    lines = lines.toSorted((one, other) => (nodeOf(one) ?? "").localeCompare(nodeOf(other) ?? ""));
  return { variant, header, lines };
}

function randomRun(random: Random, variant: Variant, { logged, order }: HeaderLine): readonly TraceLine[] {
  const lines: TraceLine[] = [];
  const clocks: Record<string, VectorClock> = Object.fromEntries(variant.nodes.map((node) => [node, { [node]: 0 }]));
  const sentAt = new Map<Note, VectorClock>();
  const unlogged = new Set(["crash", "loss", "duplication"]);
  const lockWeight = variant.isShared ? 6 : 1;
  const weights: Record<string, number> = { "on Note": 4, say: 2, enter: lockWeight, leave: lockWeight };
  let world = initialWorld(variant);
  for (let time = 10, end = 10 * random.between(4, logged.faults === true ? 10 : 6); time <= end; time += 10) {
    if (variant.network !== "set" && world.notes.length > 0 && random.chance(0.25)) {
      const [fault, at] = [random.pick(["loss", "duplication"] as const), random.between(0, world.notes.length - 1)];
      // Without messages in the events, the lines of these faults are only hints.
      const hasLine = logged.faults === true && logged.msg;
      if (hasLine) lines.push({ fault, msg: viewOf(world.notes[at]!) });
      if (hasLine || (logged.faults !== true && unlogged.delete(fault))) world = afterFault(world, fault, at);
    }
    const node = random.pick(variant.nodes);
    const last = clocks[node]![node]!;
    if (random.chance(0.08)) lines.push({ fault: "pause", node, i: last }, { fault: "resume", node, i: last });
    const steps = transitionsOf(variant, world, node, 0);
    const step = random.pick(steps.flatMap((one) => Array<typeof one>(weights[one.action] ?? 1).fill(one)));
    const { action, args, received, sent } = step;
    if (action === "crash" || action === "restart") {
      if (logged.faults) lines.push({ fault: action, node, i: last });
      else if (action === "crash" && !unlogged.delete(action)) continue;
    } else {
      clocks[node] = { ...mergeClocks(clocks[node]!, (received && sentAt.get(received)) ?? {}), [node]: last + 1 };
      const [old, now] = [variablesOf(world, node), variablesOf(step.world, node)];
      const changed = (logged.variables as string[]).filter((name) => old[name] !== now[name]);
      const error = () => random.pick([0, 0, 1, 1, 10, 100]);
      lines.push({
        node,
        i: last + 1,
        action: random.chance(0.85) ? action : null,
        ...(args && random.chance(0.7) && { args }),
        set: Object.fromEntries(changed.map((name) => [name, now[name]!])),
        ...(logged.msg && { msg: { ...(received && { received: viewOf(received) }), sent: sent.map(viewOf) } }),
        ...(order.includes("vc") && { vc: clocks[node] }),
        ...(order.includes("ts") && random.chance(0.9) && { ts: [time - error(), time + error()] as const }),
      });
    }
    for (const note of sent) sentAt.set(note, clocks[node]!);
    world = step.world;
  }
  return lines;
}

/** Replaces some consecutive events of one node with a gap. */
function withGap(random: Random, lines: readonly TraceLine[]): readonly TraceLine[] {
  const at = random.between(0, lines.length);
  const [first, ...rest] = lines.slice(at, at + random.between(1, maxGapEvents));
  if (!first || !("action" in first)) return lines;
  const more = rest.every((line) => "action" in line && line.node === first.node) ? rest.length : 0;
  const isOpen = random.chance(0.5);
  return lines.toSpliced(at, 1 + more, { gap: first.node, from: first.i, ...(!isOpen && { to: first.i + more }) });
}

/** Changes one thing. The result may still be a run. */
export function damaged(random: Random, { header, variant, lines }: RandomLog): readonly TraceLine[] {
  const events = lines.filter((line) => "action" in line);
  if (events.length === 0) return lines;
  const event = random.pick(events);
  const { node, i } = event;
  const at = lines.indexOf(event);
  const own = events.filter((other) => other.node === node);
  const changing = (some: readonly EventLine[], change: (event: EventLine) => Partial<EventLine>) =>
    lines.map((line) => ("action" in line && some.includes(line) ? { ...line, ...change(line) } : line));
  const contentOf = ({ action, args, set, msg }: EventLine) => ({ action, args, set, msg });
  const other = random.pick(own);
  const peer = random.pick(variant.nodes.filter((name) => name !== node));
  const [earlier, later] = [own.filter((one) => one.i <= i), own.filter((one) => one.i >= i)];
  const shifted = (some: readonly EventLine[], by: number) =>
    changing(some, ({ ts }) => (ts ? { ts: [ts[0] + by, ts[1] + by] } : {}));
  const faults = lines.filter((line) => "fault" in line);
  const all = [
    changing([event], () => contentOf(other)),
    changing([event, other], (one) => contentOf(one === event ? other : event)),
    changing([event], ({ set = {} }) => ({ set: Object.fromEntries(Object.entries(set).slice(0, -1)) })),
    changing([event], ({ set }) => ({ set: { ...set, heard: random.between(0, 2) } })),
  ];
  // Only the lock and the messages make a time wrong, so most shifts do no damage.
  for (const by of [15, 25, 100]) all.push(shifted(earlier, -by), shifted(later, by));
  const known = event.vc?.[peer];
  if (known) all.push(changing(earlier, ({ vc }) => ({ vc: { ...vc, [peer]: Math.min(vc![peer] ?? 0, known - 1) } })));
  if (faults.length > 0) all.push(lines.toSpliced(lines.indexOf(random.pick(faults)), 1));
  if (header.order.includes("lines") && at > 0 && nodeOf(lines[at - 1]!) !== node)
    all.push(lines.toSpliced(at - 1, 2, event, lines[at - 1]!));
  const msg = event.msg?.received ?? viewOf({ from: node, to: peer, n: random.between(1, 2), i });
  if (header.logged.msg && header.logged.faults === true && variant.network !== "set")
    all.push([...lines, { fault: "loss", msg }], [...lines, { fault: "duplication", msg }]);
  return random.pick(all.filter((one) => JSON.stringify(one) !== JSON.stringify(lines)).concat([all[3]!]));
}
