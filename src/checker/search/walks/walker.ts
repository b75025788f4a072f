/**
 * Runs random walks through a compiled model, and reports on them. A walk starts in an initial state and continues until
 * no step is enabled or it reaches the maximum depth. A failure ends the walk and is recorded with its trace.
 */
import { openProbe, type Probe, type WalkImports } from "../../engine/index.ts";
import { AbstractSteps } from "../compiled/abstract-steps.ts";
import { isOfDeadlockCheck } from "../compiled/instance.ts";
import type { Generator } from "./generator.ts";
import {
  originOf,
  type WalkAssignment,
  type WalkEvent,
  type WalkFailure,
  type WalkGuide,
  type WalkReport,
  type WalkRequest,
} from "./messages.ts";
import { randomsOf } from "./randoms.ts";

/** The parts of a `WalkReport` that grow with each walk. */
interface Tally {
  walks: number;
  steps: number;
  longest: number;
  /** The probe's count of cut branches when the tally began. */
  readonly cutBefore: number;
  readonly taken: number[];
  readonly reached: Set<number>;
  readonly fresh: number[];
  readonly failures: WalkFailure[];
}

/** Work that yields when a pause is due. */
export type Steps<Result> = IterableIterator<void, Result>;

/** A finished walk. `words` is its last state, and is valid until the next walk. */
export type Walk = Pick<WalkFailure, "path" | "words">;

export abstract class Walker {
  protected readonly assignment: WalkAssignment;
  protected readonly probe: Probe;
  protected tally: Tally;
  /** The first failure of the current walk. */
  protected failure: WalkEvent | undefined;
  protected crowded: number | undefined;
  /** Is asked at each step whether to yield. */
  protected isPauseDue: () => boolean = () => false;
  /** The abstract model of each refinement, by property index. */
  readonly #abstract: ReadonlyMap<number, AbstractSteps>;
  readonly #stop: Int32Array;
  #salt = 0;

  constructor(assignment: WalkAssignment) {
    this.assignment = assignment;
    const { assembly, metClaims } = assignment;
    this.probe = openProbe(assembly, {
      emit: (action) => this.addSuccessor(action),
      reached: (property) => void this.tally.reached.add(property),
      violated: (property) => this.fail("violated", property),
      failed: (property) => void (metClaims.has(property) || this.fail("failed property", property)),
      image: (property) => this.#compare(property),
      fail: (action) => this.fail("failed action", action),
      deadlock: () => this.fail("deadlock", 0),
      crowded: (id) => this.#overflow(id),
      walk: this.loopImports?.(),
    });
    this.#abstract = new Map(
      [...assembly.images].map(([position, { abstract }]) => [position, new AbstractSteps(abstract, { isLazy: true })]),
    );
    this.#stop = new Int32Array(assignment.stop);
    this.tally = this.#newTally();
  }

  /** Runs the requested walks, ending early if the stop flag is set. */
  run(request: WalkRequest): WalkReport {
    const steps = this.steps(request, () => false);
    while (!steps.next().done);
    return this.takeReport();
  }

  /** Like `run`, but yields between two steps if `isPauseDue` says so, and leaves the results for `takeReport`. */
  *steps({ from, to, stride, guides }: WalkRequest, isPauseDue: () => boolean): Steps<void> {
    const { tally } = this;
    this.isPauseDue = isPauseDue;
    for (let walk = from; walk < to && this.crowded === undefined && !this.isStopped; walk += stride) {
      const guide = guides?.[(walk - from) / stride];
      const { path, words } = yield* this.walk(walk, guide);
      tally.walks += 1;
      tally.steps += path.length - (guide?.start?.choices.length ?? 0);
      tally.longest = Math.max(tally.longest, path.length);
      if (this.failure) tally.failures.push({ ...this.failure, walk, path, words: words.slice() });
      this.failure = undefined;
    }
  }

  /** Returns the results since the last call. It evaluates nothing, so it also works after `steps` was cancelled. */
  takeReport(): WalkReport {
    const { cutBefore, reached, fresh, ...counts } = this.tally;
    this.tally = this.#newTally();
    return {
      ...counts,
      cut: this.tally.cutBefore - cutBefore,
      reached: [...reached],
      fresh: new Uint32Array(fresh),
      crowded: this.crowded,
    };
  }

  protected abstract walk(number: number, guide: WalkGuide | undefined): Steps<Walk>;
  /** Receives each step that the probe emits. */
  protected abstract addSuccessor(action: number): void;
  /** Whether the probe is running actions, as opposed to checking a state. */
  protected abstract get isExpanding(): boolean;
  /** For a probe with the loop of guided walks: its imports, and how to end it after a failure or an overflow. */
  protected loopImports?(): WalkImports;
  protected halt?(): void;

  protected get isStopped(): boolean {
    return Atomics.load(this.#stop, 0) !== 0;
  }

  protected drawOrigin(walk: number, draw: Generator): number {
    const { initial, assembly } = this.assignment;
    return draw(initial.length) + (assembly.randomCount > 0 ? initial.length * walk : 0);
  }

  /** Adopts the salt of an origin, and returns its initial state. */
  protected adopt(origin: number): Uint32Array {
    const { index, salt } = originOf(origin, this.assignment);
    this.#salt = salt;
    return this.assignment.initial[index]!;
  }

  protected load(words: Uint32Array): void {
    this.probe.load(words);
    this.sample(words);
  }

  /** Sets the random numbers with which the steps of this state sample large ranges. */
  protected sample(words: Uint32Array): void {
    const { seed, assembly } = this.assignment;
    if (assembly.randomCount > 0) this.probe.setRandoms(randomsOf(seed, this.#salt, words, assembly.randomCount));
  }

  protected fail(notice: WalkEvent["notice"], id: number): void {
    const { assembly, deadlock } = this.assignment;
    if (!deadlock && isOfDeadlockCheck(assembly, notice, id)) return;
    this.failure ??= { notice, id, expanding: this.isExpanding };
    this.halt?.();
  }

  #overflow(id: number): void {
    this.crowded ??= id;
    this.halt?.();
  }

  /** Checks that the abstract model allows a step whose abstract state changed. */
  #compare(property: number): void {
    const answer = this.#abstract.get(property)!.allows(this.probe.images.get(property)!);
    if (answer === "refused") this.fail("violated", property);
    else if (answer !== "allowed")
      this.#overflow(this.assignment.assembly.images.get(property)!.capacityIdOffset + answer.crowded);
  }

  #newTally(): Tally {
    return {
      walks: 0,
      steps: 0,
      longest: 0,
      cutBefore: this.probe.cut(),
      taken: new Array<number>(this.assignment.assembly.actionCount).fill(0),
      reached: new Set(),
      fresh: [],
      failures: [],
    };
  }
}
