/**
 * Tests the guess of what may grow, by replaying a run in the other instances that the author may have meant. If one of
 * them refuses the run, the pass depends on the guess. This is a test, not a proof, and it never makes a run pass.
 */

import { positionAt, type Span } from "../../../base/source/index.ts";
import { cached, shorten } from "../../../base/support/index.ts";
import { isEvaluatorLimit, type State } from "../../../checker/interpreter/index.ts";
import type { Model, Property, Resizing } from "../../../language/ir/index.ts";
import {
  countedDimensions,
  type Dimension,
  dimensionKey,
  dimensionText,
  isDeclaredAt,
  leastValue,
} from "../sizes/dimensions.ts";
import { namesDerivedFrom } from "../sizes/grow.ts";
import { isSizedBy, quoted, sizedTypesIn, storedTypesOf } from "../sizes/sized-types.ts";
import { instanceOf, type ModelSource, type ResizedLimit, type Sizes } from "../witness/instance.ts";
import { isStop, type ReplayStop } from "../witness/replayer.ts";
import type { WitnessMove, WitnessStart } from "../witness/witness.ts";
import { shortenedIn, shortenedText } from "./huge-types.ts";
import { OtherInstance } from "./other-instance.ts";
import { narrowReading, wideReading } from "./readings.ts";
import { withValue } from "./resized-types.ts";

/** Why a pass may depend on the guess. */
export interface GuessWarning {
  readonly reason: string;
  readonly advice: string;
  readonly span: Span;
  /** The line of the log at which another instance refuses it. */
  readonly line?: number | undefined;
  /** The property that is violated in another instance, if that is the reason. */
  readonly property?: string | undefined;
}

/** How far a run has come in the other instances. */
export interface Trial {
  /** By reading. Undefined once that has stopped. */
  readonly states: readonly (State | undefined)[];
  /** The state with the types as they are written, until the run outgrows them. */
  readonly written: State | undefined;
  readonly moves: number;
  readonly warning?: GuessWarning | undefined;
}

interface Reading {
  readonly instance: OtherInstance;
  /** Returns undefined if the stop says nothing about the guess. */
  explain(stop: ReplayStop, isOutgrown: boolean): string | undefined;
}

export interface GuessOptions {
  /** The properties that the check evaluates. By default, it evaluates none. */
  readonly propertiesOf?: (model: Model) => readonly Property[];
  /** The parameters whose real values the user has given. */
  readonly given?: readonly string[];
  /** Whether the run was found with types that were resized only for storage. */
  readonly isStorageOnly?: boolean;
}

const advice = "list the parameters that may grow in `grow`, and set the others to their real values";
const maxReasonLength = 160;

const isRefusal = ({ lacksRoom, failure }: ReplayStop): boolean =>
  !lacksRoom && !(failure && isEvaluatorLimit(failure));

function warningOf(assumption: string, { reason, span, property }: ReplayStop, line: number | undefined): GuessWarning {
  const place = `${span.source.path}:${positionAt(span.source, span.start).line}`;
  const refusal = `${shorten(reason.replace(/\s+/g, " "), maxReasonLength)} (${place})`;
  return { reason: `${assumption}, ${refusal}`, advice, span, line, property: property?.name };
}

export class GuessTest {
  /** The dimensions for which `leastWarning` needs the whole witness. */
  readonly counted: readonly Dimension[] = [];
  readonly #source: ModelSource;
  readonly #sizes: Sizes;
  readonly #readings: Reading[] = [];
  readonly #written: OtherInstance | undefined;
  readonly #smaller = new Map<string, OtherInstance | false>();
  #whenOutgrown: GuessWarning | undefined;

