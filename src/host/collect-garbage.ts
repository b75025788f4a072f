/** Runs V8's garbage collector on demand. Node's modules for that are loaded at the first call, to keep the start fast. */

let collect: (() => void) | undefined;

/** Runs a full garbage collection. */
export function collectGarbage(): void {
  if (!collect) {
    process.getBuiltinModule("node:v8").setFlagsFromString("--expose-gc");
    collect = process.getBuiltinModule("node:vm").runInNewContext("gc") as () => void;
  }
  collect();
  // Typed arrays are freed in the background, and the next collection waits for that.
  collect();
}
