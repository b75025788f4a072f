/** Derives from a model the relations that its lemmas can mention. No rule knows any protocol. */

export { type History, historiesOf } from "./histories.ts";
export { relationsOf } from "./relations.ts";
