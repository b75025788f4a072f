/**
 * Takes steps from states in which some variables are unknown, for a key that began before the log. Such a key starts in
 * any state that the model can reach. Variables with too many values to follow are unknown there, until an action
 * requires or assigns a known value, or an event's `set` shows one. The state holds a placeholder for each unknown
 * variable, which no step reads.
 *
 * A state has a *doubt* if it stands for steps beyond a size of the model or a limit of this search. A key that fails in
 * those states too certainly fails, but one that needs them is undecided.
 */
import { cached } from "../../../base/support/index.ts";
import {
  isEvaluatorLimit,
  type Machine,
  type Refusal,
  type State,
  type Step,
  type Value,
} from "../../../checker/interpreter/index.ts";
import {
  type Action,
  allCodeIn,
  type Code,
  cardinality,
  declaredSizeOf,
  type Expr,
  type Type,
  type Variable,
} from "../../../language/ir/index.ts";
import { type OpenModel, type Row, summaryOf, type TargetValue } from "../../matching/index.ts";
import { Comparison } from "../comparison.ts";
import type { ParsedEvent } from "../event-parser.ts";
import type { Explanation } from "../implementation-steps.ts";
import type { Item } from "../log/items.ts";
import type { Matches, Mismatch } from "../matcher.ts";
import { breaksDeclaredRule, breaksRule } from "../model/out-of-bounds.ts";
import type { RaisedBounds } from "../model/raised-bounds.ts";
import { ConversionError } from "../model-value.ts";
import type { Moves } from "../moves.ts";
import { loggedParameters, outOfRangeParameters } from "../requested-action.ts";
import { variesWith } from "../sizes/dimensions.ts";
import { exceededSizeText } from "../sizes/exceeded-size.ts";
import { sizedTypesIn } from "../sizes/sized-types.ts";
import { isChange, type ValueReader } from "../values.ts";
import {
  coarsePartOf,
  hasSize,
  type Knowledge,
  type KnownPart,
  knownPartsOf,
  maxWays,
  readsUnknown,
  slotCountOf,
} from "./known-part.ts";
import type { Ranges } from "./known-ranges.ts";
import { alwaysReplaces, neverRestores, requiredValuesOf } from "./required-values.ts";

/**
 * Where in a key's life an event is possible: `first` only at its beginning, like `create`; `initial` only in an initial
 * state, but one to which the key can return, like a lock's `acquire`; or else `anywhere`, as far as is known.
 */
export type Occurrence = "first" | "initial" | "anywhere";

type EventItem = Extract<Item, { readonly kind: "event" }>;

interface Uncertainty {
  readonly unknown: ReadonlySet<Variable>;
  readonly ranges?: Ranges | undefined;
  readonly doubt?: string | undefined;
}

/** How an action is taken. An event has `self`, and may have `parameters`. */
interface Request {
  readonly self?: string;
  readonly parameters?: Row;
  readonly explained?: boolean;
  /** See `Knowledge`. */
  readonly isRepeated?: boolean;
}

/** The number of states that are searched for the start of a key, and for the effects of silent steps. */
const maxReachedStates = 1000;
/** The number of values up to which each value of a variable or a choice is tried. */
const maxTriedValues = 32;
const maxCachedStates = 10_000;
const certain: Uncertainty = { unknown: new Set() };

export class PartialStates {
  readonly #moves: Moves;
  readonly #machine: Machine;
  readonly #values: ValueReader;
  readonly #bounds: RaisedBounds;
  readonly #initial: readonly State[];
  readonly #uncertainties = new WeakMap<State, Uncertainty>();
  readonly #parts = new Map<string, readonly KnownPart[]>();
  readonly #occurrences = new Map<Action, Occurrence>();
  /** By the key of a state: the states after one silent step. */
  readonly #silentTargets = new Map<string, readonly State[]>();
  #cachedBeginnings: readonly State[] | undefined;
  #cachedStarts: ReadonlySet<State> | undefined;

