/** Warns of a run that exceeds a type on which the model's steps depend. */
import type { Model } from "../../language/ir/index.ts";
import { firstWidenedUse } from "../../traces/logs/index.ts";
import type { ProtocolWarning } from "../compare/index.ts";

/** `exceeded` names types as `limitText` does. */
export function widenedTypeWarning(model: Model, exceeded: readonly string[]): ProtocolWarning | undefined {
  // A simulation evaluates neither of these.
  const use = firstWidenedUse({ ...model, properties: [], terminal: [] }, exceeded);
  return use && { rule: "widened-type", call: "widened-type", message: use.reason, hint: use.advice };
}
