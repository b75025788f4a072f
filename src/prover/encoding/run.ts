/**
 * Collects what the symbolic execution of one step finds: what it assumes, how it can fail, and what its loops must
 * preserve. Each fact holds only under a path, the condition that control reaches the statement.
 */
import type { Span } from "../../base/source/index.ts";
import type { Local, LoopInvariant, Message } from "../../language/ir/index.ts";
import { all, and, implies, not, type Term, True, uniqueSuffix } from "../logic/index.ts";
import { refuse } from "./limits.ts";
import type { Sending } from "./loop-sends.ts";
import { arbitrary, everyValue, someValue, type Test } from "./quantifiers.ts";
import type { SetChange } from "./set-updates.ts";
import type { Shape } from "./shapes.ts";
import type { State } from "./state.ts";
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

/** How a proof of progress reads a step. */
export interface StepReading {
  /**
   * `possibly`: the step may exist for some capacity of the networks. `surely`: it exists for every capacity, and needs
   * no help from a Byzantine process. `surely or cut`: the same, but a full network may cut it.
   */
  readonly certainty: "possibly" | "surely" | "surely or cut";
  /** Set for a step that counts for fairness or against a deadlock, which never receives a forged message. */
  readonly isHonest: boolean;
  /** The values that a fairness condition gives to the process, to parameters and to the sender. */
  readonly keys?: ReadonlyMap<Local | "self", Value>;
}

/** The values of a run's choices. `site` is the piece of code that chooses. */
type Chooser = (shape: Shape, name: string, site: object, isBoxed: boolean) => Value;

const isDrop = (site: object): boolean => "kind" in site && site.kind === "send";

export class Run {
  readonly assumed: Term[] = [];
  readonly errors: Term[] = [];
  /** The conditions under which a bound cuts the step. */
  readonly cuts: Term[] = [];
  readonly obligations: LoopObligation[] = [];
  /** What has been inserted into sets and removed from them, in order. A loop combines those of its iterations. */
  readonly setChanges: SetChange[] = [];
  /** What has been sent. A loop combines what its iterations send. */
  readonly sendings: Sending[] = [];
  /** The loops without an invariant that may do anything to their variables. */
  readonly approximatedLoops = new Set<Span>();
  /** Set if the result is used under a negation or a quantifier, where a superset of the steps would be wrong. */
  readonly mustBeExact: boolean;
  /** Absent in a proof of safety. */
  readonly reading: StepReading | undefined;
  /** The envelopes that the step may send or receive outside its loops, unless they hold collections. `some` tests them. */
  readonly envelopes: { readonly message: Message; some(test: Test): Term }[] = [];
  /** The state directly after the handler has taken its message out of this network. */
  vacated: { readonly network: number; readonly state: State } | undefined;
  /** Set for an iteration that does not see what the other iterations send. */
  isNested = false;
  readonly #choose: Chooser;
  #errorMode: ErrorMode;

  constructor(errorMode: ErrorMode, mustBeExact: boolean, choose: Chooser, reading?: StepReading) {
    this.reading = reading;
    this.#errorMode = errorMode;
    this.mustBeExact = mustBeExact;
    this.#choose = choose;
  }

  /** A run whose choices are new constants, with names that start with `prefix`. */
  static withConstants(errorMode: ErrorMode, reading?: StepReading, prefix = ""): Run {
    let count = 0;
    const choose: Chooser = (shape, name, _, isBoxed) =>
      arbitrary(shape, { name: `${prefix}${name}.${count++}`, operands: [] }, isBoxed);
    return new Run(errorMode, false, choose, reading);
  }

  /**
   * Whether `attempt` holds for some values of its choices. A first run finds their shapes. A step that must surely exist
   * cannot choose which messages a full network drops, so `attempt` must hold for all of those choices.
   */
  static forSomeChoices(errorMode: ErrorMode, attempt: (run: Run) => Term, reading?: StepReading): Term {
    const shapes = new Map<object, Shape>();
    const runWith = (choose: Chooser) => new Run(errorMode, true, choose, reading);
    const first: Run = runWith((shape, _, site) => {
      if (shapes.has(site))
        first.approximate(isDrop(site) ? "a repeated `send` with `overflow drop`" : "a repeated `pick`");
      shapes.set(site, shape);
      return arbitrary(shape, { name: `sample${uniqueSuffix()}`, operands: [] }, true);
    });
    attempt(first);
    const sites = [...shapes].sort(([a], [b]) => Number(isDrop(a)) - Number(isDrop(b)));
    const from = (chosen: ReadonlyMap<object, Value>): Term => {
      const next = sites[chosen.size];
      if (!next) return attempt(runWith((_shape, _name, site) => chosen.get(site)!));
      const quantifier = first.isSure && isDrop(next[0]) ? everyValue : someValue;
      return quantifier(next[1], (value) => from(new Map(chosen).set(next[0], value)));
    };
    return from(new Map());
  }

  /** Whether the run may describe only steps that exist for every capacity. */
  get isSure(): boolean {
    return this.reading !== undefined && this.reading.certainty !== "possibly";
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
    const run = new Run(this.errorMode, this.mustBeExact, this.#choose, this.reading);
    run.isNested = true;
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
    // A proof of progress assumes `noModelError`, so it need not show again that the step gets past this.
    if (!this.isSure) this.assume(path, condition);
  }

  /** Whether the step gets this far, and `condition` holds. */
  reached(condition: Term = True): Term {
    return all([...this.assumed, condition]);
  }

  /** Records that the encoding has more steps than the model. */
  approximate(construct: string): void {
    const place = this.reading ? "in an action that progress depends on" : "under `urgent`, `enabled` or `refines`";
    if (this.mustBeExact) refuse(`${construct} ${place}`);
  }
}
