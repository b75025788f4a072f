/**
 * Lets Node load the files in `src` as ordinary ES modules. Vitest's own module runner turns every use of an import into
 * a call of a getter, which slows the interpreter and the searches down considerably.
 */
import modules from "node:module";

// Vitest runs this file again before each test file of a worker.
const registered = Symbol.for("lockstep.test.loader");
if (!(registered in globalThis)) {
  Object.assign(globalThis, { [registered]: true });
  process.setSourceMapsEnabled(true);
  // Node 20 has only `register`, whose hooks run in another thread. That costs a round trip for each import.
  if (modules.registerHooks) modules.registerHooks(modules.createRequire(import.meta.url)("./loader-hooks.js"));
  else modules.register("./loader-hooks.js", import.meta.url);
}