  constructor(moves: Moves, values: ValueReader, bounds: RaisedBounds, initial: readonly State[]) {
    this.#moves = moves;
    this.#machine = moves.machine;
    this.#values = values;
    this.#bounds = bounds;
    this.#initial = initial;
  }

  /** States that stand for all in which a key may be when the log starts. */
  get starts(): ReadonlySet<State> {
    const { actions } = this.#machine.model;
    this.#cachedStarts ??= new Set(this.#reach(this.#beginnings, actions, (state) => this.#targets(state, actions)));
    return this.#cachedStarts;
  }

  /** The initial states of a model of any size. */
  get #beginnings(): readonly State[] {
    if (this.#cachedBeginnings) return this.#cachedBeginnings;
    const { variables } = this.#machine.model;
    const unknown = new Set(
      variables.filter(
        ({ type, initial: { mode, value } }) =>
          this.#dependsOnSize(value) || (mode !== "value" && !this.#isSmall(type)),
      ),
    );
    for (const variable of unknown)
      for (const one of variables) if (readsUnknown(one.initial.value, new Set([variable]))) unknown.add(one);
    const states = this.#initial.map((state) => this.#stateOf(state, { unknown }));
    this.#cachedBeginnings = [...new Map(states.map((state) => [this.#keyOf(state), state])).values()];
    return this.#cachedBeginnings;
  }

  /** Copies an ordinary state. Its variables are known until silent steps change them. */
  from(state: State): State {
    return this.#stateOf(state, certain);
  }

  doubtAbout(state: State): string | undefined {
    return this.#uncertaintyOf(state).doubt;
  }

  has(state: State): boolean {
    return this.#uncertainties.has(state);
  }

