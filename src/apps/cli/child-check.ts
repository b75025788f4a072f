/**
 * The entry point of `dist/child-check.js`: `plain-check.ts` for a child process, with the code for pages, scenarios and MCP
 * answers. `child.ts` loads it.
 */
export { isPlainCheck } from "./arguments.ts";
export { serveRequest } from "./child-request.ts";
export { warmUp } from "./warm-up.ts";
