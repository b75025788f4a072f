/**
 * The steps that a check leaves out, because they are known to fail. A step is avoided with its arguments, in the states of
 * its position. So if `put(1)` fails on an empty store, `put(2)` is still made there, and `put(1)` everywhere else. It is
 * also avoided within an overlap, if some order takes it in such a state.
 */
import type { State } from "../../checker/interpreter/index.ts";
import { type Call, callKey, isOverlap, membersOf } from "./calls.ts";
import { type Candidate, type Effect, statesBefore, type Transitions } from "./transitions.ts";

interface Entry {
  readonly calls: readonly Call[];
  /** A race does not rule out the same calls in a row. */
  readonly isOverlap: boolean;
  /** The keys of the states. Without them, the actions are avoided with all arguments in all states. */
  readonly states: ReadonlySet<string> | undefined;
  /** For one action in all states: whether its enabled calls are meant, or else its disabled ones. */
  readonly isEnabled: boolean;
  /** Whether the call may be made, if its answer is ignored. */
  readonly onlyAnswer: boolean;
}

/** A step of a run, and the states before it. */
interface Step {
  readonly call: Call;
  readonly from: { readonly candidates: readonly Candidate[] };
}

/** The step that a failure needs. The damage of a race or of a killed start may show only at a later call. */
export const culpritIn = <One extends Step>(steps: readonly One[]): One | undefined =>
  steps.findLast(({ call }) => isOverlap(call) || call.killedAt) ?? steps.at(-1);

export class AvoidedSteps {
  readonly #transitions: Transitions;
  readonly #entries: Entry[] = [];

  constructor(transitions: Transitions) {
    this.#transitions = transitions;
  }

  add({ call, from: { candidates } }: Step, { everywhere = false, onlyAnswer = false } = {}): void {
    this.#entries.push({
      calls: membersOf(call),
      isOverlap: isOverlap(call),
      onlyAnswer,
      states: everywhere ? undefined : new Set(candidates.map(({ state }) => this.#keyOf(state))),
      isEnabled: candidates.some(({ state }) => this.#transitions.take(state, call).steps.length > 0),
    });
  }

  /** Says what to avoid of a step. `ends` returns the end of each order of its calls, which is none if the model fails. */
  partOf(candidates: readonly Candidate[], call: Call, ends: () => readonly Candidate[]): "all" | "answer" | undefined {
    const matching = this.#entries.filter((entry) => {
      const { calls, states, isEnabled } = entry;
      const { machine } = this.#transitions;
      const isLike = (known: Call, one: Call): boolean =>
        known.handled === one.handled &&
        (!known.killedAt || one.killedAt !== undefined) &&
        (!states || callKey(known, machine) === callKey(one, machine));
      if ((entry.isOverlap && !isOverlap(call)) || !hasCalls(membersOf(call), calls, isLike)) return false;
      const isKnown = (state: State): boolean => states?.has(this.#keyOf(state)) ?? true;
      const all = ends();
      if (all.length === 0) return candidates.some(({ state }) => isKnown(state));
      return all.some((end) =>
        end.effects.some(
          (effect, at) =>
            calls.some((known) => isLike(known, effect.call)) &&
            (calls[1]
              ? end.effects.slice(at + 1).some((later) => hasCalls([effect.call, later.call], calls, isLike, 2))
              : states !== undefined || isEnabled === (effect.step !== undefined)) &&
            statesBefore(end, at).some(isKnown),
        ),
      );
    });
    return matching[0] && (matching.every(({ onlyAnswer }) => onlyAnswer) ? "answer" : "all");
  }

  /** Marks the effects of an order whose answers are known to be wrong. */
  withIgnoredAnswers(end: Candidate): Candidate {
    const { machine } = this.#transitions;
    const isKnown = ({ call }: Effect, at: number): boolean =>
      this.#entries.some(
        ({ onlyAnswer, calls, states }) =>
          onlyAnswer &&
          callKey(calls[0]!, machine) === callKey(call, machine) &&
          statesBefore(end, at).some((state) => states!.has(this.#keyOf(state))),
      );
    return end.effects.some(isKnown)
      ? { ...end, effects: end.effects.map((one, at) => (isKnown(one, at) ? { ...one, ignoresAnswer: true } : one)) }
      : end;
  }

  #keyOf(state: State): string {
    return this.#transitions.describe(state).key;
  }
}

/** Whether `count` of the known calls each have a different one like them among `made`. */
function hasCalls(
  made: readonly Call[],
  known: readonly Call[],
  isLike: (known: Call, one: Call) => boolean,
  count = known.length,
): boolean {
  const left = [...made];
  const found = known.filter((call) => {
    const at = left.findIndex((one) => isLike(call, one));
    return at >= 0 && left.splice(at, 1);
  });
  return found.length >= count;
}
