/** Tells what the input of a node's step requests, and which of the node's actions only a client may start. */

import { actionNamedBy } from "../../../base/log/index.ts";
import { cached } from "../../../base/support/index.ts";
import { equal, type State, type Step, type Value } from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";
import { ConversionError } from "../../../traces/logs/index.ts";
import {
  hasDataParameter,
  initiatorOf,
  isForPeer,
  type Row,
  requestFieldsOf,
  type StepInput,
  summaryOf,
} from "../../../traces/matching/index.ts";
import { type Call, type NodeContext, type Processes, ruleNamesOf } from "../../protocol/definition/index.ts";
import {
  heldField,
  ImplementationError,
  type StepPart,
  serviceEventType,
  type TypedData,
} from "../../protocol/runtime/index.ts";
import type { NamedRequest } from "../model/request-status.ts";
import { mayBeHidden } from "./hidden-requests.ts";
import type { NodeReadings, ReadingHistory } from "./node-readings.ts";
import type { NodeState } from "./node-state.ts";
import type { Values } from "./values.ts";

type Input = TypedData & { readonly from: string };

/** Returns the inputs as which a request can arrive in the current state: with shared memory, for each choice of readings. */
type Arrivals = (request: Input) => readonly Input[];

/** The label in `sequences` for the steps that an async service takes while it has no open input. */
const backgroundLabel = "background";

/** The methods of `CodeNode` that are needed here. */
interface RequestedNode {
  readonly me: NodeContext;
  readonly readings: NodeReadings;
  readonly uncompared: readonly string[];
  readonly uses: readonly string[];
  keyOf(input: object): string;
  ownInputs(): readonly object[] | undefined;
  isCalled(name: string): boolean;
  actsOn(before: NodeState, input: Input): boolean;
  ask(memory: unknown, input: Input): { readonly effects: readonly StepPart[] };
}

/** Returns the types of the listed inputs that do not come from the node itself. */
export function requestTypesOf(
  inputs: readonly object[] | undefined,
  { names }: NodeContext,
): readonly string[] | undefined {
  const requests = (inputs as readonly Input[] | undefined)?.filter(({ from }) => !Object.values(names).includes(from));
  return requests && [...new Set(requests.map(({ type }) => type))];
}

/** Whether an action looks like a client's update, unlike a retransmission or a message to a peer of the node's choice. */
function isUpdate(action: Action): boolean {
  const { sends, writes } = summaryOf(action);
  return action.kind === "action" && !action.urgent && (sends.length === 0 || (writes.size > 0 && !isForPeer(action)));
}

export class NodeRequests {
  /** Whether the process has exact matching. */
  readonly isExact: boolean;
  /** Whether `inputs` lists one that comes from the node itself. */
  readonly hasOwnInputs: boolean;
  /** The listed actions that may be hidden, unless matching is exact. */
  readonly recordedActions: readonly Action[];
  /** Set once a match has tried one of them as a hidden step of another input. */
  hasAssumedRequest = false;
  /** The requests that a history can have, by id, and their ids by key. */
  readonly #recorded: Input[] = [];
  readonly #recordedIds = new Map<string, number>();
  /** The type of the failure detector's reports. */
  readonly #report: () => string | undefined;
  readonly #hidden: ReadonlySet<string>;
  readonly #node: RequestedNode;
  readonly #values: Values;
  readonly #actions: ReadonlyMap<string, Action>;
  readonly #messageNames: ReadonlySet<string>;
  readonly #ruleNames: readonly string[];
  /** The types of the clients' requests in the code's `inputs`, each with the action that it is named after. */
  readonly #requests: ReadonlyMap<string, string | undefined>;
  /** Those actions. Undefined if the code has no `inputs`. */
  readonly #listed: readonly string[] | undefined;

  constructor(
    node: RequestedNode,
    actions: readonly Action[],
    values: Values,
    code: Processes[string],
    isExact: boolean,
  ) {
    this.#node = node;
    this.#values = values;
    this.#ruleNames = ruleNamesOf(code);
    this.#actions = new Map(actions.filter(({ kind }) => kind === "action").map((one) => [one.name, one]));
    this.#messageNames = new Set(actions.flatMap(({ receives }) => receives?.message.name ?? []));
    const inputs = node.ownInputs() as readonly Input[] | undefined;
    const types = requestTypesOf(inputs, node.me);
    this.isExact = isExact;
    this.hasOwnInputs = inputs?.some(({ from }) => node.isCalled(from)) ?? false;
    this.#report = () => code.detector?.(node.me.name)?.type;
    this.#hidden = new Set(actions.filter((one) => mayBeHidden(one, node)).map(({ name }) => name));
    this.#requests = new Map(types?.map((type) => [type, actionNamedBy(String(type), [...this.#actions.keys()])]));
    this.#listed = types && [...this.#requests.values()].filter((name) => name !== undefined);
    this.recordedActions = actions.filter(
      ({ name, urgent }) => !this.isExact && !urgent && this.#hidden.has(name) && this.#listed?.includes(name),
    );
  }

