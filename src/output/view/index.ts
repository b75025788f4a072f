/** Converts results to the plain data that the web UI draws. */

export { isolationHeaders } from "./isolation-headers.ts";
export * from "./run/index.ts";
export { type Overrides, type SavedTrace, type Site, type TextLibrary, textLibrary } from "./site.ts";
