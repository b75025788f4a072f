/**
 * Takes steps from states in which some variables are unknown, for a key that began before the log. At first all are
 * unknown. A variable becomes known when an action requires or assigns a known value, or when an event's `set` shows it.
 * The state holds a placeholder for each unknown variable, which no step reads.
 */
import { cached } from "../../../base/support/index.ts";
import type { Machine, Refusal, State, Step, Value } from "../../../checker/interpreter/index.ts";
import type { Action, Expr, Variable } from "../../../language/ir/index.ts";
import { type Row, summaryOf, type TargetValue } from "../../matching/index.ts";
import { Comparison } from "../comparison.ts";
import type { ParsedEvent } from "../event-parser.ts";
import type { Explanation } from "../implementation-steps.ts";
import type { Item } from "../log/items.ts";
import type { Matches, Mismatch } from "../matcher.ts";
import { ConversionError } from "../model-value.ts";
import type { Moves } from "../moves.ts";
import { loggedParameters, outOfRangeParameters } from "../requested-action.ts";
import { isChange, type ValueReader } from "../values.ts";
import { hasOneSlot, type KnownPart, knownPartOf, readsUnknown } from "./known-part.ts";
import { alwaysReplaces, neverRestores, requiredValuesOf } from "./required-values.ts";

/**
 * Where in a key's life an event is possible: `first` only at its beginning, like `create`; `initial` only in an initial
 * state, but one to which the key can return, like a lock's `acquire`; or else `anywhere`, as far as is known.
 */
export type Occurrence = "first" | "initial" | "anywhere";

type EventItem = Extract<Item, { readonly kind: "event" }>;

/** The number of states that are searched for the effects of silent steps, and for a repetition of a first event. */
const maxReachedStates = 200;
const noVariables: ReadonlySet<Variable> = new Set();

export class PartialStates {
  /** The state in which every variable is unknown. */
  readonly start: State;
  readonly #moves: Moves;
  readonly #machine: Machine;
  readonly #values: ValueReader;
  readonly #initial: readonly State[];
  readonly #unknown = new WeakMap<State, ReadonlySet<Variable>>();
  readonly #parts = new Map<string, KnownPart>();
  readonly #occurrences = new Map<Action, Occurrence>();
  #reachable: readonly State[] | undefined;

  constructor(moves: Moves, values: ValueReader, initial: readonly State[]) {
    this.#moves = moves;
    this.#machine = moves.machine;
    this.#values = values;
    this.#initial = initial;
    this.start = this.#stateOf(initial[0]!, new Set(this.#machine.model.variables));
  }

  /** Copies an ordinary state. Its variables are known until silent steps reach too many states to follow. */
  from(state: State): State {
    return this.#stateOf(state, noVariables);
  }

  has(state: State): boolean {
    return this.#unknown.has(state);
  }

