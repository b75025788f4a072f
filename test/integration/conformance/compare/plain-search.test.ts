/** Compares the two lock-step searches on a few protocols. `test/extended/conformance/compare` has the others. */
// @module-tag slow
import { plainSearchTests } from "./plain-search.ts";

await plainSearchTests("search", "representative");
await plainSearchTests("planted bug", "representative");
