/** Takes guided walks with the probe's own loop (`engine/walks/loop.ts`): it sets up each walk, and reads the results. */
import { assert } from "../../../base/support/index.ts";
import {
  type CapacityOverflow,
  logEntry,
  type ProbeLoop,
  recordEntry,
  viewEntry,
  type WalkImports,
  walkFields,
  walkStatus,
} from "../../engine/index.ts";
import { seedWordsOf } from "./generator.ts";
import type { Sighting, WalkAssignment, WalkGuide, WalkReport } from "./messages.ts";
import { routeFollower } from "./route.ts";
import { type Steps, type Walk, Walker } from "./walker.ts";

/** The number of steps of a guided walk that continues from an archived state. */
const continuedSteps = 60;

export class GuidedWalker extends Walker {
  readonly #loop: ProbeLoop;
  /** The probe's memory. A word's index is its address divided by 4. */
  readonly #words: Int32Array;
  /** The choices of the walks since the last report, by number. */
  readonly #choices = new Map<number, number[]>();
  #sightings: Sighting[] = [];
  #successors = 0;
  #mustYield = false;
  #followRoute: () => boolean = () => false;
  #onSuccessor: (action: number) => void = () => {};

  constructor(assignment: WalkAssignment) {
    super(assignment);
    assert(this.probe.loop, "the probe has the loop of guided walks");
    this.#loop = this.probe.loop;
    this.#words = this.#loop.words;
    this.#words[walkFields.countsStates >> 2] = Number(assignment.countsStates !== false);
    this.#words[walkFields.hasRoute >> 2] = Number(assignment.route !== undefined);
    this.#words[walkFields.logEnd >> 2] = this.#loop.memory.log.from;
    this.#emptyViewLists();
  }

  override takeReport(): WalkReport {
    this.#readViews();
    const report = { ...super.takeReport(), sightings: this.#sightings, successors: this.#successors };
    this.#sightings = [];
    this.#successors = 0;
    this.#choices.clear();
    return report;
  }

  /** Converts the choices of a walk to indices among all steps of each state. */
  ordinalsOf([origin = 0, ...choices]: readonly number[]): readonly number[] | CapacityOverflow {
    const { actionCount } = this.assignment.assembly;
    const ordinals = [origin];
    let words = this.adopt(origin);
    for (const choice of choices) {
      let [ordinal, index] = [0, 0];
      this.#onSuccessor = (action) => {
        if (action === choice % actionCount && index++ === Math.floor(choice / actionCount)) {
          ordinals.push(ordinal);
          words = this.probe.successor.slice();
        }
        ordinal += 1;
      };
      this.load(words);
      this.probe.expand();
      if (this.crowded !== undefined) return { kind: "crowded", crowded: this.crowded };
    }
    return ordinals;
  }

