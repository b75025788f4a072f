/** Recognizes runtimes that Lockstep does not support, so that their failures are not blamed on the user's code. */
import type { Diagnostic } from "./diagnostic.ts";

/** The runtime or the machine lacks something that a command needs. */
export class EnvironmentError extends Error {
  readonly diagnostic: Diagnostic;

  constructor(message: string, hint: string) {
    super(`${message}; ${hint}`);
    this.diagnostic = { rule: "usage", message, hint };
  }
}

/** The name and version of the runtime, unless it is a supported Node or a browser. */
export function unsupportedRuntime(): string | undefined {
  const { versions, getBuiltinModule } = globalThis.process ?? {};
  if (versions?.bun) return `Bun ${versions.bun}`;
  if (versions?.deno) return `Deno ${versions.deno}`;
  return versions?.node && !getBuiltinModule ? `Node ${versions.node}` : undefined;
}

export const runtimeAdvice = "run Lockstep with Node 20.19, or 22.12 or later";

/** The most bytes that the JavaScript heap may take, if the runtime tells. */
export const heapLimit = (): number =>
  globalThis.process?.getBuiltinModule?.("node:v8").getHeapStatistics().heap_size_limit ?? Number.POSITIVE_INFINITY;

/** Throws an `EnvironmentError` in an unsupported runtime. `feature` is the subject of its message. */
export function requireNode(feature: string): void {
  const runtime = unsupportedRuntime();
  if (runtime) throw new EnvironmentError(`${feature} does not work under ${runtime}`, runtimeAdvice);
}
