/**
 * Finds the bound that keeps the model from taking a request whose effect the code does not show. The model with larger
 * bounds cannot decide such a step: the code may have stopped at the bound, or passed it in an uncompared variable.
 */
import { isEvaluatorLimit, type State } from "../../../checker/interpreter/index.ts";
import { unknownBound } from "../../../language/ir/index.ts";
import type { CodeNode } from "../code/node.ts";
import type { Bound } from "../model/bound.ts";
import { attemptsOf, isDisabled, isEnabled, type NamedRequest } from "../model/request-status.ts";
import { EvaluatorLimitReached } from "./match-limit.ts";
import type { Sides } from "./outcome.ts";

/** Returns that bound, or else whether any of the states enables the request. */
export function requestStatusOf(
  { model, declared }: Pick<Sides, "model" | "declared">,
  states: readonly State[],
  node: CodeNode,
  request: NamedRequest,
): Bound | "enabled" | "disabled" {
  let status: "enabled" | "disabled" = "disabled";
  for (const state of states) {
    const attempts = attemptsOf(model.machine, state, node, request);
    if (isDisabled(attempts)) continue;
    const limit = attempts
      .flatMap(({ refusals }) => refusals)
      .find(({ failure }) => failure && isEvaluatorLimit(failure));
    if (limit) throw new EvaluatorLimitReached(node.name, limit.reason);
    if (!isEnabled(attempts))
      return attempts.flatMap((one) => model.cutCauses.ofAttempt(one, one.action))[0] ?? unknownBound;
    const targets = attempts.flatMap(({ steps }) => steps.map(({ target }) => target));
    if (!targets.some((target) => model.satisfiesConstraints(target)))
      return model.cutCauses.ofConstraints(targets[0]!)!;
    const side = declared?.();
    if (side && requestStatusOf({ model: side }, [side.adopted(state, model.machine)], node, request) !== "enabled")
      return unknownBound;
    status = "enabled";
  }
  return status;
}
