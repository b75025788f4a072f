/** Byzantine processes in a log. They have no events: what is sent to them vanishes, and what comes from them is forged. */
import { ImmutableSet, type State } from "../../checker/interpreter/index.ts";
import type { Model } from "../../language/ir/index.ts";
import type { LoggedMessage } from "./message-views.ts";
import { NoStart } from "./model/out-of-bounds.ts";

export const byzantineIn = ({ byzantine }: Model, state: State): ImmutableSet<string> =>
  byzantine ? (state.get(byzantine.variable) as ImmutableSet<string>) : ImmutableSet();

export const isForged = (model: Model, state: State, { message, from }: LoggedMessage): boolean =>
  byzantineIn(model, state).has(from) && model.byzantine?.forges.includes(message) === true;

/** The initial states in which those are byzantine whom the header names; all of them, if it does not say. */
export function startsWith(model: Model, states: readonly State[], named?: readonly string[]): readonly State[] {
  if (!named) return states;
  const found = states.filter((state) => byzantineIn(model, state).equals(ImmutableSet(named)));
  if (found.length > 0) return found;
  throw new NoStart(undefined, `no \`fault byzantine\` allows {${named.join(", ")}}, whom the header calls byzantine`);
}
