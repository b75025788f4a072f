/**
 * An MCP client that simulates a minimal agent. It knows nothing about the language, and only applies the edits that
 * the answers suggest.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { Client } from "@modelcontextprotocol/sdk/client/index.js";
import { StdioClientTransport } from "@modelcontextprotocol/sdk/client/stdio.js";
import type { RequestOptions } from "@modelcontextprotocol/sdk/shared/protocol.js";
import type { ToolAnswer } from "../../../../src/apps/mcp/answer.ts";

type Fix = NonNullable<ToolAnswer["suggestions"]>[number];

export async function connect(folder: string) {
  const client = new Client({ name: "test", version: "1" });
  await client.connect(
    new StdioClientTransport({ command: process.execPath, args: [resolve("dist/cli.js"), "mcp"], cwd: folder }),
  );

  async function ask(name: string, given: object, options?: RequestOptions): Promise<ToolAnswer> {
    const result = await client.callTool({ name, arguments: { ...given } }, undefined, {
      timeout: 3_600_000,
      ...options,
    });
    return result.structuredContent as ToolAnswer;
  }

  function apply(edits: Fix["edits"]): void {
    for (const edit of edits.toSorted((a, b) => b.line - a.line || b.column - a.column)) {
      const path = resolve(folder, edit.file);
      const text = readFileSync(path, "utf8");
      const offset = (line: number, column: number) => text.split(/(?<=\n)/, line - 1).join("").length + column - 1;
      const [start, end] = [offset(edit.line, edit.column), offset(edit.endLine, edit.endColumn)];
      if (text.slice(start, end) !== edit.oldText)
        throw new Error(`the edit does not match the file: ${JSON.stringify(edit)}`);
      writeFileSync(path, text.slice(0, start) + edit.newText + text.slice(end));
    }
  }

  /** Calls the tool and applies its edits, until an answer has none. */
  async function repair(tool: string, given: object): Promise<readonly ToolAnswer[]> {
    const answers: ToolAnswer[] = [];
    while (answers.length < 8) {
      const answer = await ask(tool, given);
      answers.push(answer);
      const fixes = answer.diagnostics?.flatMap((one: { readonly fix?: Fix }) => one.fix?.edits ?? []);
      const edits = answer.suggestions?.[0]?.edits ?? fixes ?? [];
      if (edits.length === 0) break;
      apply(edits);
    }
    return answers;
  }

  return { client, ask, repair };
}
