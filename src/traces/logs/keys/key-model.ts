/**
 * The model, prepared once for the searches of all keys. The state of one key is small, so the search runs on the full
 * model, ghosts and assertions included, and evaluates the invariants at every step.
 */

import { cached } from "../../../base/support/index.ts";
import { asSearchable, type Failure, type Machine, type State, type Step } from "../../../checker/interpreter/index.ts";
import { eachStatement, type Property } from "../../../language/ir/index.ts";
import { readsBeyondVariables } from "../../matching/index.ts";
import { byzantineNodes } from "../byzantine.ts";
import type { Item } from "../log/items.ts";
import type { Matches } from "../matcher.ts";
import type { FittedModel } from "../model/fitted-model.ts";
import { withoutFaultCounters, withRetainedMessages } from "../model/lean-model.ts";
import { actionNamesOf, loggedFaultsOf, loggedNameOf } from "../model/mapping.ts";
import { checkBoundsOfProperty, NoInitialState } from "../model/out-of-bounds.ts";
import type { Moves } from "../moves.ts";
import { type ConformanceRequest, prepareSearch } from "../prepare-search.ts";
import type { SearchNode } from "../search-node.ts";
import { isAssumedFault } from "../silent-steps.ts";
import type { ValueReader } from "../values.ts";
import { emptySurvey } from "./empty-survey.ts";
import type { EventContent } from "./event-reader.ts";
import { PartialStates } from "./partial-states.ts";
import { viewsOf } from "./received-message.ts";

export type KeySettings = Pick<ConformanceRequest, "mapping" | "limits" | "checkpoint">;
export type EventItem = Extract<Item, { readonly kind: "event" }>;

/** A property that is false after a step, or whose evaluation fails there. */
export interface Violation {
  readonly property: Property;
  readonly state: State;
  readonly failure?: Failure;
}

const maxCachedItems = 1000;
/** The items of an event are the same at every size. */
const knownItems = new WeakMap<KeySettings, Map<string, readonly EventItem[]>>();

export class KeyModel {
  readonly fitted: FittedModel;
  readonly settings: KeySettings;
  readonly genuineErrors: ReadonlySet<string>;
  readonly machine: Machine;
  /** Matches events and finds silent steps. */
  readonly moves: Moves;
  readonly values: ValueReader;
  readonly starts: readonly SearchNode[];
  readonly partial: PartialStates;
  /** Whether the model has a fault that the mapping allows to happen without an event. */
  readonly hasUnloggedFaults: boolean;
  /** Whether those include Byzantine processes or an attacker, which can forge the message that an event receives. */
  readonly hasAdversary: boolean;
  /** The starts with the fewest Byzantine processes: none, unless the model names them. */
  readonly honestStarts: readonly SearchNode[];
  readonly #items: Map<string, readonly EventItem[]>;
  readonly #searchable: ReturnType<typeof asSearchable>;
  readonly #performers = new Map<string, readonly string[]>();
  #retaining: KeyModel | undefined;
  #faultless: KeyModel | undefined;

