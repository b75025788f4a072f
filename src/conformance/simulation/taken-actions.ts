/**
 * Tracks which of the model's actions the runs take, so that a report can list the features that no run used. Only a
 * validated or model-driven run is matched with actions. In any other run, a step that has an effect counts for the
 * action or handler of its input, unless there are several.
 */
import type { Action, Model } from "../../language/ir/index.ts";
import { actionName, untakenActionNames } from "../../traces/logs/index.ts";
import type { NodeContext } from "../protocol/definition/index.ts";
import { isSame, type StepCall, type TypedData } from "../protocol/runtime/index.ts";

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

const hasEffect = ({ before, after, steps }: StepCall): boolean =>
  !isSame(before, after) ||
  steps.some((step) => ["store", "append"].some((part) => (step as TypedData)[part] !== undefined));

/** What the honest nodes of one run have evidently done. */
export class Activity {
  /** The keys of the actions taken. */
  readonly taken = new Set<string>();
  /** Whether a node has changed its state, written or sent anything. */
  isActive = false;

  /** Records a step. `keys` is the result of `actionKeysByInput` for its node. */
  record(call: StepCall, hasSent: boolean, keys: ReadonlyMap<string, string> | undefined): void {
    for (const step of call.steps as readonly { readonly action?: string | readonly string[] }[])
      for (const name of typeof step.action === "string" ? [step.action] : (step.action ?? [])) {
        const named = keys?.get(name);
        if (named !== undefined) this.taken.add(named);
      }
    const action = keys?.get(call.input.type);
    const isNew = action !== undefined && !this.taken.has(action);
    if ((isNew || !this.isActive) && (hasSent || hasEffect(call))) {
      this.isActive = true;
      if (isNew) this.taken.add(action);
    }
  }
}

/** Names the actions whose keys are not in `taken`, except those of the process types in `unseen`, and clock ticks. */
export function neverTakenIn(model: Model, taken: ReadonlySet<string>, unseen: readonly string[] = []): string[] {
  const visible = model.actions.filter(
    ({ kind, process }) => kind !== "tick" && kind !== "drift" && !(process && unseen.includes(process.name)),
  );
  return untakenActionNames(visible, (action) => taken.has(actionKey(model, action)));
}
