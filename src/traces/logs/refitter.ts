/** Decides how to enlarge the model after a search has exceeded it, and when to stop trying. */

import type { Diagnostic, Span } from "../../base/source/index.ts";
import { type Expr, recordSize, showType, type Type } from "../../language/ir/index.ts";
import type { Doubt } from "../matching/index.ts";
import { errorKey, NewHints, OutOfBounds, overflowText } from "./model/out-of-bounds.ts";
import type { FittedSizes, RaisedBounds } from "./model/raised-bounds.ts";
import { exceededSizeText } from "./sizes/exceeded-size.ts";
import { TooFewMembers } from "./values.ts";
import type { ModelSource } from "./witness/instance.ts";

/** Thrown if the search is to be repeated with sizes that are known to suit the run better. */
export class BetterSizes extends NewHints {
  readonly sizes: FittedSizes;

  constructor(sizes: FittedSizes, span: Span) {
    super(span);
    this.sizes = sizes;
  }
}

const noErrors: ReadonlySet<string> = new Set();

export class Refitter {
  /** For each source offset in the model, the first error there, before any bound was enlarged. */
  readonly firstErrors = new Map<number, string>();
  readonly #bounds: RaisedBounds;
  /** For each `errorKey`, how often the bounds were enlarged because of it. */
  readonly #errors = new Map<string, number>();

  constructor({ bounds }: { readonly bounds: RaisedBounds }) {
    this.#bounds = bounds;
  }

  /** The keys of model errors that are not caused by a bound. */
  get genuineErrors(): ReadonlySet<string> {
    if (this.#errors.size === 0) return noErrors;
    return new Set([...this.#errors].filter(([, count]) => count > 2).map(([key]) => key));
  }

  /** Whether no parameter gives the type more members. */
  isFixed(problem: TooFewMembers): boolean {
    return this.#errors.get(problem.message) === 2;
  }

  /**
   * Enlarges the model, or records that no larger model avoids the problem. Either way, the caller builds the model
   * again and repeats its search.
   */
  refit(problem: OutOfBounds | TooFewMembers, factor?: number): void {
    const bounds = this.#bounds;
    if (problem instanceof BetterSizes) bounds.sizes = problem.sizes;
    if (problem instanceof NewHints) return;
    const key = problem instanceof TooFewMembers ? problem.message : errorKey(problem.failure);
    const count = this.#errors.get(key) ?? 0;
    if (problem instanceof TooFewMembers) {
      const grown = bounds.grow({ type: problem.type, limit: problem.members }, factor);
      this.#errors.set(key, grown ? count + 1 : 2);
      return;
    }
    if (bounds.resize(problem)) return;
    const { start } = problem.failure.span;
    if (!this.firstErrors.has(start)) this.firstErrors.set(start, problem.message);
    const grown = count < 2 && bounds.grow(count === 0 || problem.needed ? problem : { type: problem.type }, factor);
    this.#errors.set(key, grown ? count + 1 : 3);
  }
}

/** Says why a log or a key is undecided if the model is not valid with the sizes that it seems to need. */
export function invalidSizesText(subject: string, { lifted }: RaisedBounds, [first]: readonly Diagnostic[]): string {
  const values = lifted.map(({ name, to }) => `${name} = ${to}`).join(", ");
  return `${subject} needs larger sizes, but ${values ? `with ${values},` : "then"} ${first!.message}; set the real values with --set`;
}

/** Describes a limit that `fixedLimitOf` found. Throws `OutOfBounds` if a parameter may still raise it. */
export function describeOrRaise(
  limit: Type | Expr | Doubt,
  genuineErrors: ReadonlySet<string>,
  source: ModelSource,
): string {
  if (limit.kind === "unknown") return limit.reason;
  if (limit.kind === "retry") {
    const { failure } = limit;
    if (!failure) throw new NewHints(limit.span);
    if (!genuineErrors.has(errorKey(failure))) throw new OutOfBounds(failure);
    return overflowText(source, failure);
  }
  if ((limit.kind === "domain" || limit.kind === "range") && limit.type.kind === "set") {
    const { span } = limit;
    const exceeded = limit.kind === "domain" ? limit.of : { ...limit.type.item };
    if (limit.kind === "range") recordSize(exceeded, { declaration: span, size: span });
    const message = `a choice is outside ${showType(exceeded)}`;
    if (!genuineErrors.has(errorKey({ message, exceeded })))
      throw new OutOfBounds({ kind: "error", rule: "range", message, span, values: [], exceeded }, false);
  }
  return exceededSizeText(source, limit);
}
