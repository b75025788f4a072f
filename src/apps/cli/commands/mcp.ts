/** `mcp`: runs the MCP server. The SDK is imported lazily, because `--help` loads every subcommand. */
import type { Subcommand } from "../invocation/subcommand.ts";

export const mcp: Subcommand = {
  declare(command, call) {
    command
      .description("Run a Model Context Protocol server for coding agents on stdin and stdout")
      .action(() => call(async ({ host }) => (await import("../../mcp/server.ts")).serveMcp(host)));
  },
};