  /** Whether a formula can be evaluated. It always can in an ordinary state. */
  knows(state: State, formula: Expr): boolean {
    return !this.has(state) || !readsUnknown(formula, this.#uncertaintyOf(state).unknown);
  }

  /** Names the unknown variables, their ranges and any doubt. Together with `Machine.key`, it identifies a state. */
  unknownKey(state: State): string {
    const { unknown, ranges = [], doubt } = this.#uncertaintyOf(state);
    const flags = this.#machine.model.variables.map((variable) => Number(unknown.has(variable))).join("");
    return `${doubt ? "?" : ""}${flags}${Array.from(ranges, ([sum, { low, high }]) => `${sum} ${low} ${high}`).sort()};`;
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

  /** The steps that a lost line may stand for. The starts already include those before the first event. */
  lostSteps(state: State, action: Action, isRepeated: boolean): readonly Step[] {
    return this.#cachedStarts?.has(state) ? [] : this.#take(state, action, { isRepeated }).steps;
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
   * The search of states would miss that for `when version = 0 { version += 1 }`, which makes `version` unknown.
   */
  #occurrenceOfAction(action: Action): Occurrence {
    const { actions } = this.#machine.model;
    const beginnings = this.#beginnings;
    const isEnabled = (state: State, one: Action) => this.#targets(state, [one]).length > 0;
    const opening = actions.filter((one) => beginnings.some((state) => isEnabled(state, one)));
    if (action.receives || !opening.includes(action)) return "anywhere";
    for (const required of requiredValuesOf(action))
      if (actions.every((one) => neverRestores(one, required)) && opening.every((one) => alwaysReplaces(one, required)))
        return "first";

    // A step that only sends a message leaves the initial state too.
    const senders = opening.filter((one) => summaryOf(one).sends.length > 0);
    const later = [
      ...[...this.starts].slice(beginnings.length),
      ...beginnings.flatMap((state) => this.#targets(state, senders)),
    ];
    if (later.some((state) => isEnabled(state, action))) return "anywhere";
    const returns = (state: State) => this.#targets(state, actions).some((target) => isEnabled(target, action));
    return later.some(returns) ? "initial" : "first";
  }

  #explain(state: State, { sequence, args, set }: ParsedEvent, self: string, explained: boolean): Matches {
    const refusals: Refusal[] = [];
    let paths = this.afterSilentSteps(state).map((target): Explanation => ({ steps: [], target }));
    for (const actions of sequence)
      paths = paths.flatMap(({ steps, target }) =>
        actions.flatMap((action) => {
          const parameters = loggedParameters(this.#values, action, args);
          const attempt = this.#take(target, action, { self, parameters, explained });
          refusals.push(...outOfRangeParameters(action, self, { name: action.name, parameters }), ...attempt.refusals);
          return attempt.steps.map((step) => ({ steps: [...steps, step], target: step.target }));
        }),
      );
    const comparison = new Comparison(this.#machine, this.#values, self, undefined, explained);
    const logged = set.filter(([, json]) => !isChange(json));
    const explanations: Explanation[] = [];
    const mismatches: Mismatch[] = [];
    for (const { steps, target: computed } of paths) {
      const uncertainty = this.#uncertaintyOf(computed);
      const comparable = logged.filter(([variable]) => !uncertainty.unknown.has(variable));
      const differences = comparison.compareLogged(comparable, state, computed, "after");
      const shown = comparison.targets(logged, [], state).filter(({ variable }) => slotCountOf(variable) === 1);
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
        const target = shown.length > 0 ? this.#stateOf(computed, uncertainty, shown) : computed;
        explanations.push({ steps: steps.with(-1, { ...last, target }), target });
      }
    }
    return { explanations, mismatches, refusals };
  }

  /** States that stand for all that any number of silent steps and faults can reach. Those of a start are starts too. */
  afterSilentSteps(state: State): readonly State[] {
    if (!this.#moves.hasSilent || this.#cachedStarts?.has(state)) return [state];
    const { actions, faults } = this.#moves.context.silent;
    const silent = this.#machine.model.actions.filter((action) => actions.includes(action) || faults.has(action.kind));
    if (this.#silentTargets.size > maxCachedStates) this.#silentTargets.clear();
    return this.#reach([state], silent, (from, key) =>
      cached(this.#silentTargets, key, () => this.#targets(from, silent)),
    );
  }

  /** Returns the starts and the states that follow them, nearest first. One with a doubt stands for those beyond the limit. */
  #reach(
    starts: readonly State[],
    actions: readonly Action[],
    targetsOf: (state: State, key: string) => readonly State[],
  ): readonly State[] {
    const reached = new Map(starts.map((state) => [this.#keyOf(state), state]));
    for (const [key, state] of reached) {
      if (reached.size > starts.length + maxReachedStates) {
        const written = actions.flatMap((action) => [...summaryOf(action).writes.keys()]);
        const unknown = new Set([...this.#uncertaintyOf(starts[0]!).unknown, ...written]);
        const doubt = `steps that the log omits reach more than ${maxReachedStates} states; log the whole life of the key`;
        return [...reached.values(), ...starts.map((start) => this.#stateOf(start, { unknown, doubt }))];
      }
      for (const target of targetsOf(state, key)) {
        const next = this.#keyOf(target);
        if (!reached.has(next) && !reached.has(next.replace(/^\?/, ""))) reached.set(next, target);
      }
    }
    return [...reached.values()];
  }

  #keyOf(state: State): string {
    return this.unknownKey(state) + this.#machine.key(state);
  }

  /** The states after one of any number of steps of these actions. A step that certainly violates a property is none. */
  #targets(state: State, actions: readonly Action[]): readonly State[] {
    const violates = (target: State) =>
      this.#machine.model.properties.some((property) => {
        const before = property.kind === "step invariant" ? state : undefined;
        if (![before ?? target, target].every((one) => this.knows(one, property.formula))) return false;
        const result = this.#machine.property(property, target, before);
        return "value" in result && !result.value && !this.#dependsOnSize(property.formula);
      });
    return actions
      .flatMap((action) => this.#take(state, action, { isRepeated: true }).steps.map(({ target }) => target))
      .filter((target) => !violates(target));
  }

  #take(state: State, whole: Action, request: Request): { steps: Step[]; refusals: Refusal[] } {
    const { self, parameters = new Map(), explained = false, isRepeated = false } = request;
    const { unknown, ranges, doubt } = this.#uncertaintyOf(state);
    const model: OpenModel = this.#machine.model;
    const knowledge: Knowledge = {
      unknown,
      ranges,
      given: [...parameters.keys()],
      isRepeated,
      isSmall: (type, copies) => this.#isSmall(type, copies) && !(doubt && !model.isRule && hasSize(type)),
      grows: (code) => this.#grows(code),
    };
    const [steps, refusals]: [Step[], Refusal[]] = [[], []];
    const run = (
      { action, unknown, ranges, isCoarse }: KnownPart,
      reason = isCoarse ? tooManyWays(whole) : undefined,
    ) => {
      const attempt = this.#machine.take(state, {
        action,
        self: action.process && self,
        parameters,
        explained,
        observe: () => ({ extent: "whole", targets: [] }),
      });
      for (const step of attempt.steps)
        steps.push({ ...step, target: this.#stateOf(step.target, { unknown, ranges, doubt: doubt ?? reason }) });
      refusals.push(...attempt.refusals);
    };
    const key = `${whole.id} ${knowledge.given} ${isRepeated} ${this.unknownKey(state)}`;
    const parts = cached(this.#parts, key, () => knownPartsOf(whole, knowledge));
    for (const part of parts) run(part);

    // The real system may go beyond a size, unless `grow` makes that size a rule.
    const failure = refusals
      .flatMap(({ failure }) => failure ?? [])
      .find((one) => isEvaluatorLimit(one) || (one.exceeded && !breaksRule(one) && !breaksDeclaredRule(one, model)));
    const tried = model.isRule || steps.length === 0 ? undefined : parts.find((part) => part.tried)?.tried;
    if (!failure && !tried) return { steps, refusals };
    const limit = failure ? failure.exceeded && declaredSizeOf(failure.exceeded) && failure.exceeded : tried;
    const reason = limit ? exceededSizeText(this.#bounds.source, limit) : failure!.message;
    const again = (from: State) => this.#take(from, whole, { ...request, isRepeated: Boolean(failure) || isRepeated });
    if (failure && !isRepeated && (self === undefined || doubt)) steps.push(...again(state).steps);
    else if (!doubt) steps.push(...again(this.#stateOf(state, { unknown, ranges, doubt: reason })).steps);
    else run(coarsePartOf(whole, knowledge), reason);
    return { steps, refusals };
  }

  #grows(code: Code): boolean {
    return this.#bounds.all.some((bound) => variesWith(this.#bounds.source, code, bound));
  }

  #dependsOnSize(expr: Expr): boolean {
    return allCodeIn(expr).some((code) => this.#grows(code));
  }

  #isSmall(type: Type, copies = 1): boolean {
    const grows = (one: Type) => this.#bounds.sizing(one, "low").length + this.#bounds.sizing(one, "high").length > 0;
    return cardinality(type) ** copies <= maxTriedValues && !sizedTypesIn(type).some(grows);
  }

  #uncertaintyOf(state: State): Uncertainty {
    return this.#uncertainties.get(state) ?? certain;
  }

  /** Copies a state, with the `shown` values, and with placeholders for the other `unknown` variables. */
  #stateOf(source: State, { unknown, ranges, doubt }: Uncertainty, shown: readonly TargetValue[] = []): State {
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
    const remaining = shown.length > 0 ? new Set([...unknown].filter((one) => shownValue(one) === undefined)) : unknown;
    this.#uncertainties.set(state, { unknown: remaining, ranges, doubt });
    return state;
  }
}

const tooManyWays = ({ name }: Action): string =>
  `\`${name}\` can go more than ${maxWays} ways while values are unknown; log them in \`args\` or \`set\``;
