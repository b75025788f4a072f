/**
 * The entry point of `dist/index.js`: the public API, made to run in Node's main realm. Jest evaluates an imported module
 * inside its sandbox, where `process` is a copy, and scripts that can be terminated see other globals. There, each function
 * that needs Node comes from a second copy of the package, which Node itself loads. The helpers for implementations, such
 * as `rules`, work anywhere.
 */

import { runInThisContext } from "node:vm";
import { refusingDeepModels } from "./api/deep-models.ts";
import * as own from "./index.ts";

export * from "./index.ts";

function inMainRealm<T>(name: keyof typeof own, fn: T): T {
  if (runInThisContext("Object") === Object) return fn;
  const { createRequire } = (runInThisContext("process") as typeof process).getBuiltinModule("node:module");
  return createRequire(import.meta.url)("./index.js")[name];
}

// The annotations let a user's bundler leave out the checker.
export const asyncProcess = /* @__PURE__ */ inMainRealm("asyncProcess", own.asyncProcess);
export const check = /* @__PURE__ */ inMainRealm("check", /* @__PURE__ */ refusingDeepModels(own.check));
export const conform = /* @__PURE__ */ inMainRealm("conform", /* @__PURE__ */ refusingDeepModels(own.conform));
export const explore = /* @__PURE__ */ inMainRealm("explore", /* @__PURE__ */ refusingDeepModels(own.explore));
export const load = /* @__PURE__ */ inMainRealm("load", /* @__PURE__ */ refusingDeepModels(own.load));
export const lockstep = /* @__PURE__ */ inMainRealm("lockstep", /* @__PURE__ */ refusingDeepModels(own.lockstep));
export const postgres = /* @__PURE__ */ inMainRealm("postgres", own.postgres);
export const program = /* @__PURE__ */ inMainRealm("program", own.program);
export const prove = /* @__PURE__ */ inMainRealm("prove", /* @__PURE__ */ refusingDeepModels(own.prove));
export const redis = /* @__PURE__ */ inMainRealm("redis", own.redis);
export const server = /* @__PURE__ */ inMainRealm("server", own.server);
export const simulate = /* @__PURE__ */ inMainRealm("simulate", /* @__PURE__ */ refusingDeepModels(own.simulate));
