/** Tells what the input of a node's step requests, and which of the node's actions only a client may start. */

import type { Step, Value } from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";
import { ConversionError } from "../../../traces/logs/index.ts";
import { initiatorOf, type Row, type StepInput } from "../../../traces/matching/index.ts";
import type { Call, NodeContext } from "../../protocol/definition/index.ts";
import { ImplementationError, serviceEventType, type TypedData } from "../../protocol/runtime/index.ts";
import type { NodeState } from "./node-state.ts";
import type { Values } from "./values.ts";

type Input = TypedData & { readonly from: string };

/** The methods of `CodeNode` that are needed here. */
interface RequestedNode {
  readonly me: NodeContext;
  ownInputs(): readonly object[] | undefined;
  isCalled(name: string): boolean;
  actsOn(before: NodeState, input: Input): boolean;
}

/** Returns the types of the listed inputs that do not come from the node itself. */
export function requestTypesOf(
  inputs: readonly object[] | undefined,
  { names }: NodeContext,
): readonly string[] | undefined {
  const requests = (inputs as readonly Input[] | undefined)?.filter(({ from }) => !Object.values(names).includes(from));
  return requests && [...new Set(requests.map(({ type }) => type))];
}

export class NodeRequests {
  readonly #node: RequestedNode;
  readonly #values: Values;
  readonly #actionNames: ReadonlySet<string>;
  readonly #messageNames: ReadonlySet<string>;
  /** The types of the clients' requests, if the code lists its `inputs`. */
  readonly #listed: readonly string[] | undefined;

  constructor(node: RequestedNode, actions: readonly Action[], values: Values) {
    this.#node = node;
    this.#values = values;
    this.#actionNames = new Set(actions.filter(({ kind }) => kind === "action").map(({ name }) => name));
    this.#messageNames = new Set(actions.flatMap(({ receives }) => receives?.message.name ?? []));
    this.#listed = requestTypesOf(node.ownInputs(), node.me);
  }

  inputOf(before: NodeState, input: Input, steps: Call["steps"]): StepInput {
    const given = { type: input.type, request: this.#requestOf(input, steps) };
    // An async service may complete any earlier request when a call of its own ends.
    const listed = input.type === serviceEventType ? [] : this.#listed;
    return {
      ...given,
      initiatorOf: (step) => initiatorOf(step.label.action, given, listed, () => this.#serves(before, step)),
    };
  }

  #requestOf(input: Input, steps: Call["steps"]): StepInput["request"] {
    const { type, from } = input;
    const isFromClient = !this.#node.isCalled(from);
    if (type === serviceEventType) return { action: undefined, argumentsOf: () => new Map() };
    if (this.#messageNames.has(type) || (!isFromClient && (type === "start" || type === "restart"))) return undefined;
    const argumentsOf = (action: Action) => this.#argumentsOf(input, action);
    if (this.#actionNames.has(type)) return { action: type, argumentsOf };
    if (!isFromClient || !this.#listed?.includes(type)) return undefined;
    return {
      action: steps.flatMap((step) => step.action ?? []).find((name) => this.#actionNames.has(name)),
      argumentsOf,
    };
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
