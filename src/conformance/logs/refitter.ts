/** Decides how to enlarge the model after a search has exceeded it, and when to stop trying. */

import { type Expr, showType, type Type } from "../../language/ir/index.ts";
import { fixedLimitText } from "./model/enumerated-limits.ts";
import type { ModelFitter } from "./model/fitted-model.ts";
import { OutOfBounds } from "./model/out-of-bounds.ts";
import { TooFewMembers } from "./values.ts";

export class Refitter {
  /** For each source offset in the model, the first error there, before any bound was enlarged. */
  readonly firstErrors = new Map<number, string>();
  readonly #fitter: ModelFitter;
  /** For each model error message, how often the bounds were enlarged because of it. */
  readonly #errors = new Map<string, number>();

  constructor(fitter: ModelFitter) {
    this.#fitter = fitter;
  }

  /** The messages of model errors that are not caused by a bound. */
  get genuineErrors(): ReadonlySet<string> {
    return new Set([...this.#errors].filter(([, count]) => count > 2).map(([message]) => message));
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
    const fitter = this.#fitter;
    const count = this.#errors.get(problem.message) ?? 0;
    if (problem instanceof TooFewMembers) {
      const grown = count === 0 ? fitter.grow(problem.members, factor) : fitter.grow(undefined);
      this.#errors.set(problem.message, grown ? count + 1 : 2);
      return;
    }
    if (fitter.widen(problem)) return;
    const { start } = problem.failure.span;
    if (!this.firstErrors.has(start)) this.firstErrors.set(start, problem.message);
    const grown = count < 2 && (count === 0 ? fitter.grow(problem.limit, factor) : fitter.grow(undefined));
    if (!grown && fitter.widen(problem, true)) return;
    this.#errors.set(problem.message, grown ? count + 1 : 3);
  }
}

/** Describes a limit that `fixedLimitOf` found. Throws `OutOfBounds` if a parameter may still raise it. */
export function describeOrRaise(limit: Type | Expr, genuineErrors: ReadonlySet<string>): string {
  if (limit.kind === "domain") {
    const { span, of: exceeded } = limit;
    const message = `a choice is outside ${showType(exceeded)}`;
    if (!genuineErrors.has(message))
      throw new OutOfBounds({ kind: "error", rule: "range", message, span, values: [], exceeded }, false);
  }
  return fixedLimitText(limit);
}