  /** The path of the result holds choices (see `WalkGuide`). */
  protected *walk(number: number, guide: WalkGuide | undefined): Steps<Walk> {
    assert(guide, "a guided walk has a guide");
    const { depth } = this.assignment;
    const { exports, parent } = this.#loop;
    if (this.isPauseDue()) yield;
    const path = this.#start(number, guide);
    const end = Math.min(depth, guide.start ? path.length + continuedSteps : 2 ** 31 - 1);
    let status: number;
    do {
      status = exports.advance(end);
      this.#readLog(path);
      if (status !== walkStatus.paused) break;
      this.#makeRoomForViews();
      if (this.#mustYield) yield;
    } while (!this.isStopped);
    if (status === walkStatus.ended && !this.failure && path.length < depth) exports.expandAll();
    this.#successors += this.#words[walkFields.successors >> 2]! >>> 0;
    return { path, words: parent };
  }

  protected addSuccessor(action: number): void {
    this.#onSuccessor(action);
  }

  protected get isExpanding(): boolean {
    return this.#words[walkFields.isExpanding >> 2] !== 0;
  }

  protected override loopImports(): WalkImports {
    return {
      shouldPause: () => {
        this.#mustYield = this.isPauseDue();
        return this.#mustYield || this.isStopped;
      },
      failedConstraint: () => this.fail("failed constraint", 0),
      sample: () => this.sample(this.#loop.parent),
      followRoute: () => this.#followRoute(),
    };
  }

  protected override halt(): void {
    this.#words[walkFields.isHalted >> 2] = 1;
  }

  /** Sets up a walk and checks its first state. Returns its choices so far. */
  #start(number: number, { weights, start }: WalkGuide): number[] {
    const { seed, route } = this.assignment;
    const { exports, parent, memory } = this.#loop;
    const words = this.#words;
    exports.seed(...seedWordsOf(seed, number));
    const choices = start ? start.choices.slice() : [this.drawOrigin(number, exports.draw)];
    this.#choices.set(number, choices);
    const initial = this.adopt(choices[0]!);
    parent.set(start?.words ?? initial);
    if (route) {
      const taken = choices.slice(1).map((choice) => choice % weights.length);
      this.#followRoute = routeFollower(route, weights, taken, exports.draw, (allowed) => {
        this.#setWeights(allowed);
        return exports.drawStep() !== 0;
      });
    } else this.#setWeights(weights);
    words[walkFields.isHalted >> 2] = 0;
    words[walkFields.successors >> 2] = 0;
    words[walkFields.walk >> 2] = number;
    words[walkFields.length >> 2] = choices.length;
    words[(memory.log.from + logEntry.action) >> 2] = -1;
    exports.start();
    return choices;
  }

  #setWeights(weights: readonly number[]): void {
    const first = this.#loop.memory.weights.from >> 2;
    let total = 0;
    for (let action = 0; action < weights.length; action++) {
      this.#words[first + action] = weights[action]!;
      total += weights[action]!;
    }
    this.#words[walkFields.totalWeight >> 2] = total;
  }

  /** Moves the logged steps to `choices` and to the tally. */
  #readLog(choices: number[]): void {
    const words = this.#words;
    const { taken, fresh } = this.tally;
    const { from } = this.#loop.memory.log;
    const countsStates = this.assignment.countsStates !== false;
    for (let at = from, end = words[walkFields.logEnd >> 2]!; at < end; at += logEntry.bytes) {
      // Most states of guided walks are new, so filtering them here would not pay.
      if (countsStates) fresh.push(words[(at + logEntry.high) >> 2]!, words[(at + logEntry.low) >> 2]!);
      const action = words[(at + logEntry.action) >> 2]!;
      if (action < 0) continue;
      taken[action]! += 1;
      choices.push(action + taken.length * words[(at + logEntry.index) >> 2]!);
    }
    words[walkFields.logEnd >> 2] = from;
  }

  /** A table that is cleared only reports more states than the archive needs, so the walks do not depend on it. */
  #makeRoomForViews(): void {
    const words = this.#words;
    const { records, table, maxViews } = this.#loop.memory;
    const isTableFull = words[walkFields.viewCount >> 2]! >= maxViews;
    if (isTableFull || words[walkFields.recordsEnd >> 2] === records.to) this.#readViews();
    if (!isTableFull) return;
    words.fill(0, table.from >> 2, table.to >> 2);
    words[walkFields.viewCount >> 2] = 0;
  }

  /** Moves the visits and the recorded states of the views to `#sightings`. */
  #readViews(): void {
    const words = this.#words;
    const { memory, groupCount } = this.#loop;
    const states = new Map<number, Sighting["best"]>();
    for (let at = memory.touched.from, end = words[walkFields.touchedEnd >> 2]!; at < end; at += 4) {
      const entry = words[at >> 2]!;
      const view = words[(entry + viewEntry.key) >> 2]! - 1;
      const record = words[(entry + viewEntry.record) >> 2]!;
      if (record !== 0 && !states.has(record)) states.set(record, this.#stateAt(record));
      const visits = words[(entry + viewEntry.visits) >> 2]!;
      this.#sightings.push({ view, group: view % groupCount, visits, best: states.get(record) });
      words[(entry + viewEntry.visits) >> 2] = 0;
      words[(entry + viewEntry.record) >> 2] = 0;
    }
    this.#emptyViewLists();
  }

  #stateAt(record: number): Sighting["best"] {
    const words = this.#words;
    const walk = words[(record + recordEntry.walk) >> 2]! >>> 0;
    const state = new Uint32Array(this.assignment.assembly.wordCount);
    for (let at = 0, first = (record + recordEntry.words) >> 2; at < state.length; at++) state[at] = words[first + at]!;
    return {
      walk,
      words: state,
      choices: this.#choices.get(walk)!.slice(0, words[(record + recordEntry.length) >> 2]),
    };
  }

  #emptyViewLists(): void {
    const { records, touched } = this.#loop.memory;
    this.#words[walkFields.recordsEnd >> 2] = records.from;
    this.#words[walkFields.touchedEnd >> 2] = touched.from;
  }
}
