/**
 * What is going to happen to a run from outside: its faults, and how much its clients do. Each seed draws its own: some runs
 * are calm, some have one kind of fault only, so that no fault hides what another would show. A plan is plain data, so that a
 * failing run can be had again with less of everything.
 */
import type { Hazards } from "./hazards.ts";
import type { Random } from "./random.ts";

/** A fault of nodes, at a virtual time in milliseconds, and for how long. */
export interface PlannedFault {
  readonly kind: "crash" | "partition" | "pause";
  readonly at: number;
  readonly lasts: number;
  /** Whom it befalls. Who drives the protocol at that time, a leader as likely as not, nobody knows before. */
  readonly whom: readonly string[] | "driver";
  /** Of a crash: it comes in the next step, after so many of the things that the step does. */
  readonly amidst?: number;
}

export interface RunPlan {
  /** Another number: everything that is not said here is drawn otherwise. */
  readonly variant: number;
  readonly faults: readonly PlannedFault[];
  /** The byzantine nodes, each with the seed of its lies. */
  readonly liars?: { readonly [node: string]: number };
  /** Nodes whose clocks are slow, each with the part by which its timers take longer. */
  readonly drift?: { readonly [node: string]: number } | undefined;
  /** Which part of the messages is lost, which arrives twice. */
  readonly loss: number;
  readonly duplication: number;
  /** Whether messages of the same sender and receiver may overtake each other. */
  readonly reordering: boolean;
  /** How long a message usually takes at most, and some of them. */
  readonly latency: number;
  /** A late message takes so long, at most. */
  readonly lateness: number;
  /** Which part of the messages is late. */
  readonly late: number;
  readonly clients: number;
  /** Of each client. */
  readonly operations: number;
  /** How long clients do nothing between two operations, at most. */
  readonly leisure: number;
  /** There are no faults after this time, and clients begin nothing new. */
  readonly calm: number;
}

/** Some runs are short, and full of faults. */
const storms = [1500, 4000] as const;
const latenesses = [400, 1500] as const;
const mostOperations = 40;
const lastsFor = { crash: [20, 900], partition: [100, 1200], pause: [50, 700] } as const;

/** At a scale of 1, every fault is over by then, and every late message has come. */
const longestTrouble = Math.max(...storms) + Math.max(...latenesses, ...Object.values(lastsFor).flat());

/** The scale of faults and clients: that of the protocol, unless it counts on shorter delays. */
export const paceOf = (scale: number, longestDelay = Infinity): number =>
  Math.min(scale, longestDelay / longestTrouble);

/** `scale`: how slow the protocol is. Its timers run about as long as those of an election, times this. */
export function drawPlan(random: Random, nodes: readonly string[], hazards: Hazards, scale: number): RunPlan {
  const calm = random.pick(storms) * scale;
  const leisure = random.pick([20, 100, 400]) * scale;
  const isCalm = random.chance(0.05);
  const sometimes = <Amount>(draw: () => Amount, none: Amount) => (random.chance(0.6) ? draw() : none);
  const most = random.pick([3, 6, 20]);
  let last = 0;
  const drawFaults = (kind: PlannedFault["kind"], candidates: readonly string[]): readonly PlannedFault[] => {
    const count = sometimes(() => random.between(1, most), 0);
    if (isCalm || candidates.length === 0) return [];
    return Array.from({ length: count }, () => {
      // Often soon after one another: mistakes hide where two faults meet.
      const at = random.chance(0.5) ? Math.min(calm, last + random.between(1, 200 * scale)) : random.between(1, calm);
      last = at;
      const [from, to] = lastsFor[kind];
      // Several at once: whoever loses its power, or a part of the network.
      const several = kind !== "pause" && random.chance(kind === "crash" ? 0.2 : 0.5) ? random.chance(0.5) : undefined;
      const some = several === undefined ? [] : candidates.filter(() => several || random.chance(0.5));
      const whom = some.length > 0 ? some : random.chance(0.5) ? "driver" : [random.pick(candidates)];
      const isAmidst = kind === "crash" && some.length === 0 && hazards.loss && random.chance(0.6);
      const amidst = isAmidst ? { amidst: random.between(0, 5) } : {};
      // Who is back soon meets those who have not noticed.
      const longest = random.chance(0.5) ? Math.min(to, 5 * from) : to;
      return { kind, at, lasts: random.between(from * scale, longest * scale), whom, ...amidst };
    });
  };
  const rate = (isPossible: boolean) => {
    const drawn = sometimes(() => random.between(1, 20) / 100, 0);
    return isPossible && !isCalm ? drawn : 0;
  };
  return {
    variant: 0,
    faults: [
      ...drawFaults(
        "crash",
        [...hazards.crash].filter((name) => nodes.includes(name)),
      ),
      ...drawFaults("partition", nodes.length > 1 ? nodes : []),
      ...drawFaults("pause", hazards.pause ? nodes : []),
    ],
    loss: rate(hazards.loss),
    duplication: rate(hazards.duplication),
    reordering: random.chance(0.7) && !isCalm,
    latency: random.pick([5, 12, 12, 60]),
    // The answer to one election may come in the next one.
    lateness: isCalm ? 0 : random.pick(latenesses) * scale,
    late: random.pick([0.05, 0.25]),
    clients: 3,
    // Enough to be busy as long as there are faults.
    operations: Math.min(mostOperations, Math.ceil(calm / (leisure / 2 + 30))),
    leisure,
    calm,
  };
}
