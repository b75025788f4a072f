/**
 * Connections: the channels between two processes that `fault disconnect` resets. Two process types are connected if a
 * message on a `fifo` or `unordered` network can travel between them, in either direction.
 */
import type { Message, Model, Network } from "./model.ts";
import type { ProcessKind } from "./types.ts";

/** The name of the built-in message that reports a reset. */
export const noticeName = "disconnect";

/** Whether a reset empties this network's channels. The others keep all messages, or none between two steps. */
export const isResettable = ({ discipline, handshake }: Network): boolean =>
  !handshake && (discipline === "fifo" || discipline === "unordered");

/** The component that a network belongs to, followed by a dot. Empty for the model's own networks. */
export const ownerOfNetwork = ({ capacitySetting }: Network): string =>
  capacitySetting.replace(/network\d*\.capacity$/, "");

/** Whether processes of these two types have a connection. */
export function areConnected(
  { messages, networks }: Pick<Model, "messages" | "networks">,
  one: ProcessKind,
  other: ProcessKind,
): boolean {
  const links = ({ from, to }: Message, sender: ProcessKind, receiver: ProcessKind) =>
    from.kinds.includes(sender) && to.kinds.includes(receiver);
  return (
    (one !== other || one.members.length > 1) &&
    messages.some(
      (message) =>
        !message.isNotice &&
        isResettable(networks[message.network]!) &&
        (links(message, one, other) || links(message, other, one)),
    )
  );
}

/** Returns the pairs of processes whose connection can be reset, each pair once. */
export function resettableConnections(model: Model): readonly (readonly [string, string])[] {
  const affected = model.faults.find(({ kind }) => kind === "disconnect")?.of ?? [];
  const ends = model.processes
    .filter(({ name }) => affected.includes(name))
    .flatMap((kind) => kind.members.map((name) => ({ kind, name })));
  return ends.flatMap((one, at) =>
    ends
      .slice(at + 1)
      .filter((other) => areConnected(model, one.kind, other.kind))
      .map((other) => [one.name, other.name] as const),
  );
}

/** Returns the processes that have an `on disconnect` handler. */
export const notifiedOfResets = ({ messages }: Model): ReadonlySet<string> =>
  new Set(messages.flatMap(({ isNotice, to }) => (isNotice ? to.kinds.flatMap(({ members }) => members) : [])));
