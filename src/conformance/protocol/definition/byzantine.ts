/** Reads a definition's Byzantine implementations under either of their names. */
import type { Protocol } from "./protocol.ts";

/** `{ ...bundled, liars }` has both properties, and means `liars`, even if that is undefined. */
export const byzantineCodeOf = (protocol: Omit<Protocol, "model">): Protocol["byzantine"] =>
  "liars" in protocol ? protocol.liars : protocol.byzantine;
