/** The mapping of a log's names to those of a model: what a program of the user's exports. */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { Endable } from "../../../checker/explore/index.ts";
import type { Host } from "../../../node/host.ts";
import { loadModule } from "../../../node/user-module.ts";

export async function loadMapping(
  host: Host,
  path: string,
  endable: Endable,
): Promise<{ readonly value: unknown } | { readonly diagnostic: Diagnostic }> {
  const loaded = await loadModule(host, path, "mapping", endable);
  return "diagnostic" in loaded ? loaded : { value: loaded.exports.mapping ?? loaded.exports.default };
}
