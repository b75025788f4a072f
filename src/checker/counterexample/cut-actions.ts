/** Finds the actions whose steps a bound may cut. Fairness for one of them excludes every run that ends at the bound. */
import {
  type Action,
  accessesOf,
  allCodeIn,
  conjunctsOf,
  cuttingBoundsOf,
  type Expr,
  handshakeReceiversOf,
  type Model,
  type Network,
} from "../../language/ir/index.ts";

/**
 * `cutBy` names the bounds that cut steps in a complete search (default: all). A constraint counts for each action that
 * may change what it reads.
 */
export function cutActionsOf(model: Model, cutBy?: readonly string[]): readonly Action[] {
  const cuts = cutTest(model, cutBy);
  const constrained = accessesOf(model.constraints.flatMap(conjunctsOf).filter(cuts));
  const isCut = (action: Action): boolean => {
    const { writes, sent } = accessesOf(action);
    return (
      conjunctsOf(action.bound).some(cuts) ||
      allCodeIn(action).some((code) => code.kind === "require" && cuts(code.condition)) ||
      [...sent].some((message) => cuts(model.networks[message.network]!) || constrained.queried.has(message)) ||
      [...writes].some((variable) => constrained.reads.has(variable)) ||
      constrained.runsActions
    );
  };
  return model.actions.filter(
    (action) => isCut(action) || handshakeReceiversOf(model, action).some(({ handlers }) => handlers.some(isCut)),
  );
}

/** Whether a state may fail a constraint. Every action is cut there. */
export const hasCuttingConstraint = (model: Model, cutBy?: readonly string[]): boolean =>
  model.constraints.flatMap(conjunctsOf).some(cutTest(model, cutBy));

function cutTest(model: Model, cutBy: readonly string[] | undefined): (cause: Expr | Network) => boolean {
  const { bounds, indices } = cuttingBoundsOf(model);
  return (cause) => {
    const at = indices.get(cause);
    return at !== undefined && (cutBy?.includes(bounds[at]!.text) ?? true);
  };
}
