/** `mcp`: serves coding agents. The SDK is loaded when it runs, not when `--help` lists it. */
import type { Subcommand } from "../invocation/subcommand.ts";

export const mcp: Subcommand = {
  declare(command, call) {
    command
      .description("serves coding agents by the Model Context Protocol, on standard input and output")
      .action(() => call(async ({ host }) => (await import("../../mcp/server.ts")).serveAgent(host)));
  },
};
