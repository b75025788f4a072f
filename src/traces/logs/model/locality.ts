/**
 * Statically checks whether all interleavings of a log that respect happens-before are equivalent. They are if every
 * action accesses only its own process and messages: steps of different nodes then commute and cannot disable each
 * other, so advancing one node as far as possible loses nothing.
 */
import { type Action, eachStatement, type Model, type Stmt, type Variable } from "../../../language/ir/index.ts";
import { eachRead } from "../../matching/index.ts";
import { dropsWhenFull } from "../witness/instance.ts";

/** Returns the first reason why some action is not local, or undefined if all are. */
export function whyNotLocal(model: Model): string | undefined {
  if (model.byzantine) return "byzantine processes may send anything";
  if (model.attacker) return "the attacker may forge messages from what any process has sent";
  const network = model.networks.find(({ discipline }) => discipline === "synchronous");
  if (network) return "the processes run in rounds";
  if (model.networks.some(dropsWhenFull)) return "a full network drops messages";
  const written = new Set<Variable>();
  for (const { body } of model.actions)
    eachStatement(body, (statement) => {
      const root = rootOf(statement);
      if (root) written.add(root);
    });
  for (const action of model.actions) {
    const reason = reasonOf(action, written);
    if (reason !== undefined) return `\`${action.name}\` ${reason}`;
  }
  return undefined;
}

const rootOf = (statement: Stmt): Variable | undefined =>
  statement.kind === "assign" ? statement.place.root.variable : undefined;

function reasonOf(action: Action, written: ReadonlySet<Variable>): string | undefined {
  let reason: string | undefined;
  // Losses and duplications are applied only as logged, and each affects a single message.
  if (action.kind === "loss" || action.kind === "duplication") return undefined;
  // The same holds for the two actions into which a reset is split if the log shows its effects.
  if (action.kind === "disconnect" && action.body.every(({ kind }) => kind === "send")) return undefined;
  if (!action.process) return "does not belong to a process";
  const reader = {
    read: (variable: Variable, own: boolean) => {
      if (!own && written.has(variable)) reason ??= `reads \`${variable.name}\`, which its process does not own`;
    },
    peek: (kind: string) => {
      reason ??= kind === "sent" ? "inspects the sent messages" : "tests whether an action is enabled";
    },
  };
  eachRead([action.conditions, action.guard, action.parameters, action.body], reader);
  eachStatement(action.body, (statement) => {
    if (statement.kind === "send" && statement.from.kind !== "self") reason ??= "sends on behalf of another process";
    if (statement.kind !== "assign") return;
    const { variable, owner } = statement.place.root;
    if (owner?.kind !== "self") reason ??= `writes \`${variable.name}\`, which its process does not own`;
  });
  return reason;
}
