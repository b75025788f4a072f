/** Runs one seed of a protocol, either standalone or alongside its model, and shrinks the run if it violates a rule. */
import {
  abandonPrograms,
  accountOfParting,
  briefAccountOfParting,
  guardProtocol,
  hasSilentProgram,
  type PartingAccount,
  type Pausable,
  parametersOf,
  runToEnd,
} from "../lockstep/index.ts";
import type { CodeWarning, Protocol } from "../protocol/definition/index.ts";
import { accountOfRun, type RunAccount } from "./account.ts";
import { castClients } from "./cast.ts";
import { type BrokenRule, judged } from "./referee.ts";
import { type Scene, type SimulatedRun, startRun } from "./run.ts";
import { codeOf, drawnPlan, isPlayed, type Models, playWith, sceneOf } from "./scene.ts";
import { type Shortened, shortened, shortenedWay } from "./shorten.ts";
import { ModelWalk, type Play, type WalkOutcome } from "./walk.ts";

/** A seed whose run violates a rule. */
export interface SimulatedFailure {
  readonly seed: number;
  readonly violation: BrokenRule;
  /** The explanation: `run` for a standalone run, `walk` for a model-driven one. */
  readonly account:
    | { readonly kind: "run"; readonly run: RunAccount }
    | { readonly kind: "walk"; readonly walk: PartingAccount };
}

/** The result of one seed. */
export interface Attempt
  extends Pick<SimulatedRun, "steps" | "operations" | "violation" | "isActive">,
    Partial<Pick<SimulatedRun, "isUndecided" | "isCutShort" | "expectsAnswer" | "isAnswered">> {
  /** Set if there is a violation. */
  readonly failure?: {
    /** The run as it happened. This is cheap. */
    original(): SimulatedFailure;
    /** Finds a minimal run with the same violation, which takes many more runs. */
    shrink(): Pausable<SimulatedFailure>;
  };
}

/** The parts of a definition that runs can decide, in addition to its rules. */
export interface SimulationScope {
  readonly hasGoal: boolean;
  readonly hasWorkload: boolean;
  /** The `object`, and whether `linearizable` promises it with these parameters. */
  readonly object?: { readonly name: string; readonly isPromised: boolean } | undefined;
}

type TraceWriter = (line: string) => void;

export interface Simulator {
  /** Whether the model drives the run, simulating some processes and checking the others. */
  readonly isPlayed: boolean;
  /** Features of the model or the definition that the runs do not cover. */
  readonly missing: readonly string[];
  readonly scope: SimulationScope;
  /** Calls of clocks, random sources and timers in the runs so far. */
  warnings(): readonly CodeWarning[];
  /** Whether a promise from the code has used a turn after its rule returned. */
  hasFailedLate(): Promise<boolean>;
  start(seed: number, write?: TraceWriter): Pausable<Attempt>;
  /** `start`, run to its end. */
  run(seed: number, write?: TraceWriter): Attempt;
}

/** Creates a simulator. Throws `ImplementationError` if a function of the definition fails before the first step. */
export function simulatorOf(definition: Protocol, models: Models): Simulator {
  const { protocol, warnings, hasFailedLate } = guardProtocol(definition);
  const { specification } = models;
  const parameters = parametersOf(models.model);
  const isPromised = !protocol.linearizable || judged("linearizable", protocol.linearizable, parameters) !== false;
  const runs = isPlayed(protocol, models) ? walking(playWith(protocol, models)) : running(protocol, models);
  const scope = {
    hasGoal: protocol.goal !== undefined,
    hasWorkload: protocol.workload !== undefined,
    object: specification && { name: specification.name, isPromised },
  };
  return { ...runs, scope, warnings, hasFailedLate, run: (seed, write) => runToEnd(runs.start(seed, write)) };
}

/**
 * Kills the external programs that implement the protocol's processes. Call it after the last run, however that ended.
 */
export const endPrograms = (protocol: Protocol): void => abandonPrograms(codeOf(protocol));

type Runs = Omit<Simulator, "scope" | "warnings" | "hasFailedLate" | "run">;

function running(protocol: Protocol, models: Models): Runs {
  const scene = sceneOf(protocol, models);
  return {
    isPlayed: false,
    missing: scene.hazards.drift.length > 0 && !protocol.clockDrift ? ["fault drift"] : [],
    *start(seed, write) {
      if (scene.silentPilot) return attemptOfRun(scene, scene.silentPilot.seed, scene.silentPilot.run);
      const lines: string[] = [];
      const plan = drawnPlan(scene, seed);
      const run = yield* startRun(scene, { seed, plan, write: write && ((line) => lines.push(line)) });
      const trace = scene.tellsClients && write ? castClients(lines, models, protocol) : lines;
      for (const line of trace) write?.(line);
      return attemptOfRun(scene, seed, run);
    },
  };
}

function attemptOfRun(scene: Scene, seed: number, run: SimulatedRun): Attempt {
  const { chronicle: _chronicle, history: _history, time: _time, longestWait: _wait, ...attempt } = run;
  if (!run.violation) return attempt;
  const first = { plan: drawnPlan(scene, seed), run };
  const failureOf = (found: Shortened): SimulatedFailure => {
    const account = accountOfRun(found.run, found.plan, scene);
    return { seed, violation: account.violation, account: { kind: "run", run: account } };
  };
  function* shrink(): Pausable<SimulatedFailure> {
    if (hasSilentProgram(codeOf(scene.protocol))) return failureOf(first);
    return failureOf(yield* shortened(first, (plan) => startRun(scene, { seed, plan })));
  }
  return { ...attempt, failure: { original: () => failureOf(first), shrink } };
}

const walking = (play: Play): Runs => ({
  isPlayed: true,
  // The goal is not checked, because there is no way to tell when the processes that the model simulates have finished.
  missing: play.protocol.goal ? ["goal"] : [],
  *start(seed) {
    return attemptOfWalk(play, seed, yield* new ModelWalk(play).wander(seed));
  },
});

function attemptOfWalk(play: Play, seed: number, first: WalkOutcome): Attempt {
  const { steps, isActive, violation } = first;
  const attempt = { steps, isActive, operations: 0 };
  if (!violation) return attempt;
  const failureOf = (found: WalkOutcome, accountOf: typeof accountOfParting): SimulatedFailure => {
    const walk = accountOf(found.parting!, play.sides.nodes, play.sides.model);
    return { seed, violation: found.violation!, account: { kind: "walk", walk } };
  };
  function* shrink(): Pausable<SimulatedFailure> {
    if (hasSilentProgram(codeOf(play.protocol))) return failureOf(first, accountOfParting);
    return failureOf(yield* shortenedWay(first, (way) => new ModelWalk(play).retrace(way, seed)), accountOfParting);
  }
  return { ...attempt, violation, failure: { original: () => failureOf(first, briefAccountOfParting), shrink } };
}
