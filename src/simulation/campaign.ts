/** Many runs, a seed for each, until one breaks a rule; that one is shortened, and told. */
import { accountOfParting, type Protocol } from "../lockstep/index.ts";
import { accountOfRun, type RunAccount } from "./account.ts";
import { castClients } from "./cast.ts";
import type { BrokenRule } from "./referee.ts";
import { runOnce, type Scene, type SimulatedRun } from "./run.ts";
import { drawnPlan, isPlayed, type Models, playWith, sceneOf } from "./scene.ts";
import { shortened, shortenedWay } from "./shorten.ts";
import { ModelWalk, type Play, type WalkOutcome } from "./walk.ts";

type WalkAccount = ReturnType<typeof accountOfParting>;

/** A seed whose run breaks a rule, with as little as is needed for it. */
export interface SimulatedFailure {
  readonly seed: number;
  readonly violation: BrokenRule;
  /** Of a run of code alone, or beside its model. */
  readonly account:
    | { readonly kind: "run"; readonly run: RunAccount }
    | { readonly kind: "walk"; readonly walk: WalkAccount };
}

interface Figures {
  /** Calls of the code. */
  readonly steps: number;
  /** Of clients. */
  readonly operations: number;
  /** Histories that had too many orders to try. */
  readonly undecided?: number;
}

interface Attempt extends Figures {
  readonly violation?: BrokenRule;
  /** Shortens it, which takes many runs more. */
  readonly failure?: () => SimulatedFailure;
}

export interface Simulator {
  /** Whether the model plays some of the processes, and follows the others. */
  readonly isPlayed: boolean;
  /** What the model or the definition has, and runs have not. */
  readonly missing: readonly string[];
  run(seed: number, write?: (line: string) => void): Attempt;
}

export function simulatorOf(protocol: Protocol, models: Models): Simulator {
  if (isPlayed(protocol, models)) return walking(playWith(protocol, models));
  const scene = sceneOf(protocol, models);
  return {
    isPlayed: false,
    missing: scene.hazards.drift.length > 0 && !protocol.clockDrift ? ["fault drift"] : [],
    run(seed, write) {
      const plan = drawnPlan(scene, seed);
      const lines: string[] = [];
      const run = runOnce(scene, { seed, plan, write: write && ((line) => lines.push(line)) });
      const trace = scene.tellsClients && write ? castClients(lines, models, protocol) : lines;
      for (const line of trace) write?.(line);
      const { steps, operations, violation, isUndecided } = run;
      if (isUndecided) return { steps, operations, undecided: 1 };
      return { steps, operations, ...(violation ? { violation, failure: () => failureOfRun(scene, seed, run) } : {}) };
    },
  };
}

function failureOfRun(scene: Scene, seed: number, first: SimulatedRun): SimulatedFailure {
  const best = shortened({ plan: drawnPlan(scene, seed), run: first }, (plan) => runOnce(scene, { seed, plan }));
  const run = accountOfRun(best.run, best.plan, scene);
  return { seed, violation: run.violation, account: { kind: "run", run } };
}

const walking = (play: Play): Simulator => ({
  isPlayed: true,
  // Nobody would know when the processes that the model plays have done what they can.
  missing: play.protocol.goal ? ["goal"] : [],
  run(seed) {
    const walk = new ModelWalk(play).wander(seed);
    const { steps, violation } = walk;
    return {
      steps,
      operations: 0,
      ...(violation ? { violation, failure: () => failureOfWalk(play, seed, walk) } : {}),
    };
  },
});

function failureOfWalk(play: Play, seed: number, first: WalkOutcome): SimulatedFailure {
  const { parting, violation } = shortenedWay(first, (way) => new ModelWalk(play).retrace(way, seed));
  const walk = accountOfParting(parting!, play.sides.nodes, play.sides.model);
  return { seed, violation: violation!, account: { kind: "walk", walk } };
}

export interface Campaign {
  readonly from: number;
  /** How many; without a number, until it is stopped. */
  readonly seeds: number | undefined;
  /** Asked between runs: why to stop, if there is a reason. */
  readonly stop?: () => string | undefined;
  /** Lets others have their turn, and hears how far it is. */
  readonly breathe: (runs: number) => Promise<void>;
}

export interface CampaignResult extends Figures {
  readonly runs: number;
  /** Why it has ended before all seeds had their run. */
  readonly stopped?: string;
  readonly failure?: SimulatedFailure;
}

const betweenBreaths = 8;

export async function runSeeds(
  simulator: Simulator,
  { from, seeds, stop, breathe }: Campaign,
): Promise<CampaignResult> {
  const sum: { runs: number; steps: number; operations: number; undecided?: number } = {
    runs: 0,
    steps: 0,
    operations: 0,
  };
  while (seeds === undefined || sum.runs < seeds) {
    if (sum.runs % betweenBreaths === 0) await breathe(sum.runs);
    const stopped = stop?.();
    if (stopped !== undefined) return { ...sum, stopped };
    const attempt = simulator.run(from + sum.runs++);
    sum.steps += attempt.steps;
    sum.operations += attempt.operations;
    if (attempt.undecided) sum.undecided = (sum.undecided ?? 0) + attempt.undecided;
    if (attempt.failure) return { ...sum, failure: attempt.failure() };
  }
  return sum;
}
