/** Exports only the syntax tree, for modules that inspect it and do not need the parser. */

export { commentsLikeDivisions } from "./ambiguities/division.ts";
export { misleadingPrecedences } from "./ambiguities/precedence.ts";
export { ignoreDirective } from "./lexer/ignore-directive.ts";
export { isSameTree } from "./tree/equality.ts";
export type * from "./tree/index.ts";
export { namesIn, nodesIn } from "./tree/walk.ts";
export { typeWrittenAs } from "./tree/written-types.ts";