  /** Returns what an input requests, if it comes from a client and is named after an action. */
  namedBy(input: Input): NamedRequest | undefined {
    const { type, from } = input;
    const action = this.#listed ? this.#requests.get(type) : this.#actions.get(type)?.name;
    if (action === undefined || this.#node.isCalled(from) || this.#messageNames.has(type) || type === this.#report())
      return undefined;
    return { action, argumentsOf: (one) => this.#argumentsOf(input, one) };
  }

  /** Under exact matching: whether the action is taken only on request. */
  isForClients({ name, kind, urgent }: Action): boolean {
    return this.#listed?.includes(name) ?? (kind === "action" && !urgent && name !== this.#report());
  }

  isBoot = ({ type, from }: Input): boolean => (type === "start" || type === "restart") && this.#node.isCalled(from);

  isUrgent = (action: string): boolean => this.#actions.get(action)?.urgent === true;

  mayBeHidden = (action: string): boolean => this.#hidden.has(action);

  /** Returns the history after an input that the code has accepted, and may have deferred. */
  historyAfter(history: ReadingHistory, input: Input): ReadingHistory {
    const { requested = [] } = history;
    if (this.isBoot(input) || !this.recordedActions.some((action) => this.#mayRequest(input, action))) return history;
    const id = cached(this.#recordedIds, this.#node.keyOf(input), () => this.#recorded.push(input) - 1);
    return requested.includes(id) ? history : { ...history, requested: [...requested, id].sort((a, b) => a - b) };
  }

  /** A request that names no action may stand for any, and so may a timer, as `autosave` does for `save`. */
  #mayRequest({ type, from }: Input, { name }: Action): boolean {
    if (this.#node.isCalled(from) && !this.#actions.has(type)) return true;
    return type === name || (this.#requests.has(type) && (this.#requests.get(type) ?? name) === name);
  }

  /** `state` is a state of the model before the step. Only its clocks are read. */
  inputOf(before: NodeState, input: Input, steps: Call["steps"], state: State): StepInput {
    const { type } = input;
    const shared = "shared" in input ? { shared: input.shared } : {};
    const arrivals: Arrivals = (one) =>
      this.#node.readings.choices(one.type, before.history, state).map((values) => ({ ...one, ...values, ...shared }));
    if (type === serviceEventType)
      return {
        ...this.#serviceEventOf(before, arrivals),
        isUnrequested: this.#unrequestedIn(before, undefined),
      };
    const request = this.#requestOf(before, input, steps, arrivals);
    if (this.isExact) return { type, request, initiatorOf: () => "node" };
    const listed = this.#listed;
    const hasRule = (action: Action) => request && hasDataParameter(action) && this.#ruleNames.includes(action.name);
    const isServed = (step: Step) => hasRule(step.label.action) || this.#serves(before, step, arrivals);
    return {
      type,
      request,
      initiatorOf: (step) => initiatorOf(step.label.action, request, listed, () => isServed(step)),
      isUnrequested: this.#unrequestedIn(before, request),
      ...(!request && !listed && { isDoubtful: (step: Step) => isUpdate(step.label.action) && isServed(step) }),
    };
  }

  /** Any later step may take a hidden request that the code has accepted, with the same arguments. */
  #unrequestedIn({ history: { requested } }: NodeState, request: StepInput["request"]): StepInput["isUnrequested"] {
    if (this.recordedActions.length === 0 || request?.isGuessed) return undefined;
    const asksFor = (input: Input, { label: { action, parameters } }: Step): boolean => {
      const given = this.#mayRequest(input, action) && this.#argumentsOf(input, action);
      return typeof given === "object" && parameters.every(({ name, value }) => equal(given.get(name) ?? value, value));
    };
    return (step) => {
      const { name } = step.label.action;
      if (name === request?.action || !this.recordedActions.some((one) => one.name === name)) return false;
      this.hasAssumedRequest = true;
      return requested !== undefined && !requested.some((id) => asksFor(this.#recorded[id]!, step));
    };
  }

  /** When a disk call or a timer of an async service ends, the service may act on any input that it has not finished. */
  #serviceEventOf(before: NodeState, arrivals: Arrivals): StepInput {
    const held = (before.memory as { readonly [heldField]?: readonly Input[] })[heldField] ?? [];
    const open = held.flatMap((input) => this.#requestOf(before, input, [], arrivals) ?? []);
    const isAsked = ({ label: { action, parameters } }: Step) =>
      open.some((request) => {
        const given = (request.action ?? action.name) === action.name ? request.argumentsOf(action) : undefined;
        return (
          typeof given === "object" && parameters.every(({ name, value }) => equal(given.get(name) ?? value, value))
        );
      });
    const isRequest = (action: Action) =>
      open.some(
        (one) => one.action === action.name || initiatorOf(action, undefined, this.#listed, () => true) === "client",
      );
    const request = {
      action: undefined,
      argumentsOf: () => new Map(),
      excludes: (step: Step) => isRequest(step.label.action) && !isAsked(step),
    };
    const isGuessed = open.some((one) => one.isGuessed);
    return {
      type: held[0]?.type ?? backgroundLabel,
      request,
      initiatorOf: (step) => {
        const { action } = step.label;
        return initiatorOf(action, request, !isGuessed && isAsked(step) ? [] : this.#listed, () =>
          hasDataParameter(action),
        );
      },
      isDoubtful: (step) => isUpdate(step.label.action) && (isGuessed || !isAsked(step)),
    };
  }

  #requestOf(before: NodeState, input: Input, steps: Call["steps"], arrivals: Arrivals): StepInput["request"] {
    const { type, from } = input;
    const isFromClient = !this.#node.isCalled(from);
    if (this.#messageNames.has(type)) return undefined;
    if (this.isBoot(input) || (!isFromClient && this.#repeatsRequest(before, input, arrivals))) return undefined;
    const argumentsOf = (action: Action) => this.#argumentsOf(input, action);
    if (this.#actions.has(type)) return { action: type, argumentsOf };
    if (!isFromClient || !this.#requests.has(type)) return undefined;
    const named = this.#requests.get(type);
    const action = named ?? steps.flatMap((step) => step.action ?? []).find((name) => this.#actions.has(name));
    return { action, isGuessed: named === undefined, argumentsOf };
  }

  /** Whether a client's request of the same name both takes effect and starts this timer, which is not periodic. */
  #repeatsRequest(before: NodeState, timer: Input, arrivals: Arrivals): boolean {
    const { type } = timer;
    const action = this.#actions.get(type);
    if (!action || !hasDataParameter(action) || !isUpdate(action) || this.#listed?.includes(type) === false)
      return false;
    const names = ["payload", ...action.parameters.map(({ local }) => local.name)];
    const fields = Object.entries(timer).filter(([name]) => names.includes(name));
    const request = { ...Object.fromEntries(fields), type, from: "client" };
    const startsTimer = (input: Input) =>
      this.#node
        .ask(before.memory, input)
        .effects.some((one) => one.kind === "later" && one.input.type === type && one.after !== null);
    return arrivals(request).some((one) => this.#actsOn(before, one) && startsTimer(one)) && !startsTimer(timer);
  }

  /** Whether the code would act on a client's request for this step. */
  #serves(before: NodeState, { label: { action, parameters } }: Step, arrivals: Arrivals): boolean {
    const fields = this.#values.writeFields(
      action.parameters.map(({ local }) => local),
      parameters.map(({ value }) => value),
    );
    return arrivals({ type: action.name, from: "client", ...fields }).some((one) => this.#actsOn(before, one));
  }

  #actsOn(before: NodeState, request: Input): boolean {
    try {
      return this.#node.actsOn(before, request);
    } catch (problem) {
      // If the search offers this request too, it reports the error with the right trace.
      if (problem instanceof ImplementationError) return false;
      throw problem;
    }
  }

  #argumentsOf({ type: requested, from: _, ...given }: Input, action: Action): Row | string {
    const fields = requestFieldsOf<unknown>(given, action);
    const row = new Map<string, Value>();
    for (const { name, type } of action.parameters.map(({ local }) => local))
      try {
        if (fields[name] !== undefined) row.set(name, this.#values.read(type, fields[name]));
      } catch (problem) {
        if (!(problem instanceof ConversionError)) throw problem;
        // A request that is not named after the action may use the field for something else.
        if (action.name === (this.#requests.get(requested) ?? requested)) return name;
      }
    return row;
  }
}
