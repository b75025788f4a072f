/**
 * How soon what may happen beside the model does happen: each draws a time, and the earliest one comes first. So messages are
 * fast, people slow and faults rare; and each seed has faults of its own.
 */
import type { Action } from "../../language/ir/index.ts";
import type { Random } from "./random.ts";

/** Mean virtual milliseconds until it happens; without a number it does not. */
export interface Odds {
  readonly delivery: number;
  readonly action: number;
  readonly tick: number;
  readonly crash: number | undefined;
  /** In the middle of a step. */
  readonly interruption: number | undefined;
  readonly loss: number | undefined;
  readonly duplication: number | undefined;
  readonly partition: number | undefined;
  readonly pause: number | undefined;
  /** Of whoever is down, cut off or paused. */
  readonly recovery: number;
}

export function drawOdds(random: Random): Odds {
  const isCalm = random.chance(0.1);
  const sometimes = (...means: readonly number[]) => {
    const mean = random.pick(means);
    return random.chance(0.6) && !isCalm ? mean : undefined;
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

/** When nothing fails any more. */
export const withoutFaults = (odds: Odds): Odds => ({
  ...odds,
  crash: undefined,
  interruption: undefined,
  loss: undefined,
  duplication: undefined,
  partition: undefined,
  pause: undefined,
});

export function oddsOf(kind: Action["kind"], odds: Odds): number | undefined {
  switch (kind) {
    case "handler":
      return odds.delivery;
    case "action":
    case "step":
    case "round":
      return odds.action;
    case "tick":
    case "drift":
      return odds.tick;
    case "restart":
    case "heal":
    case "resume":
      return odds.recovery;
    default:
      return odds[kind];
  }
}
