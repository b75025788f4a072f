/**
 * Handles Byzantine processes in a log. They have no events: messages sent to them vanish, and messages from them are
 * forged.
 */
import { ImmutableSet, type State } from "../../checker/interpreter/index.ts";
import type { Model } from "../../language/ir/index.ts";
import type { LoggedMessage } from "./message-views.ts";
import { NoInitialState } from "./model/out-of-bounds.ts";

export const byzantineNodes = ({ byzantine }: Model, state: State): ImmutableSet<string> =>
  byzantine ? (state.get(byzantine.variable) as ImmutableSet<string>) : ImmutableSet();

/** Whether the message may be forged, by its Byzantine sender or by the attacker. */
export const isForged = (
  model: Model,
  state: State,
  { message, from }: Pick<LoggedMessage, "message" | "from">,
): boolean =>
  model.attacker?.forgeries.has(message.id) ||
  (byzantineNodes(model, state).has(from) && model.byzantine?.forges.includes(message) === true);

/**
 * Filters the initial states to those whose Byzantine set is the one named in the header. Keeps all of them if the
 * header names none.
 */
export function initialStatesWithByzantine(
  model: Model,
  states: readonly State[],
  named?: readonly string[],
): readonly State[] {
  if (!named) return states;
  const found = states.filter((state) => byzantineNodes(model, state).equals(ImmutableSet(named)));
  if (found.length > 0) return found;
  throw new NoInitialState(
    undefined,
    `the header declares {${named.join(", ")}} as byzantine, but no \`fault byzantine\` allows this set`,
  );
}
