/** Loads the user's module that maps a log's names to a model's, and returns its `mapping` or default export. */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { Cancellable } from "../../../base/support/index.ts";
import type { Host } from "../../../host/host.ts";
import { loadModule } from "../../../host/user-module.ts";

export async function loadMapping(
  host: Host,
  path: string,
  cancellable: Cancellable,
): Promise<{ readonly value: unknown } | { readonly diagnostic: Diagnostic }> {
  const loaded = await loadModule(host, path, "mapping", { cancellable });
  return "diagnostic" in loaded ? loaded : { value: loaded.exports.mapping ?? loaded.exports.default };
}
