/**
 * Names the bounds of a model for the verdict: by the parameters that are their limit, as in `MaxTerm = 2`, or else by
 * their source text and line.
 */

import { positionAt, type Span, spanText } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import { declaredSizeOf } from "../model/declared-sizes.ts";
import type { Action, Expr, Model, Network, Parameter } from "../model/model.ts";
import type { Type } from "../model/types.ts";
import { namesWrittenAt } from "../program/component-names.ts";
import { limitSpansOf } from "./limit-spans.ts";

/** Something that cuts steps from the search. Within one search, bounds with the same text are the same object. */
export interface Bound {
  readonly text: string;
  /** The parameters or fault budgets that set it, with their values: `MaxTerm`, `loss.total`. */
  readonly settings: readonly { readonly name: string; readonly value: string }[];
}

/** The parts of a model error that say which size was exceeded. */
interface Excess {
  readonly overflow?: { readonly network: Network };
  readonly exceeded?: Type;
  readonly span: Span;
}

/** For a step that only the model with larger bounds can take, although no single bound is seen to stop it. */
export const unknownBound: Bound = { text: "the sizes of the model's types", settings: [] };

export class BoundNames {
  readonly #model: Model;
  readonly #byCause = new Map<object, Bound>();
  readonly #byText = new Map<string, Bound>();

  constructor(model: Model) {
    this.#model = model;
  }

  /** `action` is the action that the obstacle stops. */
  ofObstacle({ formula, network }: { readonly formula?: Expr; readonly network?: Network }, action: Action): Bound {
    if (network) return this.ofNetwork(network);
    if (!formula) return unknownBound;
    const isImplicit = action.conditions.some(({ condition }) => condition === formula);
    return (isImplicit ? this.#ofBudget(formula, action) : undefined) ?? this.ofExpression(formula);
  }

  /** Names a false condition, or a domain that lacks a value. */
  ofExpression(expression: Expr): Bound {
    const limits = () => limitSpansOf(expression, (spans) => this.#parametersIn(spans));
    return cached(this.#byCause, expression, () => this.#named(limits(), expression.span));
  }

  ofFailure({ overflow, exceeded, span }: Excess): Bound {
    if (overflow) return this.ofNetwork(overflow.network);
    return (exceeded && this.ofType(exceeded)) ?? cached(this.#byCause, span, () => this.#named([], span));
  }

  /** Undefined if the type has no declared size. */
  ofType(type: Type): Bound | undefined {
    const declared = declaredSizeOf(type);
    return declared && cached(this.#byCause, type, () => this.#named([declared.size], declared.declaration));
  }

  ofNetwork(network: Network): Bound {
    const { span, capacity, capacitySetting } = network;
    return cached(this.#byCause, network, () => {
      // A model that declares no network has a default one, whose span is that of its first message.
      const limits = spanText(span).startsWith("network") ? [capacitySpanIn(span)] : [];
      if (span.component && this.#parametersIn(limits).length === 0)
        return this.#interned(`${capacitySetting} = ${capacity}`, []);
      return limits.length > 0
        ? this.#named(limits, span)
        : this.#interned(`the default network's capacity of ${capacity}`, []);
    });
  }

  /** The only comparisons with a number among the conditions of a fault are its `total` and its `atOnce`. */
  #ofBudget(condition: Expr, { kind }: Action): Bound | undefined {
    if (condition.kind !== "compare" || condition.operator !== "<" || condition.right.kind !== "literal")
      return undefined;
    const name = `${kind}.${condition.left.kind === "read" ? "total" : "atOnce"}`;
    const value = String(condition.right.value);
    return this.#interned(`${name} = ${value}`, [{ name, value }]);
  }

  /** Names a bound by the parameters that occur in `spans`. Numbers take precedence over switches. */
  #named(spans: readonly Span[], fallback: Span): Bound {
    const all = this.#parametersIn(spans);
    const numbers = all.filter(({ shown }) => Number.isSafeInteger(Number(shown)));
    const settings = (numbers.length > 0 ? numbers : all).map(({ name, shown }) => ({ name, value: shown }));
    const text = settings.map(({ name, value }) => `${name} = ${value}`).join(" and ");
    return this.#interned(text || this.#quoted(fallback), settings);
  }

  #parametersIn(spans: readonly Span[]): readonly Parameter[] {
    const { parameters } = this.#model;
    // The limit of a range such as `First..3` is the number.
    const limits = spans.filter((span) => !/\.\.\s*[1-9]\d*\]?$/.test(spanText(span).replace(/\/\/.*/g, "")));
    const names = new Set(limits.flatMap((span) => namesWrittenAt(span, parameters)));
    // After `with { Slots = MaxEpoch }`, the parameter to set is `MaxEpoch`.
    for (const name of names) {
      const { boundTo = [] } = parameters.find((one) => one.name === name) ?? {};
      const sources = parameters.filter((one) => boundTo.includes(one.name));
      if (sources.length > 0) names.delete(name);
      for (const source of sources) names.add(source.name);
    }
    return parameters.filter(({ name }) => names.has(name));
  }

  #quoted(span: Span): string {
    const { line } = positionAt(span.source, span.start);
    const file = span.source.path === this.#model.path ? "" : ` of ${span.source.path.replace(/^.*[\\/]/, "")}`;
    const text = spanText(span).replace(/\/\/.*/g, "");
    return `\`${text.replace(/\s+/g, " ").trim()}\` (line ${line}${file}${inComponent(span)})`;
  }

  #interned = (text: string, settings: Bound["settings"]): Bound =>
    cached(this.#byText, text, () => ({ text, settings }));
}

const inComponent = ({ component }: Span): string => (component ? ` in ${component.name}` : "");

/** The part of a network's declaration that has its capacity, and not its number of rounds. */
function capacitySpanIn(declaration: Span): Span {
  const found = /\bcapacity\b.*?(?=\brounds\b|$)/s.exec(spanText(declaration));
  const start = declaration.start + (found?.index ?? 0);
  return { ...declaration, start, end: start + (found?.[0].length ?? 0) };
}
