/**
 * Recognizes the timers with which a connection pool closes idle connections. Waiting for them would let every key expire
 * before `atEnd`, and some never stop. They are known by what they do: a node's timers are fired ahead of time.
 */
import { cached } from "../../base/support/index.ts";
import { abandoned } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { ColumnValue, NodeColumn } from "./node-column.ts";
import { timerKey } from "./timer-keys.ts";

/** What a node's timers will do, if it gets no other input. */
export type TimerOutlook = "nothing" | "closes" | "work";

/** Periodic timers count as idle after this many rounds without an effect. */
export const idleRounds = 40;

/** Before `until`, up to this many timers are fired, so that a scheduler that ticks each second reaches its job. */
const maxTimersBeforeUntil = 4000;

export class IdleTimers {
  /** The nodes whose periodic timers were assumed to stay idle. */
  readonly assumed = new Set<string>();
  /**
   * Set once polls have been skipped. Firing a timer ahead of a skip would cost a replay of its node, so from then on a timer
   * counts as work if its line has caused work before. That can only make a run go on until `until`.
   */
  expectsPolls = false;
  readonly #workingTimers = new Set<string>();
  readonly #outlooks = new Map<ColumnValue, TimerOutlook>();

  readonly #until: number;

  constructor({ until }: Settings) {
    this.#until = until;
  }

  isKnownToPoll(node: NodeColumn, value: ColumnValue): boolean {
    return (
      this.expectsPolls && value.loop.timers.some(({ timer }) => this.#workingTimers.has(timerKey(node, value, timer)))
    );
  }

  outlookOf(node: NodeColumn, value: ColumnValue): TimerOutlook {
    return cached(this.#outlooks, value, () => {
      const passed: ColumnValue[] = [];
      const outlook = this.#lookAhead(node, value, passed);
      if (outlook === "work") for (const one of passed) this.#outlooks.set(one, outlook);
      return outlook;
    });
  }

  /** Appends the values in which a timer is due before `until` to `passed`. */
  #lookAhead(node: NodeColumn, start: ColumnValue, passed: ColumnValue[]): TimerOutlook {
    let outlook: TimerOutlook = "nothing";
    let now = Number.NEGATIVE_INFINITY;
    for (let [value, fired] = [start, 0]; ; fired++) {
      const { timers, immediates, tasks } = value.loop;
      if (timers.length + immediates.length + tasks.length === 0) return outlook;
      const isPackages = value.state.timers.every(({ site }) => site.isInPackage);
      if (
        !isPackages ||
        tasks.length > 0 ||
        start.loop.immediates.length > 0 ||
        fired - passed.length > 25 * idleRounds
      )
        return "work";
      const isDue = Number.isFinite(this.#until) && value.due <= this.#until && passed.length < maxTimersBeforeUntil;
      if (isDue) passed.push(value);
      const untested = isDue ? timers[0] : timers.find(({ delay }) => now - start.due < idleRounds * (delay || 1));
      if (immediates.length === 0) {
        if (!untested) {
          this.assumed.add(node.name);
          return outlook;
        }
        // A timer that has had its rounds fires late. Otherwise one of a second would fire 36,000 times beside one of 15 minutes.
        now = Math.max(now, untested.due);
      }
      const { immediate, timer } = node.movesOf(value);
      const [step, ...others] = node.stepsOf(value, immediate[0] ?? timer[0]!, now);
      const effects = step!.effects.filter(({ kind }) => kind !== "setTimer" && kind !== "clearTimer");
      const isIdle = effects.every((effect) => effect.kind === "call" && effect.call === abandoned);
      if (!isIdle && immediates.length === 0) this.#workingTimers.add(timerKey(node, value, timer[0]!.argument));
      value = node.values[step!.value]!;
      if (!isIdle || others.length > 0 || !node.table.showsSameData(start.local, value.local)) return "work";
      if (effects.length > 0) outlook = "closes";
    }
  }
}
