/** Tells what the input of a node's step requests, and which of the node's actions only a client may start. */
import type { Step, Value } from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";
import { ConversionError } from "../../../traces/logs/index.ts";
import {
  type Initiator,
  initiatorByModel,
  isSpontaneous,
  type Row,
  type StepInput,
} from "../../../traces/matching/index.ts";
import { ImplementationError, serviceEventType } from "../../protocol/runtime/index.ts";
import type { CodeNode, Input, StepEffects } from "./node.ts";
import type { NodeState } from "./node-state.ts";
import type { Values } from "./values.ts";

export class NodeRequests {
  readonly #node: CodeNode;
  readonly #values: Values;
  readonly #actionNames: ReadonlySet<string>;
  readonly #messageNames: ReadonlySet<string>;
  /** The types of the clients' requests, if the code lists its `inputs`. */
  readonly #listed: ReadonlySet<string> | undefined;

  constructor(node: CodeNode, actions: readonly Action[], values: Values) {
    this.#node = node;
    this.#values = values;
    this.#actionNames = new Set(actions.filter(({ kind }) => kind === "action").map(({ name }) => name));
    this.#messageNames = new Set(actions.flatMap(({ receives }) => receives?.message.name ?? []));
    const inputs = node.ownInputs() as readonly Input[] | undefined;
    this.#listed = inputs && new Set(inputs.filter(({ from }) => !node.isCalled(from)).map(({ type }) => type));
  }

  inputOf(before: NodeState, input: Input, steps: StepEffects["steps"]): StepInput {
    const { type, from } = input;
    const isFromClient = !this.#node.isCalled(from);
    const isEvent = this.#messageNames.has(type) || (!isFromClient && (type === "start" || type === "restart"));
    const argumentsOf = (action: Action) => this.#argumentsOf(input, action);
    if (!isEvent && this.#actionNames.has(type))
      return { type, request: { action: type, argumentsOf }, initiatorOf: (step) => this.#afterRequest(before, step) };
    // An async service may complete any earlier request in such a step.
    if (type === serviceEventType)
      return { type, request: { action: undefined, argumentsOf: () => new Map() }, initiatorOf: anyInitiator };
    const initiatorOf = (step: Step) => this.#afterOtherInput(before, step);
    if (isEvent || !isFromClient || !this.#listed?.has(type)) return { type, initiatorOf };
    const action = steps.flatMap((step) => step.action ?? []).find((name) => this.#actionNames.has(name));
    return { type, request: { action, argumentsOf }, initiatorOf };
  }

  #afterRequest(before: NodeState, step: Step): Initiator {
    const { action } = step.label;
    if (this.#listed) return this.#listed.has(action.name) ? "client" : "node";
    const initiator = initiatorByModel(action);
    return initiator === "unknown" && step.sent.length === 0 && this.#serves(before, step) ? "client" : initiator;
  }

  #afterOtherInput(before: NodeState, step: Step): Initiator {
    const { action } = step.label;
    const isRequest =
      this.#listed?.has(action.name) ?? (initiatorByModel(action) === "client" && this.#serves(before, step));
    return isRequest ? "client" : anyInitiator(step);
  }

  /** Whether the code would act on a client's request for this step. */
  #serves(before: NodeState, { label: { action, parameters } }: Step): boolean {
    const fields = this.#values.writeFields(
      action.parameters.map(({ local }) => local),
      parameters.map(({ value }) => value),
    );
    try {
      return this.#node.actsOn(before, { type: action.name, from: "client", ...fields });
    } catch (problem) {
      // If the search offers this request too, it reports the error with the right trace.
      if (problem instanceof ImplementationError) return false;
      throw problem;
    }
  }

  #argumentsOf(input: Input, action: Action): Row | string {
    const row = new Map<string, Value>();
    for (const { name, type } of action.parameters.map(({ local }) => local))
      try {
        if (input[name] !== undefined && name !== "type" && name !== "from")
          row.set(name, this.#values.read(type, input[name]));
      } catch (problem) {
        if (!(problem instanceof ConversionError)) throw problem;
        // A request with another name may use the field for something else.
        if (action.name === input.type) return name;
      }
    return row;
  }
}

const anyInitiator = ({ label: { action } }: Step): Initiator => (isSpontaneous(action) ? "node" : "unknown");
