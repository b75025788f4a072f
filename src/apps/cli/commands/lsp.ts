/** `lsp`: runs the language server. It is imported lazily, because `--help` loads every subcommand. */

import type { Subcommand } from "../invocation/subcommand.ts";

export const lsp: Subcommand = {
  declare(command, call) {
    command
      .description("Run the language server for editors (`lockstep explain tools/lsp`)")
      .action(() => call(async ({ host }) => (await import("../../lsp/server.ts")).serveLsp(host)));
  },
};
