/**
 * Collects what the symbolic execution of one step finds: what it assumes, how it can fail, and what its loops must
 * preserve. Each fact holds only under a path, the condition that control reaches the statement.
 */
import type { Span } from "../../base/source/index.ts";
import type { LoopInvariant } from "../../language/ir/index.ts";
import { all, and, implies, not, type Term, True, uniqueSuffix } from "../logic/index.ts";
import { refuse } from "./limits.ts";
import { arbitrary, someValue } from "./quantifiers.ts";
import type { Shape } from "./shapes.ts";
import type { Value } from "./values.ts";

/**
 * What a run does with model errors. With `ignore`, an expression that fails has some value. With `collect`, the run
 * lists the ways to fail. With `exclude`, it assumes that none occurs. `critical` collects only the failures that every proof
 * must exclude, and ignores the others.
 */
export type ErrorMode = "ignore" | "collect" | "exclude" | "critical";

export interface LoopObligation {
  readonly invariant: LoopInvariant;
  readonly assumed: readonly Term[];
  readonly goal: Term;
}

/** The values of a run's choices. `site` is the piece of code that chooses. */
type Chooser = (shape: Shape, name: string, site: object, isBoxed: boolean) => Value;

export class Run {
  readonly assumed: Term[] = [];
  readonly errors: Term[] = [];
  /** The conditions under which a bound cuts the step. */
  readonly cuts: Term[] = [];
  readonly obligations: LoopObligation[] = [];
  /** The loops without an invariant that may do anything to their variables. */
  readonly approximatedLoops = new Set<Span>();
  /** Set if the result is used under a negation or a quantifier, where a superset of the steps would be wrong. */
  readonly mustBeExact: boolean;
  readonly #choose: Chooser;
  #errorMode: ErrorMode;

  constructor(errorMode: ErrorMode, mustBeExact: boolean, choose: Chooser) {
    this.#errorMode = errorMode;
    this.mustBeExact = mustBeExact;
    this.#choose = choose;
  }

  /** A run whose choices are new constants. */
  static withConstants(errorMode: ErrorMode): Run {
    let count = 0;
    return new Run(errorMode, false, (shape, name, _, isBoxed) =>
      arbitrary(shape, { name: `${name}.${count++}`, operands: [] }, isBoxed),
    );
  }

  /** Whether `attempt` holds for some values of its choices. A first run finds their shapes. */
  static forSomeChoices(errorMode: ErrorMode, attempt: (run: Run) => Term): Term {
    const shapes = new Map<object, Shape>();
    attempt(
      new Run(errorMode, true, (shape, _, site) => {
        if (shapes.has(site)) refuse("a repeated `pick` under `urgent`, `enabled` or `refines`");
        shapes.set(site, shape);
        return arbitrary(shape, { name: `sample${uniqueSuffix()}`, operands: [] }, true);
      }),
    );
    const sites = [...shapes];
    const from = (chosen: ReadonlyMap<object, Value>): Term => {
      const next = sites[chosen.size];
      if (next) return someValue(next[1], (value) => from(new Map(chosen).set(next[0], value)));
      return attempt(new Run(errorMode, true, (_shape, _name, site) => chosen.get(site)!));
    };
    return from(new Map());
  }

  get errorMode(): ErrorMode {
    return this.#errorMode;
  }

  /**
   * Runs `execute`, whose failures every proof must exclude if `isCritical`. One in a ghost update or a loop invariant
   * would hide the later steps of the model that the proof is about.
   */
  critically<T>(isCritical: boolean, execute: () => T): T {
    const outer = this.#errorMode;
    if (isCritical && outer === "critical") this.#errorMode = "collect";
    const result = execute();
    this.#errorMode = outer;
    return result;
  }

  /** A run for one iteration of a loop, with the assumptions that are given. */
  nested(assumed: readonly Term[]): Run {
    const run = new Run(this.errorMode, this.mustBeExact, this.#choose);
    run.assumed.push(...assumed);
    return run;
  }

  /** The caller assumes that the value is in its set, or fits its shape. */
  choose(shape: Shape, name: string, site: object, isBoxed = true): Value {
    return this.#choose(shape, name, site, isBoxed);
  }

  assume(path: Term, condition: Term): void {
    this.assumed.push(implies(path, condition));
  }

  /** It is a model error if the condition is false. It is built only if the run needs it. */
  check(path: Term, condition: () => Term): void {
    if (this.errorMode === "exclude") this.assume(path, condition());
    if (this.errorMode !== "collect") return;
    const isFine = condition();
    if (isFine !== True) this.errors.push(this.reached(and(path, not(isFine))));
  }

  /** Like `check`, for a condition that later code relies on. No step continues after a model error. */
  enforce(path: Term, condition: Term): void {
    this.check(path, () => condition);
    this.assume(path, condition);
  }

  /** Whether the step gets this far, and `condition` holds. */
  reached(condition: Term = True): Term {
    return all([...this.assumed, condition]);
  }

  /** Records that the encoding has more steps than the model. */
  approximate(construct: string): void {
    if (this.mustBeExact) refuse(`${construct} under \`urgent\`, \`enabled\` or \`refines\``);
  }
}
