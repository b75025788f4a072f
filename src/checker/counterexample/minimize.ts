/**
 * Shortens a counterexample by removing the irrelevant steps of a random walk. It drops groups of steps of decreasing
 * size as long as the violation remains (delta debugging: Zeller and Hildebrandt, TSE 2002), then searches for
 * shortcuts between nearby states of the trace. The result is always a valid behaviour, but not necessarily a shortest
 * one.
 */
import type { Expansion, Label, Machine, State, Step } from "../interpreter/index.ts";
import type { Trace } from "./behaviours/trace.ts";
import { sameEnvelope, sameLabel } from "./match.ts";
import type { Finding } from "./verdict.ts";

export type Traced = Finding & { readonly trace: Trace };

export const isTraced = (finding: Finding): finding is Traced => "trace" in finding && finding.trace !== undefined;

/** The maximum number of states to expand for one trace. */
const defaultBudget = 20_000;
/** The limits of the search for a shortcut between two states of the trace. */
const shortcutLimits = { depth: 5, states: 400 };

/** Yields the shortest trace so far before each expansion, so that the caller can stop. */
export function minimize(finding: Traced, machine: Machine, budget = defaultBudget): Generator<Traced, Traced> {
  const minimizer = new Minimizer(finding, machine, budget);
  return minimizer.run();
}

/** The limits of `minimizeQuickly`: the number of single steps to replay, and of states to expand. */
const quickBudget = { steps: 20_000, states: 200 };

/** Like `minimize`, for models whose states are expensive to expand. Most of the work replays single steps. */
export function* minimizeQuickly(finding: Traced, machine: Machine): Generator<Traced, Traced> {
  const shorter = yield* new Minimizer(finding, machine, 0).dropSteps(quickBudget.steps);
  return yield* minimize(shorter, machine, quickBudget.states);
}

class Minimizer {
  readonly #machine: Machine;
  readonly #finding: Traced;
  readonly #expansions = new Map<string, Expansion>();
  #left: number;
  #best: Traced;

  constructor(finding: Traced, machine: Machine, budget: number) {
    this.#machine = machine;
    this.#finding = finding;
    this.#best = finding;
    this.#left = budget;
  }