  /** Whether a formula can be evaluated. It always can in an ordinary state. */
  knows(state: State, formula: Expr): boolean {
    return !this.has(state) || !readsUnknown(formula, this.#unknownIn(state));
  }

  /** Names the unknown variables. Together with `Machine.key`, it identifies a state. */
  unknownKey(state: State): string {
    const unknown = this.#unknownIn(state);
    return this.#machine.model.variables.map((variable) => Number(unknown.has(variable))).join("");
  }

  /** Like `Matcher.match`. Any number of silent steps may precede the event. */
  match(state: State, item: EventItem, explained: boolean): Matches {
    const { matcher } = this.#moves.context;
    const parsed = matcher.parse(item);
    const impossible = (problem: string): Matches => ({ explanations: [], mismatches: [], refusals: [], problem });
    if ("problem" in parsed) return impossible(parsed.problem);
    try {
      const matches = this.#explain(state, parsed, matcher.member(item.event.node), explained);
      this.#moves.checkLimits(matches.refusals);
      return matches;
    } catch (problem) {
      if (problem instanceof ConversionError) return impossible(problem.message);
      throw problem;
    }
  }

  /** The steps of an action whose arguments are unknown. If one exceeds a type, what it computes is unknown. */
  unloggedSteps(state: State, action: Action): readonly Step[] {
    const { steps, refusals } = this.#take(state, action, undefined, new Map(), false);
    const isBeyondType = refusals.some(({ failure }) => failure && failure.kind !== "assertion");
    if (!isBeyondType) return steps;
    const unknown = new Set([...this.#unknownIn(state), ...summaryOf(action).writes.keys()]);
    return this.#take(this.#stateOf(state, unknown), action, undefined, new Map(), false).steps;
  }

  /** The latest occurrence among the actions that an event may stand for. */
  occurrenceOf(items: readonly EventItem[]): Occurrence {
    const all = items.flatMap((item): readonly Occurrence[] => {
      const parsed = this.#moves.context.matcher.parse(item);
      if ("problem" in parsed) return ["anywhere"];
      return parsed.sequence[0]!.map((one) => cached(this.#occurrences, one, () => this.#occurrenceOfAction(one)));
    });
    if (all.length === 0 || all.includes("anywhere")) return "anywhere";
    return all.includes("initial") ? "initial" : "first";
  }

  /**
   * The text decides the usual case: every first step replaces a value that the guard requires, and no step restores it.
   * The search of states would miss that after `if refunded = total { status := Refunded }`, which makes `status` unknown.
   */
  #occurrenceOfAction(action: Action): Occurrence {
    const { actions } = this.#machine.model;
    const isEnabled = (state: State, one: Action) => this.unloggedSteps(state, one).length > 0;
    const opening = actions.filter((one) => this.#initial.some((state) => isEnabled(state, one)));
    if (action.receives || !opening.includes(action)) return "anywhere";
    for (const required of requiredValuesOf(action))
      if (actions.every((one) => neverRestores(one, required)) && opening.every((one) => alwaysReplaces(one, required)))
        return "first";

    const stepsFrom = (state: State) => actions.flatMap((one) => this.unloggedSteps(state, one));
    this.#reachable ??= this.#reach(this.#initial, stepsFrom);
    // A step that only sends a message leaves the initial state too.
    const senders = opening.filter((one) => summaryOf(one).sends.length > 0);
    const later = [
      ...this.#reachable.filter((state) => !this.#initial.includes(state)),
      ...this.#initial
        .flatMap((state) => senders.flatMap((one) => this.unloggedSteps(state, one)))
        .map(({ target }) => target),
    ];
    if (later.some((state) => isEnabled(state, action))) return "anywhere";
    return later.flatMap(stepsFrom).some(({ target }) => isEnabled(target, action)) ? "initial" : "first";
  }

  #explain(state: State, { sequence, args, set }: ParsedEvent, self: string, explained: boolean): Matches {
    const refusals: Refusal[] = [];
    let paths = this.afterSilentSteps(state).map((target): Explanation => ({ steps: [], target }));
    for (const actions of sequence)
      paths = paths.flatMap(({ steps, target }) =>
        actions.flatMap((action) => {
          const parameters = loggedParameters(this.#values, action, args);
          const attempt = this.#take(target, action, self, parameters, explained);
          refusals.push(...outOfRangeParameters(action, self, { name: action.name, parameters }), ...attempt.refusals);
          return attempt.steps.map((step) => ({ steps: [...steps, step], target: step.target }));
        }),
      );
    const comparison = new Comparison(this.#machine, this.#values, self, undefined, explained);
    const logged = set.filter(([, json]) => !isChange(json));
    const explanations: Explanation[] = [];
    const mismatches: Mismatch[] = [];
    for (const { steps, target: computed } of paths) {
      const unknown = this.#unknownIn(computed);
      const comparable = logged.filter(([variable]) => !unknown.has(variable));
      const differences = comparison.compareLogged(comparable, state, computed, "after");
      const shown = comparison.targets(logged, [], state).filter(({ variable }) => hasOneSlot(variable));
      const failures = shown.flatMap(
        ({ variable: { type, name, span }, value }) => this.#machine.rangeError(type, value, name, span) ?? [],
      );
      const last = steps.at(-1)!;
      if (differences.length > 0) mismatches.push({ steps, differences });
      else if (failures.length > 0)
        refusals.push(
          ...failures.map((failure) => ({
            label: last.label,
            reason: failure.message,
            span: failure.span,
            values: [],
            failure,
          })),
        );
      else {
        const target = shown.length > 0 ? this.#stateOf(computed, unknown, shown) : computed;
        explanations.push({ steps: steps.with(-1, { ...last, target }), target });
      }
    }
    return { explanations, mismatches, refusals };
  }

  /** States that stand for all that any number of silent steps and faults can reach. */
  afterSilentSteps(state: State): readonly State[] {
    if (!this.#moves.hasSilent) return [state];
    const { actions, faults } = this.#moves.context.silent;
    const silent = this.#machine.model.actions.filter((action) => actions.includes(action) || faults.has(action.kind));
    const reached = this.#reach([state], (from) => silent.flatMap((action) => this.unloggedSteps(from, action)));
    if (reached.length <= maxReachedStates) return reached;
    const written = silent.flatMap((action) => [...summaryOf(action).writes.keys()]);
    return [this.#stateOf(state, new Set([...this.#unknownIn(state), ...written]))];
  }

  /** Returns the starts and the states that follow them, nearest first. It stops beyond `maxReachedStates`. */
  #reach(starts: readonly State[], stepsFrom: (state: State) => readonly Step[]): readonly State[] {
    const keyOf = (state: State) => this.unknownKey(state) + this.#machine.key(state);
    const reached = new Map(starts.map((state) => [keyOf(state), state]));
    for (const state of reached.values()) {
      if (reached.size > starts.length + maxReachedStates) break;
      for (const { target } of stepsFrom(state)) cached(reached, keyOf(target), () => target);
    }
    return [...reached.values()];
  }

  #take(state: State, whole: Action, self: string | undefined, parameters: Row, explained: boolean) {
    const given = [...parameters.keys()];
    const { action, unknown } = cached(this.#parts, `${whole.id} ${given} ${this.unknownKey(state)}`, () =>
      knownPartOf(whole, this.#unknownIn(state), given),
    );
    const { steps, refusals } = this.#machine.take(state, {
      action,
      self: action.process && self,
      parameters,
      explained,
      observe: () => ({ extent: "whole", targets: [] }),
    });
    return { steps: steps.map((step) => ({ ...step, target: this.#stateOf(step.target, unknown) })), refusals };
  }

  #unknownIn(state: State): ReadonlySet<Variable> {
    return this.#unknown.get(state) ?? noVariables;
  }

  /** Copies a state, with the `shown` values, and with placeholders for the other `unknown` variables. */
  #stateOf(source: State, unknown: ReadonlySet<Variable>, shown: readonly TargetValue[] = []): State {
    const { variables, networks } = this.#machine.model;
    const shownValue = (variable: Variable) => shown.find((one) => one.variable === variable)?.value;
    const values = variables.flatMap((variable) =>
      (variable.process?.members ?? [undefined]).map(
        (owner): Value =>
          shownValue(variable) ?? (unknown.has(variable) ? this.#initial[0]! : source).get(variable, owner),
      ),
    );
    const state = this.#machine.assemble(
      values,
      Array.from(networks, () => []),
    );
    this.#unknown.set(state, new Set([...unknown].filter((variable) => shownValue(variable) === undefined)));
    return state;
  }
}
