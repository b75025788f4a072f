/** The formulas of one claim of progress, for all sizes or for an instance. */
import { cached } from "../../base/support/index.ts";
import type { Action, FairnessFamily, ProgressProperty } from "../../language/ir/index.ts";
import { Fairness, type State, type System, type Tail, tailsOf } from "../encoding/index.ts";
import type { Term } from "../logic/index.ts";
import { type Claim, propertyOf } from "./claims.ts";
import { isAboutSteps, type Obligations } from "./obligations.ts";

/** Any step of an action from the state `before`. It leads to `after` if all of `given` hold. */
interface Step {
  readonly after: State;
  readonly given: readonly Term[];
}

export class ProgressEncoding {
  readonly system: System;
  readonly before: State;
  readonly fairness: Fairness;
  /** Absent if the claim is that there is no deadlock. */
  readonly property: ProgressProperty | undefined;
  readonly tails: readonly Tail[];
  /** What holds of `before` if it is reachable. */
  readonly reachable: readonly Term[];
  readonly #hypotheses: readonly Claim[];
  readonly #steps = new Map<Action, Step>();

  /** `hypotheses` are invariants and step invariants, which the caller proves. */
  constructor({ system, before }: Obligations, { subject }: Claim, hypotheses: readonly Claim[]) {
    this.system = system;
    this.before = before;
    this.#hypotheses = hypotheses;
    this.fairness = new Fairness(system);
    this.property = subject.kind === "progress" ? subject.property : undefined;
    this.tails = this.property ? tailsOf(system, this.fairness, this.property) : [];
    this.reachable = this.invariants(before);
  }

  get families(): readonly FairnessFamily[] {
    return this.system.evaluator.model.progress!.fairness;
  }

  readonly invariants = (state: State): readonly Term[] => [
    ...this.system.wellTyped(state),
    ...this.#hypotheses.flatMap((one) => (isAboutSteps(one) ? [] : this.system.holds(propertyOf(one)!, state))),
  ];

  step(action: Action): Step {
    const { system, before } = this;
    return cached(this.#steps, action, () => {
      const { run, state: after } = system.step(action, before, "ignore", { certainty: "possibly", isHonest: false });
      const ofSteps = this.#hypotheses.filter(isAboutSteps).map((one) => system.holds(propertyOf(one)!, after, before));
      const mentions = this.fairness.mentions(before, run);
      return {
        after,
        given: [...this.reachable, ...system.constraints(before), ...run.assumed, ...ofSteps, ...mentions],
      };
    });
  }
}
