/** The form in which the package exports its protocols. Each of them loads this file, so it imports no code. */
import type { Protocol } from "../conformance/protocol/definition/index.ts";

/** The key under which a bundled protocol has its original definition. Spreading a protocol keeps it. */
export const bundledMark = Symbol.for("lockstep.bundledProtocol");

/**
 * Returns the default export of `lockstep/protocols/NAME`. The entry points in `build.js` call it. Only the original has
 * `partialDesign`, so a definition that spreads the export has one only if its author has written it.
 */
export function asBundled(original: Protocol): Protocol {
  const { partialDesign: _, ...inherited } = original;
  return Object.assign(inherited, { [bundledMark]: original });
}
