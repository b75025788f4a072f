/**
 * A test client that starts `check lsp`, speaks the Language Server Protocol over stdio, and records the server's
 * messages.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished } from "vitest";
import {
  type ClientCapabilities,
  type CodeLens,
  createMessageConnection,
  type PublishDiagnosticsParams,
  type TextEdit,
} from "vscode-languageserver/node";
import { TextDocument } from "vscode-languageserver-textdocument";
import { eventually, program } from "./project.ts";

const modern: ClientCapabilities = {
  window: { workDoneProgress: true, showDocument: { support: true } },
  textDocument: {
    codeLens: {},
    hover: { contentFormat: ["markdown"] },
    documentSymbol: { hierarchicalDocumentSymbolSupport: true },
  },
};

const documentOf = (text: string) => TextDocument.create("", "", 0, text);
export const edited = (text: string, edits: TextEdit[] = []) => TextDocument.applyEdits(documentOf(text), edits);

export async function startEditor(
  folder: string,
  { capabilities = modern, server = program, showsPages = false } = {},
) {
  const child = spawn(process.execPath, [server, "lsp", "--stdio"], {
    cwd: folder,
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exit = once(child, "exit").then(([code]) => code);
  const connection = createMessageConnection(child.stdout, child.stdin);
  onTestFinished(async () => {
    connection.dispose();
    child.stdin.end();
    await exit;
  });
  const received: { method: string; params: unknown }[] = [];
  connection.onNotification((method, params) => void received.push({ method, params }));
  connection.onUnhandledProgress((params) => received.push({ method: "$/progress", params }));
  connection.onRequest((method, params) => {
    received.push({ method, params });
    return { success: true };
  });
  connection.listen();
  const uri = (name: string) => (name.includes(":") ? name : pathToFileURL(join(folder, name)).href);
  await connection.sendRequest("initialize", {
    rootUri: uri("."),
    capabilities,
    initializationOptions: { showsPages },
  });
  await connection.sendNotification("initialized", {});

  const messagesOf = <T>(method: string) =>
    received.filter((one) => one.method === method).map(({ params }) => params as T);
  function open(name: string, text = readFileSync(join(folder, name), "utf8")) {
    const textDocument = { uri: uri(name), version: 1 };
    const notify = (what: string, more = {}) =>
      connection.sendNotification(`textDocument/${what}`, { textDocument: { ...textDocument }, ...more });
    const ask = <T>(what: string, more = {}) =>
      connection.sendRequest<T>(`textDocument/${what}`, { textDocument, ...more });
    const range = (part: string) => {
      expect(text).toContain(part);
      const [document, at] = [documentOf(text), text.indexOf(part)];
      return { start: document.positionAt(at), end: document.positionAt(at + part.length) };
    };
    notify("didOpen", { textDocument: { ...textDocument, languageId: "lockstep", text } });
    return {
      ask,
      range,
      text: () => text,
      askAt: <T>(what: string, part: string, more = {}) => ask<T>(what, { position: range(part).start, ...more }),
      close: () => notify("didClose"),
      replace(part: string, other: string) {
        textDocument.version++;
        notify("didChange", { contentChanges: [{ range: range(part), text: other }] });
        text = text.replace(part, () => other);
      },
      /** Waits until the current version of the document has these diagnostics. */
      shows: (...messages: readonly string[]) =>
        eventually(() => {
          const all = messagesOf<PublishDiagnosticsParams>("textDocument/publishDiagnostics");
          const last = all.findLast((one) => one.uri === textDocument.uri);
          expect(last?.version ?? textDocument.version).toBe(textDocument.version);
          expect(last?.diagnostics.map(({ message }) => message)).toEqual(
            messages.map((one) => expect.stringContaining(one)),
          );
          return last!.diagnostics;
        }),
      /** Runs the code lens on the line that contains `part`, and returns its title. */
      async click(part: string) {
        const lenses = await ask<CodeLens[]>("codeLens");
        const { command } = lenses.find((lens) => lens.range.start.line === range(part).start.line)!;
        await connection.sendRequest("workspace/executeCommand", command);
        return command?.title;
      },
    };
  }
  /** Waits until the latest message with this method contains `text`. */
  const waitForMessage = <T>(method: string, text = "") =>
    eventually(() => {
      expect(JSON.stringify(messagesOf(method).at(-1))).toContain(text);
      return messagesOf<T>(method).at(-1)!;
    });
  return { connection, exit, uri, told: messagesOf, hears: waitForMessage, open };
}
