/** Tells whether a formula may depend on code that a configuration switches off, and be vacuous only for that reason. */
import {
  type Action,
  allCodeIn,
  type Expr,
  isFixed,
  type Message,
  type Model,
  readsState,
  type Variable,
} from "../../language/ir/index.ts";

type Code = ReturnType<typeof allCodeIn>[number];

/** What is known about the parameters of a configuration. */
interface Switches {
  rulesOut(condition: Expr): boolean;
  isUnusedOnPurpose(action: Action): boolean;
}

/** Follows the variables and messages that `formula` reads to the actions that write them, and on to what those read. */
export function dependsOnDisabledCode(model: Model, formula: Expr, switches: Switches): boolean {
  if (!readsState(formula)) return false;
  // The model has no code for such a fault.
  if (model.hasDisabledFault) return true;
  const read = new Set(allCodeIn(formula).flatMap(readsOf));
  const remaining = new Map(model.actions.map((action) => [action, allCodeIn(action)]));
  for (const part of read)
    for (const [action, code] of remaining) {
      if (!code.some((one) => writes(one, part))) continue;
      if (switches.isUnusedOnPurpose(action) || code.some((one) => hasDisabledPart(one, switches))) return true;
      remaining.delete(action);
      for (const other of code.flatMap(readsOf)) read.add(other);
      if (action.receives) read.add(action.receives.message);
    }
  return false;
}

function readsOf(code: Code): readonly (Variable | Message)[] {
  if (code.kind === "read") return [code.variable];
  return code.kind === "sent" || code.kind === "inbox" ? [code.message] : [];
}

const writes = (code: Code, part: Variable | Message): boolean =>
  (code.kind === "assign" && code.place.root.variable === part) || (code.kind === "send" && code.message === part);

function hasDisabledPart(code: Code, switches: Switches): boolean {
  if (code.kind === "match") return isFixed(code.subject);
  if (code.kind === "logic")
    return code.operands.some((part) => (code.operator === "and" ? switches.rulesOut(part) : isFixed(part)));
  if (code.kind === "require") return switches.rulesOut(code.condition);
  if (code.kind !== "if") return false;
  const hasElse = "kind" in code.otherwise || code.otherwise.length > 0;
  return hasElse ? isFixed(code.condition) : switches.rulesOut(code.condition);
}
