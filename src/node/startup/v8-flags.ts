/** Tunes V8 for a process that will probably end within a second. */

/**
 * By default, the optimizing compiler starts on functions that have run for a millisecond or so. In a small check, that work takes
 * a quarter of the CPU time and is never repaid. With these flags it waits longer; WebAssembly is not affected. V8 prints an
 * error for a flag that it does not know, so they are listed by its major version.
 */
const flagsByVersion: Readonly<Record<string, readonly string[]>> = {
  11: ["--interrupt-budget=2000000"],
};

/** Sets the flags. Node's cached bytecode is valid only for the default flags, so built-in modules should be loaded before. */
export function tuneForShortRun(): void {
  const flags = flagsByVersion[Number.parseInt(process.versions.v8, 10)] ?? [];
  for (const flag of flags) process.getBuiltinModule("node:v8").setFlagsFromString(flag);
}
