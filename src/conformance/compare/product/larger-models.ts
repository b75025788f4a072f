/**
 * The larger instances of a model, without search limits, that tell a step which a bound cuts from a wrong one. Each
 * question starts from the same sizes, which grow only as that step needs, so no step affects the verdict of another.
 */
import { cached } from "../../../base/support/index.ts";
import { createMachine, type Failure, type Machine } from "../../../checker/interpreter/index.ts";
import { cuttingBoundsOf, declaredSizeOf, type Model, type Type } from "../../../language/ir/index.ts";
import {
  allowOmittingAddedKeys,
  exceedsSize,
  growthCandidates,
  OutOfBounds,
  overflowText,
  RaisedBounds,
  typesOfVariables,
  withoutBounds,
  withoutGhosts,
  withWidenedChoices,
} from "../../../traces/logs/index.ts";
import type { OpenModel } from "../../../traces/matching/index.ts";

/** Each round at least doubles a limit, and a step rarely needs more than one. */
const maxRounds = 24;

export class LargerModels<Side> {
  /** The sizes of the model that could not follow. */
  readonly own: RaisedBounds;
  /** Larger sizes, which suffice for most steps. */
  readonly enlarged: RaisedBounds;
  /** For each end of a type that a cut step has exceeded, one such failure. */
  readonly #excused = { low: new Map<Type, Failure>(), high: new Map<Type, Failure>() };
  readonly #model: Model;
  readonly #create: (machine: Machine) => Side;
  readonly #sides = new Map<string, Side | false>();
  /** The model before any type was resized for a step, by the values of the parameters. */
  readonly #firstModels = new Map<string, Model>();
  /** The values that have not fitted their types during the current question. */
  #failures: Failure[] | undefined;

  /** `model` has the sizes `bounds`. Without `grow`, any size may be the one that is too small. */
  constructor(
    model: Model,
    bounds: RaisedBounds,
    create: (machine: Machine) => Side,
    enlarge: (own: RaisedBounds) => RaisedBounds = (own) => own.enlarged(),
  ) {
    this.#model = model;
    this.#create = create;
    const { source } = bounds;
    this.own = (source.grow ? bounds : new RaisedBounds(source, growthCandidates(source))).fork({
      isStorageOnly: true,
    });
    const larger = enlarge(this.own);
    // A model may assume something about its parameters.
    this.enlarged = this.#sideOf(larger) ? larger : this.own;
  }

  /** The model with the `enlarged` sizes. */
  get first(): Side {
    return this.#sideOf(this.enlarged) as Side;
  }

  /**
   * Without `grow`, says why the search is undecided if a cut step has exceeded a size. The model itself declares that
   * `Max` only limits the search, if it has `bound version < Max`.
   */
  get exceededSize(): string | undefined {
    const { source } = this.own;
    const excused = [...this.#excused.high.values(), ...this.#excused.low.values()];
    if (source.grow || excused.length === 0) return undefined;
    const ofBounds = cuttingBoundsOf(this.#model).bounds.flatMap(({ settings }) => settings.map(({ name }) => name));
    const isDeclared = (failure: Failure): boolean =>
      this.own.sizing(failure.exceeded!, new OutOfBounds(failure).end).some(({ name }) => ofBounds.includes(name));
    const excess = excused.find((one) => !isDeclared(one));
    return excess && overflowText(source, excess);
  }

  /** Records a step that counts as cut: the code's values beyond their types, and the model's overflows of the same bound. */
  excuse(excesses: readonly Failure[], overflows: readonly Failure[] = []): void {
    for (const failure of [...excesses, ...overflows.filter((one) => exceedsSize(one, this.#model))])
      if (failure.exceeded && declaredSizeOf(failure.exceeded))
        this.#excused[new OutOfBounds(failure).end].set(failure.exceeded, failure);
  }

  /** Asks a model with the sizes `start`, and then larger ones for as long as there is no answer and a value overflows. */
  find<Answer>(ask: (side: Side) => Answer | undefined, start: RaisedBounds = this.enlarged): Answer | undefined {
    const bounds = start.fork();
    for (let round = 0; round < maxRounds; round++) {
      const side = this.#sideOf(bounds);
      const failures: Failure[] = [];
      this.#failures = failures;
      const answer = side ? ask(side) : undefined;
      this.#failures = undefined;
      if (answer !== undefined || !bounds.makeRoom(failures)) return answer;
    }
    return undefined;
  }

  /** Returns the answer of the first model in which no value overflows. */
  withRoom<Answer>(ask: (side: Side) => Answer): Answer {
    let answer: Answer;
    this.find((side) => {
      answer = ask(side);
      return undefined;
    });
    return answer!;
  }

  #sideOf(bounds: RaisedBounds): Side | false {
    return cached(this.#sides, bounds.key, () => {
      const { value } = bounds.lower();
      if (!value) return false;
      allowOmittingAddedKeys(value, this.#model);
      const first = !bounds.sizes.isStorageOnly
        ? this.#model
        : cached(this.#firstModels, `${bounds.all.map(({ to }) => to)}`, () => value);
      const model: OpenModel = {
        ...withWidenedChoices(withoutGhosts(withoutBounds(value)), bounds.source.written),
        firstTypeOf: typesOfVariables(first),
      };
      const machine = createMachine(model);
      const take: Machine["take"] = (state, filter) => {
        const attempt = machine.take(state, filter);
        for (const { failure } of attempt.refusals) if (failure?.exceeded) this.#failures?.push(failure);
        return attempt;
      };
      return this.#create({ ...machine, take });
    });
  }
}
