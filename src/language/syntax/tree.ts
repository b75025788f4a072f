/** Exports only the syntax tree, for modules that inspect it and do not need the parser. */
export { isSameTree } from "./tree/equality.ts";
export type * from "./tree/index.ts";
export { namesIn, nodesIn } from "./tree/walk.ts";
export { divisionWarningsOf } from "./warnings/division.ts";
export { ignoreDirective } from "./warnings/ignore-directive.ts";
export { precedenceWarningsOf } from "./warnings/precedence.ts";
