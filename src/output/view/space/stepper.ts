/**
 * Steps through a model manually with the interpreter: it follows a route, reports the violations at its end, and lists
 * the possible next steps.
 */

import { assert } from "../../../base/support/index.ts";
import { formatTrace, lastState, stateBeforeLast, type Trace } from "../../../checker/counterexample/index.ts";
import { checksProperty, type Job } from "../../../checker/driver/index.ts";
import {
  asSearchable,
  type Failure,
  type Machine,
  meetsClaim,
  type State,
  type Step,
} from "../../../checker/interpreter/index.ts";
import type { Property } from "../../../language/ir/index.ts";
import { alternativesIn, lineRange, stepText } from "../run/index.ts";
import type { Flaw, Offer, Route, Situation, WantedRoute } from "./data.ts";

/** An initial state or a step. Its name is formatted on demand, because there may be very many. */
interface Option {
  readonly ordinal: number;
  readonly target: State;
  readonly step?: Step;
}

type Taken = Option & { readonly name: string };

const flawOf = ({ message, span }: Failure, subject: string): Flaw => ({
  text: `${subject} fails: ${message}`,
  place: lineRange(span),
});

export class Stepper {
  readonly machine: Machine;
  readonly initial: ReturnType<Machine["initialStates"]>;
  readonly checksDeadlock: boolean;
  readonly #searchable: ReturnType<typeof asSearchable>;
  /** The last route that was followed. The next one usually shares a prefix with it. */
  readonly #known: Taken[] = [];

  constructor(job: Job, machine: Machine) {
    this.machine = machine;
    this.initial = machine.initialStates();
    this.checksDeadlock = checksProperty("deadlock", job);
    this.#searchable = asSearchable(machine);
  }

  /** Follows as much of a route as possible. */
  follow(legs: WantedRoute): { readonly route: Route; readonly trace?: Trace } {
    const taken: Taken[] = [];
    for (const [at, { ordinal, name }] of legs.entries()) {
      const known = this.#known[at];
      if (known?.ordinal !== ordinal || known.name !== (name ?? known.name)) {
        const options = this.#optionsIn(taken.at(-1)?.target);
        const candidates = [...options.slice(ordinal, ordinal + 1), ...options];
        const option = name === undefined ? options[ordinal] : candidates.find((each) => this.#nameOf(each) === name);
        if (!option) break;
        this.#known.length = at;
        this.#known.push({ ...option, name: this.#nameOf(option) });
      }
      taken.push(this.#known[at]!);
    }
    const steps = taken.flatMap(({ step }) => step ?? []);
    return {
      route: taken.map(({ ordinal, name }) => ({ ordinal, name })),
      trace: taken[0] && { model: this.machine.model, initial: taken[0].target, steps },
    };
  }

  routeOf({ initial, steps }: Trace): Route {
    const { key } = this.machine;
    const states = [initial, ...steps.map(({ target }) => target)];
    return states.map((target, at) => {
      const name = this.#nameOf({ target, step: steps[at - 1] });
      const wanted = key(target);
      const ordinal = this.#optionsIn(states[at - 1]).findIndex(
        (option) => key(option.target) === wanted && this.#nameOf(option) === name,
      );
      assert(ordinal >= 0, "a trace must be a behaviour of its model");
      return { ordinal, name };
    });
  }

  /** Describes the end of a trace. Without a trace, the choices are the initial states. */
  situation(
    trace: Trace | undefined,
    { most, words }: { readonly most: number; readonly words: string },
    numberOf: (state: State) => number | undefined,
  ): Situation {
    const { machine } = this;
    const state = trace && lastState(trace);
    const wanted = words.toLowerCase().match(/\S+/g) ?? [];
    const options = this.#optionsIn(state).filter((option) =>
      wanted.every((word) => this.#nameOf(option).toLowerCase().includes(word)),
    );
    const offer = (option: Option): Offer => ({
      ordinal: option.ordinal,
      name: this.#nameOf(option),
      changes: state && option.step ? this.#effects(state, [option.step]) : [],
      flaws: [...this.flawsOfStep(option.target, state), ...this.flawsOfState(option.target)],
      state: numberOf(option.target),
    });
    const offered = { offers: options.slice(0, most).map(offer), offerCount: options.length };
    if (!state) {
      const failures = this.initial.failures.slice(0, most).map((failure) => flawOf(failure, "initialization"));
      return { ...offered, failures, flaws: [], reached: [], cut: [], blocked: [] };
    }
    const { failures, cuts } = machine.expand(state);
    return {
      ...offered,
      flaws: [...this.flawsOfStep(state, stateBeforeLast(trace)), ...this.flawsOfState(state)],
      reached: machine.model.properties
        .filter((one) => one.kind === "reachable" && meetsClaim(machine, one, state, stateBeforeLast(trace)))
        .map(({ name }) => name),
      isOutside: !this.isInside(state),
      failures: failures.map(({ label, failure }) => flawOf(failure, stepText(label, machine))),
      cut: [...new Set(cuts.map((label) => stepText(label, machine)))],
      blocked: alternativesIn(state, machine).blocked,
    };
  }

  isInside(state: State): boolean {
    const inside = this.#searchable.inside(state);
    return "value" in inside && inside.value;
  }

  flawsOfState(state: State): readonly Flaw[] {
    const flaws = this.#violated(["invariant"], state);
    const inside = this.#searchable.inside(state);
    if ("failure" in inside) return [...flaws, flawOf(inside.failure, "a constraint")];
    if (!inside.value || !this.checksDeadlock || !this.machine.expand(state).deadlocked) return flaws;
    const terminal = this.#searchable.terminal(state);
    if ("failure" in terminal) return [...flaws, flawOf(terminal.failure, "terminal")];
    return terminal.value ? flaws : [...flaws, { text: "deadlock" }];
  }

  /** Returns the violations of the step from `old`, or without `old`, of starting in `state`. */
  flawsOfStep(state: State, old?: State): readonly Flaw[] {
    return this.#violated(old ? ["step invariant", "refinement"] : ["refinement"], state, old);
  }

  #violated(kinds: readonly Property["kind"][], state: State, old?: State): readonly Flaw[] {
    return this.machine.model.properties.flatMap((property) => {
      if (!kinds.includes(property.kind)) return [];
      const answer = this.machine.property(property, state, old);
      if ("failure" in answer) return flawOf(answer.failure, property.name);
      const text = `${property.name} ${property.kind === "refinement" ? "is not refined" : "is false"}`;
      return answer.value ? [] : { text: old ? `${text} in this step` : text, place: lineRange(property.span) };
    });
  }

  #optionsIn(state: State | undefined): readonly Option[] {
    return state
      ? this.machine.expand(state).steps.map((step, ordinal) => ({ ordinal, target: step.target, step }))
      : this.initial.states.map((target, ordinal) => ({ ordinal, target }));
  }

  #nameOf({ target, step }: Omit<Option, "ordinal">): string {
    return step ? stepText(step.label, this.machine) : this.#effects(target, []).join(", ") || "start";
  }

  /** Lists what the last step changed and sent, or without steps, the choices of the initial state. */
  #effects(initial: State, steps: readonly Step[]): readonly string[] {
    if (steps[0] && this.machine.key(steps[0].target) === this.machine.key(initial)) return ["changes nothing"];
    const row = formatTrace({ model: this.machine.model, initial, steps }, this.machine).rows.at(-1);
    const sent = row?.messages.filter(({ kind }) => kind === "sent" || kind === "dropped") ?? [];
    return [...(row?.changes ?? []), ...sent.map(({ text }) => text)];
  }
}
