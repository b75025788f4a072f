/** What pictures are drawn from, as plain data. */

export { isolationHeaders } from "./isolation-headers.ts";
export * from "./run/index.ts";
export { type Site, type TextLibrary, textLibrary } from "./site.ts";
