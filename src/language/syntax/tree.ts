/** The tree alone, for rooms that read what was written and need no parser. */
export type * from "./tree/index.ts";
export { namesIn, nodesIn } from "./tree/walk.ts";
