/**
 * Mean delays for the steps of a run that is driven by the model. Each enabled step draws a time and the earliest goes
 * first, so messages are fast, user actions slow and faults rare. Each seed draws its own mix of faults.
 */
import { cached } from "../../base/support/index.ts";
import type { Action } from "../../language/ir/index.ts";
import type { Random } from "./random.ts";

/** The mean virtual milliseconds until each kind of step happens; undefined means never. */
export interface MeanDelays {
  readonly delivery: number;
  readonly action: number;
  readonly tick: number;
  readonly crash: number | undefined;
  /** A crash in the middle of a step. */
  readonly interruption: number | undefined;
  readonly loss: number | undefined;
  readonly duplication: number | undefined;
  /** A partition or a connection reset. */
  readonly partition: number | undefined;
  readonly pause: number | undefined;
  /** The recovery of a node that is down, partitioned or paused. */
  readonly recovery: number;
}

export function drawMeanDelays(random: Random): MeanDelays {
  const isFaultFree = random.chance(0.1);
  const sometimes = (...means: readonly number[]) => {
    const mean = random.pick(means);
    return random.chance(0.6) && !isFaultFree ? mean : undefined;
  };
  return {
    delivery: random.pick([5, 12, 60]),
    action: random.pick([20, 100, 200]),
    tick: random.pick([20, 50]),
    crash: sometimes(300, 1000, 3000),
    interruption: sometimes(50, 200),
    loss: sometimes(30, 200),
    duplication: sometimes(30, 200),
    partition: sometimes(500, 2000),
    pause: sometimes(500, 2000),
    recovery: random.pick([50, 300]),
  };
}

/** The mean delays that a run has drawn for each type of input, and for the messages on each link. */
export interface Paces {
  ofInput(type: string): number;
  ofLink(from: string, to: string): number;
}

/**
 * Draws each pace when the run first needs it (swarm testing). If all inputs had one pace, every run of Raft would be a
 * storm of elections. This way, some runs have rare timeouts and many commands, and some have one slow link.
 */
export function drawPaces(random: Random, { delivery }: MeanDelays): Paces {
  const [inputs, links] = [new Map<string, number>(), new Map<string, Map<string, number>>()];
  return {
    ofInput: (type) => cached(inputs, type, () => delivery * random.pick([4, 16, 64, 256])),
    ofLink: (from, to) =>
      cached(
        cached(links, from, () => new Map()),
        to,
        () => delivery * random.pick([1, 1, 1, 10]),
      ),
  };
}

/** The delays for the fault-free phase. */
export const withoutFaults = (delays: MeanDelays): MeanDelays => ({
  ...delays,
  crash: undefined,
  interruption: undefined,
  loss: undefined,
  duplication: undefined,
  partition: undefined,
  pause: undefined,
});

export function meanDelayOf(kind: Action["kind"], delays: MeanDelays): number | undefined {
  switch (kind) {
    case "handler":
      return delays.delivery;
    case "action":
    case "step":
    case "round":
      return delays.action;
    case "tick":
    case "drift":
      return delays.tick;
    case "restart":
    case "heal":
    case "resume":
      return delays.recovery;
    case "disconnect":
      return delays.partition;
    default:
      return delays[kind];
  }
}
