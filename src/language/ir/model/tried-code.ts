/** A traversal that also enters the actions that are run in order to decide whether they are enabled. */
import { handshakeReceiversOf } from "./handshakes.ts";
import type { Action, Model } from "./model.ts";
import { allCodeIn, type Code } from "./traversal.ts";

/** The code of every action that evaluating `code` may try, including the handlers of the handshakes that those send. */
export function codeTriedBy(model: Pick<Model, "networks" | "actions">, code: readonly Code[]): readonly Code[] {
  const actionsOf = (part: Code): readonly Action[] => {
    if (part.kind === "urgent") return model.actions.filter(({ urgent }) => urgent);
    return part.kind === "enabled" ? part.actions() : [];
  };
  const tried = new Set(code.flatMap(actionsOf));
  for (const action of tried) {
    for (const { handlers } of handshakeReceiversOf(model, action)) for (const handler of handlers) tried.add(handler);
    for (const other of allCodeIn(action).flatMap(actionsOf)) tried.add(other);
  }
  return allCodeIn([...tried]);
}
