/**
 * Checks a witness on the plain interpreter. It takes each step from its own state, tests every choice against its
 * domain, and compares the values that the run shows. It uses nothing of the search, the solver or the fitter. So a bug
 * in those leaves a log undecided instead of passing it.
 */
import type { Span } from "../../../base/source/index.ts";
import {
  createMachine,
  type Envelope,
  equal,
  type Failure,
  type Label,
  type Machine,
  type Named,
  type State,
  type Step,
  type StepFilter,
  type Value,
} from "../../../checker/interpreter/index.ts";
import { allCodeIn, type Binder, bool, type Expr, type Model, type Property } from "../../../language/ir/index.ts";
import type { Fact, WitnessMove, WitnessStart, WitnessStep } from "./witness.ts";

/** Why a model does not follow a witness. */
export interface ReplayStop {
  readonly reason: string;
  readonly span: Span;
  readonly failure?: Failure;
}

export const isStop = (result: State | ReplayStop): result is ReplayStop => "reason" in result;

const stopAt = (failure: Failure): ReplayStop => ({
  reason: failure.message,
  span: failure.span,
  failure,
});

const pairwise = <Item>(one: readonly Item[], other: readonly Item[], test: (a: Item, b: Item) => boolean): boolean =>
  one.length === other.length && one.every((item, at) => test(item, other[at]!));

export class Replayer {
  /** Sees each step that is taken. */
  onStep: ((before: State, step: Step) => void) | undefined;
  readonly machine: Machine;
  /** The parameters and picks of all actions. */
  readonly #choices: ReadonlySet<Binder>;

  constructor(model: Model) {
    this.machine = createMachine(model);
    const picks = allCodeIn(model.actions).flatMap((code) => (code.kind === "pick" ? code.binders : []));
    this.#choices = new Set([...model.actions.flatMap(({ parameters }) => parameters), ...picks]);
  }

  /** Builds the initial state that has the chosen values, without enumerating the others. */
  start(chosen: WitnessStart): State | ReplayStop {
    const { machine } = this;
    const { variables, initializationOrder, initially } = machine.model;
    const values = new Map(variables.map((one) => [one, (one.process?.members ?? [""]).map((): Value => false)]));
    const current = (): State => machine.stateWith([...values.values()], []);
    for (const variable of initializationOrder)
      for (const [at, owner] of (variable.process?.members ?? [undefined]).entries()) {
        const { id, name, type, span, initial } = variable;
        const value =
          initial.mode === "value"
            ? machine.value(initial.value, current(), undefined, undefined, owner)
            : chosen.find((one) => one.variable.id === id && one.owner === owner)?.value;
        if (value === undefined || !machine.isOfType(type, value))
          return { reason: `${name} has no such initial value`, span };
        if (initial.mode !== "value") {
          const left: Expr = { kind: "local", local: { id: -1, name, type }, type, span };
          const isIn: Expr = { kind: "setOperation", operator: "in", left, right: initial.value, type: bool, span };
          if (machine.value(isIn, current(), undefined, new Map([[-1, value]]), owner) !== true)
            return { reason: `${name} cannot start as ${machine.show(value)}`, span };
        }
        values.get(variable)![at] = value;
      }
    const state = current();
    const unmet = initially.find((formula) => machine.value(formula, state) !== true);
    return unmet ? { reason: "`initially` is false", span: unmet.span } : state;
  }

  /** Returns the state after a move. `check` sees each step, and may end the replay. */
  follow(
    start: State,
    { steps, facts }: WitnessMove,
    check?: (state: State, old: State, step: number) => ReplayStop | undefined,
  ): State | ReplayStop {
    let state = start;
    for (let at = 0; at < steps.length; at++) {
      const next = this.#take(state, steps[at]!);
      if (isStop(next)) return next;
      const stop = check?.(next, state, at);
      if (stop) return stop;
      state = next;
    }
    for (const fact of facts) {
      const stop = this.#contradiction(fact, start, state);
      if (stop) return stop;
    }
    return state;
  }

