/** `lsp`: runs the language server. It is imported lazily, because `--help` loads every subcommand. */
import { Option } from "commander";
import type { Subcommand } from "../invocation/subcommand.ts";

export const lsp: Subcommand = {
  declare(command, call) {
    command
      .description("Run the language server for editors (docs/tools/lsp.md)")
      .option("--stdio", "communicate over stdin and stdout (the default)")
      // Accepted because some clients always pass it. It is unused: the server exits when stdin closes.
      .addOption(new Option("--clientProcessId <pid>").hideHelp())
      .action(() => call(async ({ host }) => (await import("../../lsp/server.ts")).serveLsp(host)));
  },
};
