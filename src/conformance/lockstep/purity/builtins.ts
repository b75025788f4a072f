/** Node's own modules, without a static import: the web UI bundles this folder, and a browser has none of them. */

interface Builtins {
  "node:crypto": typeof import("node:crypto");
  "node:events": typeof import("node:events");
  "node:inspector": typeof import("node:inspector");
  "node:module": typeof import("node:module");
  "node:os": typeof import("node:os");
  "node:perf_hooks": typeof import("node:perf_hooks");
  "node:timers": typeof import("node:timers");
  "node:timers/promises": typeof import("node:timers/promises");
  "node:url": typeof import("node:url");
  "node:util": typeof import("node:util");
  "node:v8": typeof import("node:v8");
}

/** Undefined outside Node, and in builds of Node that lack the module. */
export function builtin<Name extends keyof Builtins>(name: Name): Builtins[Name] | undefined {
  try {
    return globalThis.process.getBuiltinModule(name) as Builtins[Name];
  } catch {
    return undefined;
  }
}
