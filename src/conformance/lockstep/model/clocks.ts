/**
 * Timers of a node in the model, beside those of its code that are called alike. How long they take, the model says, so they have to
 * be started together: one that is not would run out at another moment than the search believes.
 */
import {
  equal,
  type Machine,
  none,
  type State,
  some,
  type Value,
  type Variant,
} from "../../../checker/interpreter/index.ts";
import { type Action, mostTicks, type Variable } from "../../../language/ir/index.ts";
import { Complaint, type Wait, waitOf } from "../../protocol/runtime/index.ts";
import type { Actor, Explained } from "./adversary.ts";

/** How long those run that have a name. */
type Waits = { readonly [name: string]: Wait } | undefined;

interface Timer {
  readonly variable: Variable;
  readonly owner: string;
}

/** What a step of the code does to its timers, by name. */
interface CodeTimers {
  readonly started: ReadonlyMap<string, unknown>;
  readonly running: ReadonlySet<string>;
}

export interface ClockDifference {
  readonly what: string;
  readonly code: string;
  readonly model: string;
  readonly variable: Variable;
}

/** How long a timer runs in the model, from the fewest ticks to the most, and in the code. */
interface Duration {
  readonly name: string;
  readonly ticks: Wait;
  readonly wait: Wait;
}

export class Clocks {
  private readonly machine: Machine;
  private readonly durations = new Map<string, Duration>();

  constructor(machine: Machine) {
    this.machine = machine;
  }

  /**
   * The states in which a timer of the code may run out: when the model's of that name has; and at any moment when that one does not
   * run, or does not exist. Then it is the code's own.
   */
  due(states: readonly State[], actor: Actor, name: string): readonly State[] {
    const timers = this.timersOf(actor).filter(({ variable }) => variable.name === name);
    return states.filter((state) => timers.every((timer) => ticksLeft(state, timer) === 0));
  }

  /** Whether the model says how long a timer of this name takes. */
  has = (actor: Actor, name: string): boolean => this.timersOf(actor).some(({ variable }) => variable.name === name);

  /** What the node has to do before time passes. */
  urgent(state: State, { parts }: Actor): Action | undefined {
    const urgent = this.machine.model.actions.filter((action) => action.urgent);
    return urgent.find((action) =>
      parts.some(
        ({ name, kind }) =>
          action.process?.name === kind.name && this.machine.take(state, { action, self: name }).steps.length > 0,
      ),
    );
  }

  /**
   * Which of two timers runs out first, the search has from the model. So a tick has to be as long for each timer that both have
   * started.
   */
  measure(found: readonly Explained[], actor: Actor, started: CodeTimers["started"], waits: Waits): void {
    for (const timer of this.timersOf(actor)) {
      const after = started.get(timer.variable.name);
      const ticks = found.map(({ state }) => ticksLeft(state, timer)).filter((left) => left > 0);
      if (ticks.length === 0 || after === undefined || (typeof after === "string" && !waits?.[after])) continue;
      const name = `${timer.owner}.${timer.variable.name}`;
      const duration: Duration = { name, ticks: [Math.min(...ticks), Math.max(...ticks)], wait: waitOf(after, waits) };
      const key = `${name} ${duration.ticks.join()} ${duration.wait.join()}`;
      if (this.durations.has(key)) continue;
      const other = [...this.durations.values()].find((one) => isShorter(one, duration) || isShorter(duration, one));
      if (other)
        throw new Complaint(`the timers ${other.name} and ${name} are not to each other as in the model`, [
          ...[other, duration].map(
            (one) => `${one.name}  ${textOf(one.ticks)} ticks, and in the code ${textOf(one.wait)} ms`,
          ),
          "why  nobody knows which of them runs out first, if a tick is not as long for both",
        ]);
      this.durations.set(key, duration);
    }
  }

  /** Timers that only one of the two has started in this step. Without an `origin`, the node was down before. */
  *differences(explained: Explained, actor: Actor, code: CodeTimers): Generator<ClockDifference> {
    const { state, origin } = explained;
    for (const timer of this.timersOf(actor)) {
      const { variable, owner } = timer;
      const left = ticksLeft(state, timer);
      // What has run out, or does not run, is the code's own.
      if (left === 0 || (!origin && variable.storage === "durable")) continue;
      const told = { what: `${owner}.${variable.name}, a timer`, variable };
      const isChanged = !origin || !equal(origin.get(variable, owner), state.get(variable, owner));
      if (code.started.has(variable.name)) {
        if (!isChanged && !this.isSetAnew(explained, timer))
          yield { ...told, code: "starts anew", model: `runs on, ${left} left` };
      } else if (isChanged)
        yield { ...told, code: code.running.has(variable.name) ? "runs on" : "does not run", model: "starts" };
      else if (!code.running.has(variable.name)) yield { ...told, code: "stops", model: `runs on, ${left} left` };
    }
  }

  /** Whether the steps have given a timer the value that it had already: they would have done so whatever it was. */
  private isSetAnew({ steps, origin }: Explained, timer: Timer): boolean {
    const left = ticksLeft(origin!, timer);
    // It has just been started: no time has passed since.
    if (left === mostTicks(timer.variable.type)) return true;
    const value = origin!.get(timer.variable, timer.owner);
    let states: readonly State[] = [this.with(origin!, timer, some(left + 1))];
    for (const { label, target } of steps) {
      const parameters = new Map(label.parameters.map((one) => [one.name, one.value]));
      const isSame = (state: State) =>
        this.machine.key(this.with(state, timer, value)) === this.machine.key(this.with(target, timer, value));
      states = states.flatMap((state) =>
        this.machine
          .take(state, { action: label.action, ...(label.self ? { self: label.self } : {}), parameters })
          .steps.map((step) => step.target)
          .filter(isSame),
      );
    }
    return states.some((state) => ticksLeft(state, timer) === left);
  }

  private with(state: State, { variable, owner }: Timer, value: Value): State {
    const { variables, networks } = this.machine.model;
    const values = variables.map((one) =>
      (one.process?.members ?? [undefined]).map((member) =>
        one === variable && member === owner ? value : state.get(one, member),
      ),
    );
    const envelopes = networks.map(({ id }) =>
      state.envelopes(id).flatMap(({ envelope, count }) => Array.from({ length: count }, () => envelope)),
    );
    return this.machine.stateWith(values, envelopes);
  }

  private timersOf({ parts }: Actor): readonly Timer[] {
    return parts.flatMap(({ name: owner, kind }) =>
      this.machine.model.variables
        .filter(({ role, process }) => role === "timer" && process?.name === kind.name)
        .map((variable) => ({ variable, owner })),
    );
  }
}

/** Whether a tick of the one is shorter than any of the other. */
const isShorter = (one: Duration, other: Duration): boolean =>
  one.wait[1] * other.ticks[1] < other.wait[0] * one.ticks[0];

const textOf = ([from, to]: Wait): string => (from === to ? `${from}` : `${from} to ${to}`);

/** 0 also when it does not run. */
function ticksLeft(state: State, { variable, owner }: Timer): number {
  const value = state.get(variable, owner) as Variant;
  return equal(value, none) ? 0 : (value.arguments.first() as number);
}
