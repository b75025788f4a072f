/**
 * The plan of a run: its faults and its client load. Each seed draws its own plan. Some runs have no faults and some
 * have only one kind, so that one fault cannot mask a bug that another would expose. A plan is plain data, so that a
 * failing run can be replayed and shrunk.
 */
import type { EnabledFaults } from "./enabled-faults.ts";
import type { Random } from "./random.ts";

/** A node fault, with its start and duration in virtual milliseconds. */
export interface PlannedFault {
  readonly kind: "crash" | "partition" | "pause" | "disconnect";
  readonly at: number;
  readonly lasts: number;
  /**
   * The affected nodes. `driver` means the node that drives the protocol at that time (often the leader), which is not
   * known in advance. For a connection reset, these are the processes at its two ends.
   */
  readonly whom: readonly string[] | "driver";
  /** For a partial partition: the nodes that reach both sides, unless they are among `whom`. */
  readonly bridges?: readonly string[];
  /** For a crash: it happens during the node's next step, after this many of the step's effects. */
  readonly amidst?: number;
}

export interface RunPlan {
  /** Changing this number changes all random choices that the plan does not fix. */
  readonly variant: number;
  readonly faults: readonly PlannedFault[];
  /** The Byzantine nodes, each with the seed for its behaviour. */
  readonly liars?: { readonly [node: string]: number };
  /** The nodes with slow clocks, each with the fraction by which its timers run longer. */
  readonly drift?: { readonly [node: string]: number } | undefined;
  /** The fractions of messages that are lost and duplicated. */
  readonly loss: number;
  readonly duplication: number;
  /** The fraction of messages that the attacker replays, if the model has one. */
  readonly replay?: number;
  /** Whether messages between the same two nodes may be reordered. */
  readonly reordering: boolean;
  /** The maximum latency of a normal message. */
  readonly latency: number;
  /** The maximum latency of a late message. */
  readonly lateness: number;
  /** The fraction of messages that are late. */
  readonly late: number;
  readonly clients: number;
  /** The number of operations per client. */
  readonly operations: number;
  /** The maximum think time of a client between two operations. */
  readonly leisure: number;
  /** The maximum number of times that a node joins or leaves during the fault phase. By default, none does. */
  readonly changes?: number;
  /** The start of the fault-free phase: no faults or client operations begin after this time. */
  readonly calm: number;
}

/** The possible lengths of the fault phase. Some runs are short and dense with faults. */
const faultPhaseLengths = [1500, 4000] as const;
export const shortestFaultPhase: number = Math.min(...faultPhaseLengths);
export const longestFaultPhase: number = Math.max(...faultPhaseLengths);
const lateLatencies = [400, 1500] as const;
const maxOperations = 40;
const maxChanges = 8;
const faultDurations = { crash: [20, 900], partition: [100, 1200], pause: [50, 700] } as const;

/** At a scale of 1, the time by which every fault has ended and every late message has arrived. */
const maxDisruptionTime = longestFaultPhase + Math.max(...lateLatencies, ...Object.values(faultDurations).flat());

/** The time scale for faults and clients: the protocol's scale, reduced if the protocol assumes a maximum delay. */
export const paceOf = (scale: number, longestDelay = Infinity): number =>
  Math.min(scale, longestDelay / maxDisruptionTime);

/** Returns the same plan on a reliable network, with nodes that never fail. */
export const withoutFaults = (plan: RunPlan): RunPlan => ({
  ...plan,
  ...{ faults: [], drift: undefined, loss: 0, duplication: 0, replay: 0, reordering: false, lateness: 0 },
});

/**
 * Returns the same plan with changes of the membership. It omits crashes if one could be permanent, because fewer members
 * may not tolerate that.
 */
export function withMembershipChanges(plan: RunPlan, { crash, restart }: EnabledFaults): RunPlan {
  const isPermanent = [...crash].some((node) => !restart.has(node));
  return { ...plan, changes: maxChanges, faults: plan.faults.filter(({ kind }) => kind !== "crash" || !isPermanent) };
}

/** Draws a random plan. `scale` is the length of the protocol's timers relative to a typical election timeout. */
export function drawPlan(
  random: Random,
  nodes: readonly string[],
  enabledFaults: EnabledFaults,
  scale: number,
): RunPlan {
  const calm = random.pick(faultPhaseLengths) * scale;
  const leisure = random.pick([20, 100, 400]) * scale;
  const isFaultFree = random.chance(0.05);
  const sometimes = <Amount>(draw: () => Amount, none: Amount) => (random.chance(0.6) ? draw() : none);
  const maxFaults = random.pick([3, 6, 20]);
  let last = 0;
  const drawFaults = (kind: PlannedFault["kind"], candidates: readonly string[]): readonly PlannedFault[] => {
    const count = sometimes(() => random.between(1, maxFaults), 0);
    if (isFaultFree || candidates.length === 0) return [];
    return Array.from({ length: count }, () => {
      // Often place faults close together, because bugs hide where two faults overlap.
      const at = random.chance(0.5) ? Math.min(calm, last + random.between(1, 200 * scale)) : random.between(1, calm);
      last = at;
      if (kind === "disconnect") return { kind, at, lasts: 0, whom: random.pick(enabledFaults.connections) };
      const [from, to] = faultDurations[kind];
      // Sometimes affect several nodes at once, as in a power failure or the loss of a network segment.
      const several = kind !== "pause" && random.chance(kind === "crash" ? 0.2 : 0.5) ? random.chance(0.5) : undefined;
      const some = several === undefined ? [] : candidates.filter(() => several || random.chance(0.5));
      const whom = some.length > 0 ? some : random.chance(0.5) ? "driver" : [random.pick(candidates)];
      const isMidStep = kind === "crash" && some.length === 0 && enabledFaults.loss && random.chance(0.6);
      const amidst = isMidStep ? { amidst: random.between(0, 5) } : {};
      // After a short fault, the node returns before the others have noticed.
      const longest = random.chance(0.5) ? Math.min(to, 5 * from) : to;
      const isPartial = kind === "partition" && enabledFaults.partialPartition && random.chance(0.7);
      const bridges = isPartial ? { bridges: candidates.filter(() => random.chance(0.5)) } : {};
      return { kind, at, lasts: random.between(from * scale, longest * scale), whom, ...amidst, ...bridges };
    });
  };
  const rate = (isPossible: boolean) => {
    const drawn = sometimes(() => random.between(1, 20) / 100, 0);
    return isPossible && !isFaultFree ? drawn : 0;
  };
  return {
    variant: 0,
    faults: [
      ...drawFaults(
        "crash",
        [...enabledFaults.crash].filter((name) => nodes.includes(name)),
      ),
      ...drawFaults("partition", nodes.length > 1 ? nodes : []),
      ...drawFaults("pause", enabledFaults.pause ? nodes : []),
      ...(enabledFaults.connections.length > 0 ? drawFaults("disconnect", nodes) : []),
    ],
    loss: rate(enabledFaults.loss),
    duplication: rate(enabledFaults.duplication),
    reordering: random.chance(0.7) && !isFaultFree,
    latency: random.pick([5, 12, 12, 60]),
    // Long enough for a reply from one election to arrive during the next.
    lateness: isFaultFree ? 0 : random.pick(lateLatencies) * scale,
    late: random.pick([0.05, 0.25]),
    clients: 3,
    // Enough to keep the clients busy throughout the fault phase.
    operations: Math.min(maxOperations, Math.ceil(calm / (leisure / 2 + 30))),
    leisure,
    calm,
    ...(enabledFaults.attacked.size > 0 && { replay: rate(true) }),
  };
}
