/**
 * Takes walks without guidance. Each step first picks an enabled action and then one of its steps, so that actions with
 * few steps are not starved by those with many.
 */
import { createGenerator, type Generator } from "./generator.ts";
import type { WalkAssignment } from "./messages.ts";
import { hashes, SeenStates } from "./seen.ts";
import { type Steps, type Walk, Walker } from "./walker.ts";

/** A walker remembers states only to keep its reports short. The receiver removes the remaining duplicates. */
const maxRememberedStates = 2 ** 16;

export class PlainWalker extends Walker {
  protected isExpanding = false;
  #seen = new SeenStates();
  readonly #stateProperties: readonly number[];
  readonly #ofSteps: readonly number[];
  /**
   * The steps of the current state, as parallel arrays: the successors' words, their actions, and whether they satisfy
   * the constraints.
   */
  #successors: Uint32Array;
  #actions: number[] = [];
  #inside: boolean[] = [];

  constructor(assignment: WalkAssignment) {
    super(assignment);
    const { assembly, metClaims } = assignment;
    this.#successors = new Uint32Array(64 * assembly.wordCount);
    this.#stateProperties = assembly.properties
      .filter(({ isStepProperty, position }) => !isStepProperty && !metClaims.has(position))
      .map(({ position }) => position);
    this.#ofSteps = assembly.properties.filter(({ isStepProperty }) => isStepProperty).map(({ position }) => position);
  }

  protected *walk(number: number): Steps<Walk> {
    const { seed, depth } = this.assignment;
    const draw = createGenerator(seed, number);
    const path = [this.drawOrigin(number, draw)];
    const words = this.adopt(path[0]!).slice();
    for (;;) {
      if (this.isPauseDue()) yield;
      this.#checkState(words);
      if (this.failure || path.length >= depth || this.isStopped) break;
      this.#expand();
      if (this.failure || this.crowded !== undefined || this.#actions.length === 0) break;
      const ordinal = this.#choose(draw);
      this.tally.taken[this.#actions[ordinal]!]! += 1;
      path.push(ordinal);
      for (let at = 0; at < words.length; at++) words[at] = this.#successors[ordinal * words.length + at]!;
      if (this.#inside[ordinal]) continue;
      // A state that fails the constraints is checked, and ends the walk.
      this.#checkState(words);
      break;
    }
    return { path, words };
  }

  protected addSuccessor(action: number): void {
    const { successor } = this.probe;
    const at = this.#actions.length * successor.length;
    if (at + successor.length > this.#successors.length) {
      const grown = new Uint32Array(2 * this.#successors.length);
      grown.set(this.#successors);
      this.#successors = grown;
    }
    this.#successors.set(successor, at);
    this.#actions.push(action);
    const inside = this.probe.inside();
    this.#inside.push(inside === 1);
    if (inside === 2) this.fail("failed constraint", 0);
    for (const position of this.#ofSteps) this.probe.properties.get(position)?.();
  }

  /** Fills the buffers with the steps of the current state. */
  #expand(): void {
    this.#actions = [];
    this.#inside = [];
    this.isExpanding = true;
    this.probe.expand();
    this.isExpanding = false;
  }

  /** Picks an enabled action uniformly, then one of its steps uniformly. */
  #choose(draw: Generator): number {
    const starts: number[] = [];
    for (const [at, action] of this.#actions.entries()) if (action !== this.#actions[at - 1]) starts.push(at);
    const block = draw(starts.length);
    const start = starts[block]!;
    const end = starts[block + 1] ?? this.#actions.length;
    return start + draw(end - start);
  }

  /** Loads a state and checks its properties. */
  #checkState(words: Uint32Array): void {
    this.load(words);
    for (const position of this.#stateProperties) {
      // A `reachable` property is not evaluated again once it has been reached.
      if (!this.tally.reached.has(position)) this.probe.properties.get(position)?.();
    }
    if (this.assignment.countsStates === false) return;
    if (this.#seen.size >= maxRememberedStates) this.#seen = new SeenStates();
    const [high, low] = hashes(words);
    if (this.#seen.add(high, low)) this.tally.fresh.push(high, low);
  }
}
