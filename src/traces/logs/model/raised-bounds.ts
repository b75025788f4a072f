/** The values of a model's bounding parameters, and its widened types, as they grow to fit a run. */
import { declaredSizeOf, type Model, type Type } from "../../../language/ir/index.ts";
import { ChoiceHints } from "../../matching/index.ts";
import type { FittedParameters } from "./bounds.ts";
import { withoutBounds } from "./lean-model.ts";
import type { OutOfBounds } from "./out-of-bounds.ts";
import { isRule, recordBoundedEnds } from "./range-rules.ts";
import { withOpenChoices } from "./widened-choices.ts";
import { isSizedBy, limitText, withWidenedTypes } from "./widened-types.ts";

export interface RaisedBound {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** Bounds stop growing at this value, unless an observed integer needs more. */
export const largestBound: number = 2 ** 20;

/** Returns the next value of a bound that is too small. */
export const doubled = (bound: number): number => Math.max(4, 2 * bound);

/** What a run has outgrown. */
export interface Excess {
  readonly type?: Type | undefined;
  readonly end?: "low" | "high";
  /** The end of the range, the capacity or the number of members, as a magnitude. */
  readonly limit?: number | undefined;
  /** The magnitude of the observed integer that has to fit. */
  readonly needed?: number | undefined;
}

export class RaisedBounds {
  readonly hints: ChoiceHints = new ChoiceHints();
  readonly #bounds = new Map<string, RaisedBound>();
  readonly #limiting: ReadonlySet<string>;
  readonly #widened = new Set<string>();

  /** Starts with the values that the parameters have in `model`. */
  constructor(model: Model | undefined, { raised, limiting }: FittedParameters) {
    this.#limiting = limiting;
    for (const name of raised) {
      const value = Number(model?.parameters.find((parameter) => parameter.name === name)?.shown);
      if (Number.isSafeInteger(value)) this.set(name, value);
    }
  }

  get all(): readonly RaisedBound[] {
    return [...this.#bounds.values()];
  }

  get lifted(): readonly RaisedBound[] {
    return this.all.filter(({ from, to }) => from !== to);
  }

  /** The types whose limits were removed because no parameter raises them, by source text and line. */
  get widened(): readonly string[] {
    return [...this.#widened];
  }

  get names(): ReadonlySet<string> {
    return new Set(this.#bounds.keys());
  }

  set(name: string, to: number): void {
    this.#bounds.set(name, { name, from: this.#bounds.get(name)?.from ?? to, to });
  }

  /** Returns to these values, without any widened type. */
  restore(values: readonly RaisedBound[]): void {
    for (const { name, to } of values) this.set(name, to);
    this.#widened.clear();
  }

  /** The bounds that occur in a type's size, or in one end of its range. */
  sizing(type: Type, end?: Excess["end"]): readonly RaisedBound[] {
    return this.all.filter(({ name }) => isSizedBy(type, new Set([name]), end));
  }

  /** Removes the remaining limits from a model that was lowered with these values. */
  applyTo(raised: Model): Model {
    const { widened } = this;
    const model = withOpenChoices(withoutBounds(raised), new Set([...this.names, ...this.#limiting]), this.hints);
    recordBoundedEnds({ ...model, actions: raised.actions });
    if (widened.length === 0) return model;
    return withWidenedTypes(model, (type, end = "high") =>
      widened.includes(limitText(type)) && !isRule(type, end) ? Infinity : 0,
    );
  }

  /**
   * Removes the limit of the exceeded type, and returns whether that is a change. A limit that a bounding parameter sets
   * is left to `grow`, unless `isLastResort`.
   */
  widen({ failure: { exceeded }, end, isLogged }: OutOfBounds, isLastResort = false): boolean {
    if (!isLogged || !exceeded || exceeded.kind === "symmetric" || !declaredSizeOf(exceeded)) return false;
    const text = limitText(exceeded);
    if (this.#widened.has(text) || (!isLastResort && isSizedBy(exceeded, this.#bounds, end))) return false;
    this.#widened.add(text);
    return true;
  }

  /**
   * Multiplies the bounds that size the type by `factor`, and then doubles them until the needed value fits. For a type
   * without a declaration, it takes the bounds near the limit, or else all. Returns false if no bound can grow.
   */
  grow({ type, end, limit = 0, needed }: Excess, factor = 2): boolean {
    const near = (distance: number) => this.all.filter(({ to }) => to === limit + distance);
    const isDeclared = type !== undefined && declaredSizeOf(type) !== undefined;
    const candidates = isDeclared
      ? this.sizing(type, end)
      : ([near(0), near(-1), near(1)].find(({ length }) => length > 0) ?? this.all);
    let hasGrown = false;
    for (const { name, to: bound } of candidates) {
      const scale = Math.max(1, limit / Math.max(1, bound));
      const isExact = isDeclared && needed !== undefined;
      const largest = isExact ? Math.floor(Number.MAX_SAFE_INTEGER / scale) : largestBound;
      if (bound >= largest) continue;
      let raised = Math.max(doubled(bound), Math.min(factor * bound, largestBound));
      // Several bounds may be factors of the limit, so each takes only its share of the way.
      while (isExact && Math.max(1, limit) * (raised / Math.max(1, bound)) ** candidates.length < needed) raised *= 2;
      this.set(name, isExact ? Math.min(raised, largest) : raised);
      hasGrown = true;
    }
    return hasGrown;
  }
}