  /** The first of the properties that is false in a state, or in the step from `old`. */
  violation(properties: readonly Property[], state: State, old?: State): ReplayStop | undefined {
    for (const property of properties) {
      if (property.kind === "step invariant" && !old) continue;
      const result = this.machine.property(property, state, old);
      if ("failure" in result) return stopAt(result.failure);
      if (!result.value) return { reason: `${property.name} is violated`, span: property.span };
    }
    return undefined;
  }

  #contradiction({ variable, owner, when, valueFrom }: Fact, before: State, after: State): ReplayStop | undefined {
    // A delta is applied to this model's own value, so that a long sequence is compared only where it has changed.
    const shown = valueFrom(before.get(variable, owner));
    if (shown !== undefined && equal((when === "before" ? before : after).get(variable, owner), shown))
      return undefined;
    return { reason: `${variable.name} has another value`, span: variable.span };
  }

  #take(state: State, { label, sent, queue }: WitnessStep): State | ReplayStop {
    const action = this.machine.model.actions[label.action.id]!;
    const chosen = label.picks.length === 0 ? label.parameters : [...label.parameters, ...label.picks];
    let outside: ReplayStop | undefined;
    const candidates: StepFilter["candidates"] = (binder, domain) => {
      if (!this.#choices.has(binder)) return undefined;
      const { span } = binder.domain;
      const values: Value[] = [];
      for (const { name, value } of chosen) {
        if (name !== binder.local.name || values.some((other) => equal(other, value))) continue;
        if (domain.has(value)) values.push(value);
        else outside = { reason: `${name} cannot be ${this.machine.show(value)}`, span };
      }
      return values;
    };
    const envelope = this.#envelopeOf(label);
    const { steps, refusals } = this.machine.take(state, {
      action,
      self: label.self,
      envelope: envelope && ((other) => this.#isSameEnvelope(other, envelope)),
      sought: envelope,
      forgeries: label.forged ? [envelope!] : [],
      candidates: chosen.length > 0 ? candidates : undefined,
    });
    const isSameChoice = (one: Named, other: Named): boolean => equal(one.value, other.value);
    const matching = steps.filter(
      (step) =>
        step.label.forged === label.forged &&
        pairwise(step.label.parameters, label.parameters, isSameChoice) &&
        pairwise(step.label.picks, label.picks, isSameChoice) &&
        pairwise(step.sent, sent, (one, other) => this.#isSameEnvelope(one.envelope, other.envelope)),
    );
    const hasQueue = ({ target }: (typeof steps)[number]): boolean =>
      pairwise(target.envelopes(envelope!.message.network), queue!, (a, b) =>
        this.#isSameEnvelope(a.envelope, b.envelope),
      );
    const step = queue && matching.length > 1 ? matching.find(hasQueue) : matching[0];
    if (step) {
      this.onStep?.(state, step);
      return step.target;
    }
    const failure = refusals.find((one) => one.failure)?.failure;
    if (failure) return stopAt(failure);
    const { reason, span } = refusals[0] ?? { reason: `\`${action.name}\` has another effect`, span: action.span };
    return outside ?? { reason, span };
  }

  #envelopeOf({ envelope }: Label): Envelope | undefined {
    const message = envelope && this.machine.model.messages.find(({ id }) => id === envelope.message.id);
    return message && { message, from: envelope.from, to: envelope.to, fields: envelope.fields };
  }

  #isSameEnvelope(one: Envelope, other: Envelope): boolean {
    const isSameChannel = one.message.id === other.message.id && one.from === other.from && one.to === other.to;
    return isSameChannel && equal(one.fields, other.fields);
  }
}

/** The reason why a run whose witness fails is not a pass. */
export const replayFailureText = ({ reason }: Pick<ReplayStop, "reason">, line?: number): string =>
  `the path that the search found does not replay on the model${line ? ` at line ${line}` : ""}: ${reason}`;
