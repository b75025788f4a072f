/** Names the actions of a model in the account of a check of code. */
import { spanText } from "../../../base/source/index.ts";
import { shorten } from "../../../base/support/index.ts";
import type { Action, Model } from "../../../language/ir/index.ts";

const maxGuardLength = 40;

/** Equal for the same action of a model at other sizes. */
export const actionKey = ({ process, name, span }: Action): string => `${process?.name} ${name} ${span.start}`;

/** If the start of their guards does not tell two handlers apart either, the later one is `on Put #2`. */
export function distinctName(model: Model, action: Action): string {
  const name = shortestName(model, action);
  const earlier = model.actions.filter(
    (one) =>
      one.name === action.name &&
      !one.dropsReply &&
      one.span.start < action.span.start &&
      shortestName(model, one) === name,
  );
  const count = new Set(earlier.map(actionKey)).size;
  return count > 0 ? `${name} #${count + 1}` : name;
}

/** The shortest of `on Put`, `Replica.on Put` and `on Put when msg.term > term` that tells an action from the others. */
function shortestName({ actions }: Model, action: Action): string {
  const { name, process, guard } = action;
  const namesakes = actions.filter(
    (one) => one.name === name && !one.dropsReply && actionKey(one) !== actionKey(action),
  );
  const owner = process && namesakes.some((one) => one.process?.name !== process.name) ? `${process.name}.` : "";
  const hasSibling = guard && namesakes.some((one) => one.process?.name === process?.name && !one.isForgery);
  return (
    owner + name + (hasSibling ? ` when ${shorten(spanText(guard.span).replace(/\s+/g, " "), maxGuardLength)}` : "")
  );
}

/** Divides the names of `actions` into those that were taken and those that never were. */
export function takenAndNever(model: Model, actions: readonly Action[], isTaken: (action: Action) => boolean) {
  const namesOf = (some: readonly Action[]): readonly string[] => [
    ...new Set(some.map((one) => distinctName(model, one))),
  ];
  const taken = namesOf(actions.filter(isTaken));
  return { taken, never: namesOf(actions).filter((name) => !taken.includes(name)) };
}
