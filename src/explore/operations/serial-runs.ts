/** The serial runs of one case: their outcomes, and the generated values that repeating them shows. */

import { epoch } from "../runtime/index.ts";
import type { RunEnd } from "../scenario/staging.ts";
import type { Explored } from "../search/exploration.ts";
import type { DerivedSystems, Variant } from "./derived-systems.ts";
import type { GeneratedValues } from "./generated-values.ts";
import { distinct } from "./lists.ts";
import { orderText } from "./race-text.ts";
import type { OutcomeReader, RunOutcome } from "./run-outcome.ts";
import { timeShift } from "./templates.ts";
import { align, type Variation } from "./variations.ts";

/** A serial run that has not passed, so that its case has nothing to be compared with. */
export interface SerialFailure extends Explored {
  readonly serialOrder: readonly string[];
}

/** Returns the outcome of one run of each order, unless that run fails. */
export type Probe = (orders: readonly (readonly string[])[]) => readonly RunOutcome[];

/** Ends a search at its first outcome. */
class FirstOutcome {
  readonly outcome: RunOutcome;

  constructor(outcome: RunOutcome) {
    this.outcome = outcome;
  }
}

const isRandom = ({ template }: Variation): boolean => template.holes.some(({ reason }) => reason === "random");

const dataKeyOf = ({ entries, hasFaults }: RunOutcome): string =>
  `${hasFaults} ${entries.map(({ key }) => key).sort()}`;

export class SerialRuns {
  readonly outcomes: RunOutcome[] = [];
  /** The searches that have passed. */
  readonly passed: Explored[] = [];
  readonly warnings: string[] = [];
  /** The outcomes of `probe`, by their orders. Undefined for a run that has failed. */
  readonly probes = new Map<string, RunOutcome | undefined>();
  readonly #systems: DerivedSystems;
  readonly #reader: OutcomeReader;
  readonly #isForRetry: boolean;
  /** For each order that has not been repeated: its first outcome without faults, and its start time. */
  readonly #unrepeated: (readonly [RunOutcome, number])[] = [];

  constructor(systems: DerivedSystems, reader: OutcomeReader, isForRetry: boolean) {
    this.#systems = systems;
    this.#reader = reader;
    this.#isForRetry = isForRetry;
  }

  get hasUnrepeated(): boolean {
    return this.#unrepeated.length > 0;
  }

  has(order: readonly string[]): boolean {
    return this.outcomes.some((outcome) => String(outcome.order) === String(order));
  }

  /** Adds the outcomes of one order. */
  async add(order: readonly string[]): Promise<SerialFailure | undefined> {
    const found: RunOutcome[] = [];
    const judge = (end: RunEnd) => void found.push(this.#reader.read(end, order, !this.#isForRetry));
    const explored = await this.#systems.explore({ kind: "serial", nodes: order, isForRetry: this.#isForRetry, judge });
    const { outcome } = explored;
    // An operation that does nothing by itself still has an outcome.
    if (outcome.verdict !== "holds" && !("cause" in outcome && outcome.cause === "nothingHappened"))
      return { ...explored, serialOrder: order };
    const plain = found.find(({ hasFaults }) => !hasFaults);
    const [unfinished] = [...(plain?.results ?? [])].find(([, result]) => !result) ?? [];
    if (!plain || unfinished !== undefined) {
      const reason = `${unfinished ?? "the run"} has not ended by the time \`until\``;
      const undecided = { verdict: "inconclusive", cause: "noEnd", reason, advice: "raise `until`" } as const;
      return { outcome: { ...outcome, ...undecided }, serialOrder: order };
    }
    this.outcomes.push(...distinct(found, dataKeyOf));
    this.passed.push(explored);
    this.#unrepeated.push([plain, outcome.bounds.now ?? epoch]);
    return undefined;
  }

  /** Runs each order once, to see what its operations do. Their outcomes explain no concurrent one. */
  async probe(orders: readonly (readonly string[])[]): Promise<SerialFailure | undefined> {
    const now = this.passed[0]!.outcome.bounds.now ?? epoch;
    for (const order of orders) {
      const found = await this.#run(order, { seed: 0, now, shifted: [] });
      if (found && "serialOrder" in found) return found;
      this.probes.set(String(order), found);
    }
    return undefined;
  }

  /** Repeats the orders that have been added, and tells `generated` what varies. */
  async repeat(generated: GeneratedValues): Promise<SerialFailure | undefined> {
    for (const [first, start] of this.#unrepeated.splice(0)) {
      const stopped = await this.#repeat(first, start + timeShift, generated);
      if (stopped) return stopped;
    }
    return undefined;
  }

  /**
   * Code that names an id, as in `/orders/1`, behaves differently with shifted sequences. So what looks random in that run
   * counts only if it also varies without the shift.
   */
  async #repeat(first: RunOutcome, now: number, generated: GeneratedValues): Promise<SerialFailure | undefined> {
    const { sequences } = generated;
    const shifted =
      sequences.length > 0 ? await this.#run(first.order, { seed: 1, now, shifted: sequences }) : undefined;
    if (shifted && "serialOrder" in shifted) return shifted;
    const withIds = shifted && align(first, shifted, sequences);
    generated.addVariations(withIds?.variations.filter((one) => !isRandom(one)) ?? []);
    if (withIds?.isComplete && !withIds.variations.some(isRandom)) return undefined;
    const second = await this.#run(first.order, { seed: 1, now, shifted: [] });
    if (second && "serialOrder" in second) return second;
    const plain = second && align(first, second, []);
    if (!second || !plain?.isComplete) {
      this.warnings.push(
        `the serial run of ${orderText(first.order)} behaves differently with other random values and times, so its generated values are known only from the schema`,
      );
      return undefined;
    }
    const varying = new Set(plain.variations.map(({ value }) => value));
    const confirmed = withIds?.isComplete ? withIds.variations.filter(({ value }) => varying.has(value)) : [];
    generated.addVariations([...confirmed, ...plain.variations]);
    generated.addConstants(first, second);
    return undefined;
  }

  /** Undefined if the run fails. A `SerialFailure` is a limit or an interrupt. */
  async #run(order: readonly string[], variant: Variant): Promise<RunOutcome | SerialFailure | undefined> {
    const isForRetry = this.#isForRetry;
    const judge = (end: RunEnd): never => {
      throw new FirstOutcome(this.#reader.read(end, order, !isForRetry));
    };
    try {
      const { outcome } = await this.#systems.explore({
        kind: "serial",
        nodes: order,
        isForRetry,
        variant,
        isShared: true,
        judge,
      });
      return outcome.verdict === "inconclusive" ? { outcome, serialOrder: order } : undefined;
    } catch (thrown) {
      if (thrown instanceof FirstOutcome) return thrown.outcome;
      throw thrown;
    }
  }
}
