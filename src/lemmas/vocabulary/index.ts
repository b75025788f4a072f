/** Derives from a model the relations that its lemmas can mention. No rule knows any protocol. */

export { type History, historiesOf } from "./histories.ts";
export { omissionsOf } from "./omissions.ts";
export { type Place, placesOf, readBy } from "./places.ts";
export { detailsOf, relationsOf } from "./relations.ts";
export { ownerOf } from "./variables.ts";