  /** `grown` is the model in which the run was found. */
  constructor(source: ModelSource, sizes: Sizes, grown: Model, options: GuessOptions = {}) {
    this.#source = source;
    this.#sizes = sizes;
    const { raised, resized } = sizes;
    if (source.grow || (resized.length === 0 && raised.every(({ from, to }) => to <= from))) return;
    const { propertiesOf = () => [], given = [], isStorageOnly } = options;
    const add = (limits: readonly ResizedLimit[], rewrite: Resizing["rewrite"], explain: Reading["explain"]): void => {
      const model = instanceOf(source, { raised, resized: limits }, { rewrite });
      if (model) this.#readings.push({ instance: new OtherInstance(model, propertiesOf(model)), explain });
    };
    const asChecked = (model: Model): Model => ({ ...model, properties: propertiesOf(model), terminal: [] });
    this.counted = countedDimensions(source, sizes, source.written.actions);
    for (const name of given) {
      const names = namesDerivedFrom(source, name);
      const types = storedTypesOf(source.written).flatMap(sizedTypesIn);
      const own = resized.filter((one) =>
        types.some((type) => isDeclaredAt(type, one) && isSizedBy(type, names, one.end)),
      );
      const kept = own.reduce((all, one) => withValue(source, all, one, one.from), sizes).resized;
      if (own[0])
        add(kept, undefined, () => `the run exceeds ${quoted(own[0]!.declaration)}, and with ${name} as it was set`);
    }
    const narrow = narrowReading(asChecked(source.written), asChecked(grown));
    const grownText = [
      ...raised.flatMap(({ name, from, to }) => (to > from ? name : [])),
      ...resized.map((one) => quoted(one.declaration)),
    ].join(", ");
    if (narrow)
      add(resized, narrow, (stop) =>
        isRefusal(stop) ? `the run passes only because ${grownText} grew: with the written size` : undefined,
      );
    const [first] = resized;
    if (!first) return;
    const wide = wideReading(source, resized);
    const exceeds = `the run exceeds ${quoted((wide?.cause ?? first).declaration)}`;
    // A reading that refuses a step which the written types allow is not what the author meant.
    const explainWide: Reading["explain"] = (stop, isOutgrown) =>
      isOutgrown && isRefusal(stop) ? `${exceeds}, and if the ranges with that end grow too` : undefined;
    if (wide) add(wide.resized, wide.rewrite, explainWide);
    if (isStorageOnly && this.counted.some((one) => !("name" in one))) add(resized, undefined, explainWide);
    const onListedKeys = (span: Span): void => {
      const reason = `the run exceeds the keys of ${quoted(span)}, which does not say what a larger key of the map starts with`;
      this.#whenOutgrown ??= { reason, advice: "write the map as a comprehension over the type of its keys", span };
    };
    instanceOf(source, sizes, { onListedKeys });
    const span = shortenedIn(grown.actions);
    if (span)
      this.#whenOutgrown ??= {
        reason: `${shortenedText(span)}, so an action saw only the declared ones`,
        advice: "give ids a symmetric type",
        span,
      };
    const written = instanceOf(source, { raised, resized: [] });
    this.#written = written && new OtherInstance(written);
  }

  /** Whether there is no other instance in which to follow a run. */
  get isIdle(): boolean {
    return this.#readings.length === 0 && !this.#written;
  }

  /** With `seeded`, the run starts with those values instead of an initial state. */
  start(chosen: WitnessStart, seeded?: State): Trial {
    const results = this.#readings.map(({ instance }) => instance.start(chosen, seeded));
    return this.#trialOf(results, this.#written?.start(chosen, seeded), 0, undefined);
  }

  follow(trial: Trial, move: WitnessMove): Trial {
    const { states, written, moves, warning } = trial;
    if (!written && (warning || states.every((state) => !state))) return trial;
    const results = states.map((state, at) => state && this.#readings[at]!.instance.follow(state, move, moves));
    const next = this.#trialOf(results, written && this.#written!.follow(written, move, moves), moves + 1, move.line);
    return warning ? { ...next, warning } : next;
  }

  /** Doubling invents values, which a loop or a quantifier sees. So this tries the least sizes that have room for the run. */
  leastWarning(start: WitnessStart, moves: readonly WitnessMove[], last: State): GuessWarning | undefined {
    for (const dimension of this.counted) {
      const instanceAt = (value: number): OtherInstance | undefined =>
        cached(this.#smaller, `${value} ${dimensionKey(dimension)}`, () => {
          const model = instanceOf(this.#source, withValue(this.#source, this.#sizes, dimension, value));
          return model ? new OtherInstance(model) : false;
        }) || undefined;
      const { from, to } = dimension;
      let stop: ReturnType<OtherInstance["replay"]>;
      const lowest = leastValue(from, to, (value) => instanceAt(value)?.hasRoom(moves, last) ?? false);
      const least = leastValue(lowest, to, (value) => {
        const own = instanceAt(value)?.replay(start, moves);
        if (!instanceAt(value) || own?.lacksRoom) return false;
        stop = own;
        return true;
      });
      if (stop && isRefusal(stop))
        return warningOf(
          `the run was checked with ${dimensionText(dimension, to)}, but with ${least}, which has room for it`,
          stop,
          stop.line,
        );
    }
    return undefined;
  }

  #trialOf(
    results: readonly (State | ReplayStop | undefined)[],
    ofWritten: State | ReplayStop | undefined,
    moves: number,
    line: number | undefined,
  ): Trial {
    const written = ofWritten && !isStop(ofWritten) ? ofWritten : undefined;
    let warning = written ? undefined : this.#whenOutgrown;
    const states = results.map((result, at) => {
      if (!result || !isStop(result)) return result;
      const assumption = this.#readings[at]!.explain(result, !written);
      if (assumption !== undefined) warning ??= warningOf(assumption, result, line);
      return undefined;
    });
    return { states, written, moves, warning };
  }
}