  constructor(fitted: FittedModel, settings: KeySettings, genuineErrors: ReadonlySet<string>) {
    this.fitted = fitted;
    this.settings = settings;
    this.#items = cached(knownItems, settings, () => new Map());
    this.genuineErrors = genuineErrors;
    const request = { ...settings, open: () => [] };
    const lean = withoutFaultCounters(fitted.whole);
    const budgets = new Map([...fitted.budgets].filter(([, total]) => total !== 0));
    const search = prepareSearch(request, emptySurvey(), { ...fitted, lean, budgets }, genuineErrors, {});
    ({ machine: this.machine, moves: this.moves, values: this.values } = search.partial());
    const { actions, faults } = this.moves.context.silent;
    const { attacker, byzantine } = this.machine.model;
    this.hasAdversary = Boolean(attacker || byzantine) && loggedFaultsOf(settings.mapping) !== true;
    this.hasUnloggedFaults = faults.size > 0 || actions.some(isAssumedFault) || this.hasAdversary;
    this.#searchable = asSearchable(this.machine);
    this.partial = new PartialStates(
      this.moves,
      this.values,
      fitted.bounds,
      search.starts.map(({ state }) => state),
    );
    const byzantineCount = ({ state }: SearchNode) => byzantineNodes(this.machine.model, state).size;
    this.starts = search.starts
      .filter(({ state }) => !this.#violationIn(state))
      .map((start) => ({ ...start, positions: [0], within: [0] }))
      .sort((one, other) => byzantineCount(one) - byzantineCount(other));
    this.honestStarts = this.starts.filter((start) => byzantineCount(start) === byzantineCount(this.starts[0]!));
    const violated = this.starts.length === 0 && this.#violationIn(search.starts[0]!.state);
    if (!violated) return;
    const problem = violated.failure
      ? `cannot be evaluated: ${violated.failure.message}`
      : "is violated before any event";
    throw new NoInitialState(undefined, `${violated.property.name} ${problem}`);
  }

  /** Forgets which member of a symmetric type each logged id stands for. Each key has its own ids. */
  forgetIds(): void {
    for (const model of [this, this.#retaining, this.#faultless]) {
      if (!model?.values.members.size) continue;
      model.values.members.clear();
      model.moves.context.matcher.views.forgetPattern();
    }
  }

  /** Returns an event in the matcher's form, once for each process that may have performed it or sent its message. */
  itemsOf(content: string): readonly EventItem[] {
    if (this.#items.size > maxCachedItems) this.#items.clear();
    return cached(this.#items, content, () => {
      const { action, args, set, node, received } = JSON.parse(content) as EventContent;
      const nodes = node === undefined ? cached(this.#performers, action, () => this.#performersOf(action)) : [node];
      const eventsOf = (node: string): readonly EventItem["event"][] => {
        const event = { node, i: 1, action, args, set };
        // A killed process cannot log its crash, but its restart shows that there was one.
        if (this.#impliesCrash(action)) return [event, { ...event, action: ["crash", "restart"] }];
        if (!received) return [event];
        const views = viewsOf(this.machine.model, this.settings.mapping, received, node);
        return views.map((view) => ({ ...event, msg: { received: view } }));
      };
      const events = nodes.length === 1 ? eventsOf(nodes[0]!) : nodes.flatMap(eventsOf);
      return events.map((event) => ({ kind: "event", line: 0, event }));
    });
  }

  /** Matches an event in an ordinary state, or in one with unknown variables. */
  match(from: SearchNode, item: EventItem, explained: boolean): Matches {
    const { partial, moves } = this;
    return partial.has(from.state) ? partial.match(from.state, item, explained) : moves.match(from, item, explained);
  }

  /** Whether the model has no choice in matching an event: it logs every argument, and its actions pick nothing. */
  isDetermined(content: string): boolean {
    const { action, args = {} } = JSON.parse(content) as EventContent;
    const names = actionNamesOf(this.settings.mapping, action);
    let hasChoice = this.moves.hasSilent;
    for (const { name, parameters, body } of this.machine.model.actions) {
      if (!names.includes(name)) continue;
      hasChoice ||= parameters.some(({ local, domain }) => !(local.name in args) || domain.kind !== "domain");
      eachStatement(body, ({ kind }) => {
        hasChoice ||= kind === "pick";
      });
    }
    return !hasChoice;
  }

  /** Returns the first violation along some steps from `start`. */
  violationAlong(start: State, steps: readonly Step[]): Violation | undefined {
    // With unknown variables, silent steps are not among the steps, so the state before the first one is not known.
    let before = this.moves.hasSilent && this.partial.has(start) ? undefined : start;
    for (const { target } of steps) {
      const violation = this.#violationIn(target, before);
      if (violation) return violation;
      before = target;
    }
    return undefined;
  }

  /** The processes that are Byzantine in a state, although the model does not require it. */
  assumedByzantine(state: State): readonly string[] {
    const { model } = this.machine;
    return [...byzantineNodes(model, state).subtract(byzantineNodes(model, this.starts[0]!.state))];
  }

  /** Whether the model declares terminal states and this is not one. With unknown variables, that must be certain. */
  isUnfinished(state: State): boolean {
    const { partial } = this;
    const { terminal } = this.machine.model;
    const isNotTerminal = (one: State) => {
      const result = terminal.every((formula) => partial.knows(one, formula)) && this.#searchable.terminal(one);
      return result && !("value" in result && result.value);
    };
    return terminal.length > 0 && (partial.has(state) ? partial.afterSilentSteps(state) : [state]).every(isNotTerminal);
  }

  /**
   * Returns a model in which a message can be received any number of times, to stand for unlimited duplication.
   * Undefined if duplicates are not assumed, or if that model would lack some behaviours of this one.
   */
  withUnlimitedDuplicates(): KeyModel | undefined {
    const { fitted, settings, genuineErrors } = this;
    const retained = this.moves.context.silent.faults.has("duplication") && withRetainedMessages(fitted.whole);
    if (!retained) return undefined;
    const properties = retained.properties.filter(({ formula }) => !readsBeyondVariables(formula));
    const budgets = new Map([...fitted.budgets].filter(([kind]) => kind !== "duplication"));
    this.#retaining ??= new KeyModel(
      { ...fitted, whole: { ...retained, properties }, budgets },
      settings,
      genuineErrors,
    );
    return this.#retaining;
  }

  /** Returns this model without unlogged faults. A search with unknown variables cannot count them. */
  withoutUnloggedFaults(): KeyModel {
    const { fitted, settings, genuineErrors } = this;
    if (this.moves.context.silent.faults.size === 0) return this;
    this.#faultless ??= new KeyModel({ ...fitted, budgets: new Map() }, settings, genuineErrors);
    return this.#faultless;
  }

  #impliesCrash(logged: string): boolean {
    const names = actionNamesOf(this.settings.mapping, logged);
    return names.join() === "restart" && this.machine.model.actions.some(({ kind }) => kind === "crash");
  }

  #performersOf(logged: string): readonly string[] {
    const names = actionNamesOf(this.settings.mapping, logged);
    const members = new Set<string>();
    for (const { name, process } of this.machine.model.actions)
      if (process && names.includes(name)) for (const member of process.members) members.add(member);
    return members.size > 0 ? [...members].map((one) => loggedNameOf(this.settings.mapping.nodes, one)) : [""];
  }

  #violationIn(state: State, before?: State): Violation | undefined {
    const { machine } = this;
    for (const property of machine.model.properties) {
      const isStep = property.kind === "step invariant";
      if (!this.partial.knows(state, property.formula)) continue;
      if (isStep && !(before && this.partial.knows(before, property.formula))) continue;
      const result = machine.property(property, state, isStep ? before : undefined);
      if ("value" in result && result.value) continue;
      if ("failure" in result) checkBoundsOfProperty(result.failure, this.genuineErrors);
      return { property, state, ...("failure" in result && result) };
    }
    return undefined;
  }
}
