/**
 * Tracks which of the model's actions the runs take, so that a report can list the features that no run used. Only a
 * validated or model-driven run is matched with actions. In any other run, a step that has an effect counts for the
 * action or handler of its input, unless there are several.
 */
import type { Action, Model } from "../../language/ir/index.ts";
import { actionName, untakenActionNames } from "../logs/index.ts";
import type { NodeContext } from "../protocol/definition/index.ts";

/** Identifies an action at every cluster size. Handlers that share a name are numbered. */
export function actionKey({ actions }: Model, action: Action): string {
  const name = actionName(action);
  return `${name} ${actions.filter((one) => one.id < action.id && actionName(one) === name).length}`;
}

/** Maps each input type of a node to the key of its action or handler, if it has exactly one. */
export function actionKeysByInput(model: Model, { names }: NodeContext): ReadonlyMap<string, string> {
  const own = model.actions.filter(
    ({ kind, process }) => (kind === "action" || kind === "handler") && process && process.name in names,
  );
  const inputOf = ({ name, receives }: Action) => receives?.message.name ?? name;
  const unique = own.filter((action) => own.every((one) => one === action || inputOf(one) !== inputOf(action)));
  return new Map(unique.map((action) => [inputOf(action), actionKey(model, action)]));
}

/** Names the actions whose keys are not in `taken`, except those of the process types in `unseen`, and clock ticks. */
export function neverTakenIn(model: Model, taken: ReadonlySet<string>, unseen: readonly string[] = []): string[] {
  const visible = model.actions.filter(
    ({ kind, process }) => kind !== "tick" && kind !== "drift" && !(process && unseen.includes(process.name)),
  );
  return untakenActionNames(visible, (action) => taken.has(actionKey(model, action)));
}
