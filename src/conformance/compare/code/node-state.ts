/** The state of one implemented node. */
import { type Envelope, equal, type Value } from "../../../checker/interpreter/index.ts";
import type { HeldInput } from "./held-inputs.ts";
import type { ReadingHistory } from "./node-readings.ts";

export interface NodeState {
  readonly up: boolean;
  /** Undefined while the node is down. */
  readonly memory: unknown;
  readonly disk: { readonly [field: string]: unknown };
  /** The inputs of the running timers that the model does not have. */
  readonly timers: readonly object[];
  /**
   * The messages that the node has sent to itself on networks that retain messages. The model may have sent others that
   * the code does not know about.
   */
  readonly selfSent: readonly Envelope[];
  readonly history: ReadingHistory;
  /** The messages that the node holds, in order of arrival. Absent if there are none. */
  readonly held?: readonly HeldInput[];
  /** Identifies the state within its node. States are interned, so equal states are one object. */
  readonly id: number;
  /**
   * The node's values for the model's variables. For a node that is down, the values that it will recover from disk.
   */
  readonly shown: readonly (Value | undefined)[];
  /**
   * The values that the node would have after an immediate crash and restart. Durable variables must already be correct
   * here.
   */
  readonly kept: readonly (Value | undefined)[];
}

/** The part of a node's state that survives a crash. */
export type SurvivingState = Pick<NodeState, "disk" | "selfSent" | "history">;

/** Whether the node has sent this message to itself on a network that retains it. */
export const hasSentToSelf = ({ selfSent }: NodeState, envelope: Envelope): boolean =>
  selfSent.some((other) => isSameEnvelope(envelope, other));

export const isSameEnvelope = (one: Envelope, other: Envelope): boolean =>
  one.message === other.message && one.from === other.from && one.to === other.to && equal(one.fields, other.fields);
