/**
 * Queries about handshakes: messages on a network with `capacity 0`, whose handlers run at the end of the sending step.
 */
import type { Action, Message, Model, Stmt } from "./model.ts";
import { blocksOf } from "./parts.ts";
import type { ProcessKind } from "./types.ts";

type Networks = Pick<Model, "networks">;

export const isHandshake = ({ networks }: Networks, message: Message | undefined): boolean =>
  message !== undefined && networks[message.network]?.handshake === true;

/** The statements that send a handshake, including those in called procedures. */
export function handshakeSendsIn(model: Networks, body: readonly Stmt[]): readonly Extract<Stmt, { kind: "send" }>[] {
  if (!model.networks.some(({ handshake }) => handshake)) return [];
  return body.flatMap((statement) =>
    statement.kind === "send" && isHandshake(model, statement.message)
      ? [statement]
      : blocksOf(statement).flatMap((inner) => handshakeSendsIn(model, inner)),
  );
}

/** The handlers of one process type for one message. Any of them may accept the handshake. */
export interface HandshakeReceivers {
  readonly message: Message;
  readonly process: ProcessKind;
  readonly handlers: readonly Action[];
}

const known = new WeakMap<Action, readonly HandshakeReceivers[]>();

/** The handlers that may run at the end of a step of `action`. */
export function handshakeReceiversOf(
  model: Pick<Model, "networks" | "actions">,
  action: Action,
): readonly HandshakeReceivers[] {
  let receivers = known.get(action);
  if (!receivers) {
    const messages = new Set(handshakeSendsIn(model, action.body).map(({ message }) => message));
    receivers = [...messages].flatMap((message) =>
      message.to.kinds.map((process) => ({
        message,
        process,
        handlers: model.actions.filter((one) => one.receives?.message === message && one.process === process),
      })),
    );
    known.set(action, receivers);
  }
  return receivers;
}
