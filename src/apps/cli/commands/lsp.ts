/** `lsp`: the language server. `--help` loads every subcommand, so the server itself is loaded when it runs. */
import { Option } from "commander";
import type { Subcommand } from "../invocation/subcommand.ts";

export const lsp: Subcommand = {
  declare(command, call) {
    command
      .description("the language server, which editors start: docs/editors.md")
      .option("--stdio", "over standard input and output, as it is anyway")
      // Some clients always pass it. The end of the input says as much.
      .addOption(new Option("--clientProcessId <pid>").hideHelp())
      .action(() => call(async ({ host }) => (await import("../../lsp/server.ts")).serveEditor(host)));
  },
};
