/**
 * The steps that a check leaves out, because they are known to fail. A step is avoided with its arguments, in the states of
 * its position, and only after the call that led there. So if `refund` fails after `pay(Voucher)`, it is still made after
 * `pay(Card)`, and at all other positions. It is also avoided within an overlap, if some order takes it in such a state.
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
  /** The key of the call that led to the position. Without it, any route counts. */
  readonly after: string | undefined;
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

const routeSeparator = "\0";

/** The key of a position, whichever call has led to it. */
export const withoutRoute = ({ key }: { readonly key: string }): string => key.split(routeSeparator, 1)[0]!;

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
      after: everywhere || isOverlap(call) || call.killedAt ? undefined : this.#arrivalKeys(candidates).at(-1),
      states: everywhere ? undefined : new Set(candidates.map(({ state }) => this.#keyOf(state))),
      isEnabled: candidates.some(({ state }) => this.#transitions.take(state, call).steps.length > 0),
    });
  }

  /** The calls of the latest step that has changed the state. There are none at the start of a run. */
  arrivalAt(candidates: readonly Candidate[]): readonly Call[] {
    let at = candidates[0]!;
    while (at.previous && this.#keyOf(at.previous.state) === this.#keyOf(at.state)) at = at.previous;
    return at.effects.map(({ call }) => call);
  }

  #arrivalKeys(candidates: readonly Candidate[]): readonly string[] {
    const keys = this.arrivalAt(candidates).map((call) => callKey(call, this.#transitions.machine));
    return keys.length > 0 ? keys : [""];
  }

  /** Tells a position apart from the same one after other calls, if something is avoided only on this route. */
  routeMark(candidates: readonly Candidate[]): string {
    if (this.#entries.length === 0) return "";
    const here = this.#entries.filter(
      ({ after, states }) => after !== undefined && candidates.some(({ state }) => states!.has(this.#keyOf(state))),
    );
    const arrival = here.length > 0 ? this.#arrivalKeys(candidates) : [];
    return [
      ...new Set(here.flatMap(({ after }) => (arrival.includes(after!) ? `${routeSeparator}${after}` : []))),
    ].join("");
  }

  /** Says what to avoid of a step. `ends` returns the end of each order of its calls, which is none if the model fails. */
  partOf(candidates: readonly Candidate[], call: Call, ends: () => readonly Candidate[]): "all" | "answer" | undefined {
    const matching = this.#entries.filter((entry) => {
      const { calls, states, isEnabled, after } = entry;
      const { machine } = this.#transitions;
      const isLike = (known: Call, one: Call): boolean =>
        known.handled === one.handled &&
        (!known.killedAt || one.killedAt !== undefined) &&
        (!states || callKey(known, machine) === callKey(one, machine));
      if ((entry.isOverlap && !isOverlap(call)) || !hasCalls(membersOf(call), calls, isLike)) return false;
      const isAlone = !isOverlap(call) && candidates.every(({ pending }) => pending.length === 0);
      if (after !== undefined && isAlone && !this.#arrivalKeys(candidates).includes(after)) return false;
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
