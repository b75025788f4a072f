/** Finds the actions whose steps an edit may change, by comparing the lowered models. */
import { cached } from "../../base/support/index.ts";
import { type Action, isHandshake, type Model } from "../../language/ir/index.ts";
import { dependsOnRules } from "../counterexample/index.ts";

/** Each action of `mutant` that is not returned has the same steps as the original's action with its id. */
export function changedActions(original: Model, mutant: Model): readonly Action[] {
  const { actions, messages } = mutant;
  const contextOf = (model: Model) => [
    model.variables,
    model.messages,
    model.networks,
    model.attacker,
    model.byzantine,
    model.actions.length,
  ];
  // The sender of a handshake runs the handler too.
  if (messages.some((message) => isHandshake(mutant, message)) || !isSameCode(contextOf(original), contextOf(mutant)))
    return actions;
  return actions.filter((action, at) => dependsOnRules(action) || !isSameCode(original.actions[at], action));
}

/** Compares graphs of objects, apart from locations and ids. An edit shifts the ids of later locals and defines. */
function isSameCode(one: unknown, other: unknown, assumed = new Map<object, Set<object>>()): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || !one || !other) return false;
  const partners = cached(assumed, one, () => new Set<object>());
  if (partners.has(other)) return true;
  partners.add(other);
  const [left, right] = [partsOf(one), partsOf(other)];
  return left.length === right.length && left.every((part, at) => isSameCode(part, right[at], assumed));
}

const partsOf = (node: object): readonly unknown[] =>
  Symbol.iterator in node
    ? [...(node as Iterable<unknown>)]
    : Object.entries(node).flatMap((entry) => (entry[0] === "span" || entry[0] === "id" ? [] : entry));
