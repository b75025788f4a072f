/**
 * Validates messages and requests before they reach a node's code. Any peer with the key may connect, but it may run
 * another version of the code, or have a bug.
 */
import type { VectorClock } from "../../../base/log/index.ts";
import { isRecord, type TypedData } from "../../protocol/runtime/index.ts";
import { fields, natural, optional, record, type Shape, shortText, truth } from "../outside/shape.ts";
import { DeclaredRequests, maxNameLength } from "./declared-requests.ts";
import type { System, SystemNode } from "./system.ts";

export interface ReceivedInput {
  readonly input: TypedData & { readonly from: string };
  readonly clock?: VectorClock | undefined;
  /** Whether the client wants an acknowledgement when the request has been processed. */
  readonly confirm?: boolean | undefined;
  /** With an id, the client also gets the request's later progress. */
  readonly id?: number | undefined;
  /** Identifies this copy of the request. If it has no effect, the node sends a `NoEffectNotice` with this number. */
  readonly attempt?: number | undefined;
  /** From a peer: the size of its data, if the protocol has a `capacity`. */
  readonly size?: number | undefined;
  /** Why the definition's `requests` do not allow this request. The code must not see it. */
  readonly mismatch?: string;
}

const anything: Shape<unknown> = (value) => value;
const requestShape = record({ client: shortText(maxNameLength), request: anything });
const envelopeOf = (processes: readonly string[]) =>
  record({
    message: anything,
    clock: optional(fields(processes, natural)),
    confirm: optional(truth),
    id: optional(natural),
    attempt: optional(natural),
    size: optional(natural),
  });

export class InputValidator {
  readonly #system: System;
  readonly #own: SystemNode;
  readonly #envelope: ReturnType<typeof envelopeOf>;
  readonly #declared: DeclaredRequests | undefined;

  constructor(system: System, own: SystemNode, maxMessageSize = Infinity) {
    const allProcesses = Object.values<readonly string[]>(own.me.nodes).flat();
    this.#system = system;
    this.#own = own;
    this.#envelope = envelopeOf(allProcesses);
    this.#declared = system.requests && new DeclaredRequests(system.requests, system, own, maxMessageSize);
  }

  /**
   * Validates a message from another node, sent as one of that node's processes. Returns the reason if it is invalid.
   */
  message(value: unknown, node: string): ReceivedInput | string {
    const received = this.#read(value);
    if (typeof received === "string") return received;
    const { from } = received.input;
    if (this.#system.nodeCalled(from)?.me.name !== node) return `it claims to come from ${from}`;
    return this.#system.outside.validateMessage(this.#own.kinds, received.input) ?? received;
  }

  /**
   * Validates a client request. Returns the reason if it is invalid, or undefined if the value is not a request at all.
   */
  request(value: unknown): ReceivedInput | { readonly client: string; readonly problem: string } | undefined {
    const asked = requestShape(value);
    if (!asked) return undefined;
    const { client, request } = asked;
    if (this.#system.nodeCalled(client)) return { client, problem: `${client} is the name of a node` };
    const received = this.#read(request);
    if (typeof received === "string" || received.input.from !== client)
      return { client, problem: "it is not a valid request from this client" };
    const input = this.#declared?.read(received.input) ?? received.input;
    if (typeof input === "string") return { ...received, mismatch: input };
    const problem = this.#system.outside.validateRequest(this.#own.kinds, input);
    return problem === undefined ? { ...received, input } : { client, problem };
  }

  #read(value: unknown): ReceivedInput | string {
    const found = this.#envelope(value);
    const message = found && this.#system.codec.read(found.message as never);
    if (!isRecord(message) || typeof message.type !== "string" || typeof message.from === "object")
      return "it is not a valid message";
    return {
      input: { ...message, type: message.type, from: String(message.from) },
      clock: found?.clock,
      confirm: found?.confirm,
      id: found?.id,
      attempt: found?.attempt,
      size: found?.size,
    };
  }
}
