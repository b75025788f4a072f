/** The two halves of a refinement mapping: the values of the abstract variables, and the messages that an image copies. */
import { assert } from "../../../base/support/index.ts";
import type { Expr, Message, Model, Property } from "./model.ts";

/** The value of each abstract variable in order, with one entry per member for a process field. */
export function mappedValuesOf({ formula, abstraction }: Property): readonly Expr[] {
  assert(abstraction && formula.kind === "tuple", "only a refinement has a mapping");
  return formula.items.slice(0, formula.items.length - abstraction.model.messages.length);
}

/** For each message of `concrete` that `abstract` has too: the abstract one, which has the same ends and fields. */
export const abstractMessagesOf = (concrete: Model, abstract: Model): ReadonlyMap<Message, Message> =>
  new Map(abstract.messages.map((one) => [concrete.messages.find(({ name }) => name === one.name)!, one]));