  *run(): Generator<Traced, Traced> {
    let before: number;
    do {
      before = this.#steps.length;
      yield* this.#dropGroups();
      yield* this.#takeShortcuts();
    } while (this.#steps.length < before && this.#left > 0);
    return this.#best;
  }

  /** Drops each step in turn, from the last, together with the later steps that this disables. */
  *dropSteps(budget: number): Generator<Traced, Traced> {
    const { initial, model } = this.#best.trace;
    let left = budget;
    for (let before = Number.POSITIVE_INFINITY; this.#steps.length < before; ) {
      before = this.#steps.length;
      for (const size of [1, 2])
        for (let at = this.#steps.length - size; at >= 0 && left > 0; at--) {
          yield this.#best;
          const steps = this.#steps.slice(0, at);
          for (const { label } of this.#steps.slice(at + size)) {
            const step = this.#take(steps.at(-1)?.target ?? initial, label);
            if (step) steps.push(step);
            left -= 1;
          }
          this.#best = this.#asViolation({ model, initial, steps }) ?? this.#best;
        }
    }
    return this.#best;
  }

  #take(state: State, label: Label): Step | undefined {
    const { action, self, envelope, forged } = label;
    const { steps } = this.#machine.take(state, {
      action,
      self,
      parameters: new Map(label.parameters.map(({ name, value }) => [name, value])),
      envelope: envelope && ((other) => sameEnvelope(other, envelope)),
      forgeries: forged && envelope ? [envelope] : [],
    });
    return steps.find((step) => sameLabel(step.label, label) && this.#isInside(step.target));
  }

  get #steps(): readonly Step[] {
    return this.#best.trace.steps;
  }

  *#dropGroups(): Generator<Traced, void> {
    for (let size = Math.ceil(this.#steps.length / 2); size >= 1 && this.#left > 0; ) {
      let dropped = false;
      for (let start = 0; start < this.#steps.length && this.#left > 0; ) {
        const labels = this.#steps.map(({ label }) => label);
        const shorter = yield* this.#follow([...labels.slice(0, start), ...labels.slice(start + size)]);
        if (shorter && shorter.trace.steps.length < this.#steps.length) {
          this.#best = shorter;
          dropped = true;
        } else start += size;
      }
      if (size === 1 && !dropped) return;
      if (!dropped) size = Math.floor(size / 2);
      else size = Math.max(1, Math.min(size, Math.ceil(this.#steps.length / 2)));
    }
  }

  /**
   * Replays these labels, skipping those that are not enabled, and stops at the first violation. Undefined if there is
   * none.
   */
  *#follow(labels: readonly Label[]): Generator<Traced, Traced | undefined> {
    const { initial, model } = this.#best.trace;
    const steps: Step[] = [];
    let state = initial;
    for (const label of labels) {
      yield this.#best;
      const step = this.#expand(state).steps.find(
        (item) => sameLabel(item.label, label) && this.#isInside(item.target),
      );
      if (!step) continue;
      steps.push(step);
      state = step.target;
      const violation = this.#asViolation({ model, initial, steps: [...steps] });
      if (violation) return violation;
    }
    return undefined;
  }

  /** Replaces segments of the trace with shorter paths between their endpoints. */
  *#takeShortcuts(): Generator<Traced, void> {
    const { initial, model } = this.#best.trace;
    for (let from = 0; from < this.#steps.length && this.#left > 0; from++) {
      const start = from === 0 ? initial : this.#steps[from - 1]!.target;
      const later = new Map<string, number>();
      for (let at = from + 1; at < this.#steps.length; at++)
        later.set(this.#machine.key(this.#steps[at - 1]!.target), at);
      const path = yield* this.#pathTo(start, (key, depth) => {
        const at = later.get(key);
        return at !== undefined && at - from > depth ? at : undefined;
      });
      if (!path) continue;
      const steps = [...this.#steps.slice(0, from), ...path.steps, ...this.#steps.slice(path.goal)];
      const violation = this.#asViolation({ model, initial, steps });
      if (violation) this.#best = violation;
    }
  }

  /** Searches breadth-first for a nearby state that `goal` accepts. Returns the path and the result of `goal`. */
  *#pathTo(
    start: State,
    goal: (key: string, depth: number) => number | undefined,
  ): Generator<Traced, { readonly steps: readonly Step[]; readonly goal: number } | undefined> {
    const known = new Set([this.#machine.key(start)]);
    let level: { readonly state: State; readonly steps: readonly Step[] }[] = [{ state: start, steps: [] }];
    for (let depth = 1; depth <= shortcutLimits.depth; depth++) {
      const next: typeof level = [];
      for (const { state, steps } of level) {
        if (this.#left <= 0) return undefined;
        yield this.#best;
        for (const step of this.#expand(state).steps) {
          const key = this.#machine.key(step.target);
          if (known.has(key) || !this.#isInside(step.target)) continue;
          known.add(key);
          const path = [...steps, step];
          const found = goal(key, depth);
          if (found !== undefined) return { steps: path, goal: found };
          if (known.size >= shortcutLimits.states) return undefined;
          next.push({ state: step.target, steps: path });
        }
      }
      level = next;
    }
    return undefined;
  }

  #expand(state: State): Expansion {
    const key = this.#machine.key(state);
    const known = this.#expansions.get(key);
    if (known) return known;
    this.#left -= 1;
    const expansion = this.#machine.expand(state);
    this.#expansions.set(key, expansion);
    return expansion;
  }

  /** Whether a state satisfies the model's constraints. A trace may not pass through other states. */
  #isInside(state: State): boolean {
    return this.#machine.model.constraints.every((constraint) => {
      const result = this.#machine.evaluate(constraint, state);
      return "value" in result && result.value;
    });
  }

  /** Returns the finding with this trace, if the trace ends in the same violation. */
  #asViolation(trace: Trace): Traced | undefined {
    const finding = this.#finding;
    const state = trace.steps.at(-1)?.target ?? trace.initial;
    if (finding.kind === "violated") {
      const old = trace.steps.at(-2)?.target ?? trace.initial;
      const result = this.#machine.property(finding.property, state, old);
      return "value" in result && !result.value ? { ...finding, trace } : undefined;
    }
    if (finding.kind === "deadlock") {
      const isTerminal = this.#machine.model.terminal.some((formula) => {
        const result = this.#machine.evaluate(formula, state);
        return !("value" in result) || result.value;
      });
      return this.#expand(state).deadlocked && !isTerminal ? { ...finding, trace } : undefined;
    }
    if (finding.kind === "error" && finding.label) {
      const { span } = finding.failure;
      const same = this.#expand(state).failures.find(({ failure }) => failure.span === span);
      return same && { ...finding, ...same, trace };
    }
    return undefined;
  }
}
