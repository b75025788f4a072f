/** Tells whether a formula may depend on code that a configuration switches off, and be vacuous only for that reason. */
import { namesAt } from "../../base/source/index.ts";
import {
  type Action,
  allCodeIn,
  type CodeHolder,
  type Expr,
  isExpr,
  type Message,
  type Model,
  readsState,
  type Variable,
} from "../../language/ir/index.ts";

type Code = ReturnType<typeof allCodeIn>[number];

/** Lowering replaces a parameter with its value, so only the text shows it. A constant definition counts as one. */
export const mentionsParameter = (model: Model, holder: CodeHolder): boolean =>
  allCodeIn(holder).some(
    (code) => isExpr(code) && !readsState(code) && namesAt(code.span).some((word) => model.namesValue?.(word)),
  );

/**
 * Follows the variables and messages that `formula` reads to the code that writes them, and on to what that reads. Any
 * parameter there may be a switch, unless it is in a bound.
 */
export function mayDependOnDisabledCode(
  model: Model,
  formula: Expr,
  isUnusedOnPurpose: (action: Action) => boolean,
): boolean {
  if (!readsState(formula)) return false;
  // The model has no code for such a fault.
  if (model.hasDisabledFault) return true;
  const read = new Set(allCodeIn(formula).flatMap(readsOf));
  const remaining = new Map(model.actions.map((action) => [action, allCodeIn(action)]));
  for (const part of read) {
    if ("initial" in part) {
      if (mentionsParameter(model, part.initial.value)) return true;
      for (const other of allCodeIn(part.initial.value).flatMap(readsOf)) read.add(other);
    }
    for (const [action, code] of remaining) {
      if (!code.some((one) => writes(one, part))) continue;
      const { parameters, guard, rounds, body } = action;
      if (isUnusedOnPurpose(action) || mentionsParameter(model, [parameters, guard, rounds, body])) return true;
      remaining.delete(action);
      for (const other of code.flatMap(readsOf)) read.add(other);
      if (action.receives) read.add(action.receives.message);
    }
  }
  return false;
}

function readsOf(code: Code): readonly (Variable | Message)[] {
  if (code.kind === "read") return [code.variable];
  return code.kind === "sent" || code.kind === "inbox" ? [code.message] : [];
}

const writes = (code: Code, part: Variable | Message): boolean =>
  (code.kind === "assign" && code.place.root.variable === part) || (code.kind === "send" && code.message === part);
