/** The state shared by the parts of the language server, and wrappers for handlers of requests about a file. */
import {
  type Connection,
  type InitializeParams,
  LSPErrorCodes,
  ResponseError,
  type TextDocumentIdentifier,
} from "vscode-languageserver";
import { endable } from "../../node/endable.ts";
import type { Host } from "../../node/host.ts";
import { type Publisher, secondsForAnalysis } from "./publisher.ts";
import type { OpenFile, Workspace } from "./workspace.ts";

export interface EditorSession {
  readonly connection: Connection;
  readonly client: InitializeParams;
  readonly host: Host;
  readonly workspace: Workspace;
  readonly publisher: Publisher;
}

interface AboutFile {
  readonly textDocument: TextDocumentIdentifier;
}

export function failRequest(reason: string): never {
  throw new ResponseError(LSPErrorCodes.RequestFailed, reason);
}

export function answering({ workspace, publisher }: EditorSession) {
  const atOnce =
    <P extends AboutFile, R>(answer: (file: OpenFile, asked: P) => R, seconds = secondsForAnalysis) =>
    (asked: P): R | null => {
      const file = workspace.fileAt(asked.textDocument.uri);
      if (!file || publisher.hasGivenUp(file)) return null;
      const done = endable(() => answer(file, asked), seconds * 1000, false);
      publisher.hasAnswered = true;
      return "value" in done ? done.value : failRequest(`the request timed out after ${seconds} s`);
    };
  /**
   * Wraps a handler for a request that editors send automatically after each keystroke. It waits for the analysis, so
   * that it does not delay requests that the user is waiting for.
   */
  const whenAnalysed =
    <P extends AboutFile, R>(answer: (file: OpenFile, asked: P) => R) =>
    async (asked: P): Promise<R | null> => {
      const version = () => workspace.fileAt(asked.textDocument.uri)?.text.version;
      const before = version();
      await publisher.settled();
      if (version() !== before) throw new ResponseError(LSPErrorCodes.ContentModified, "the text has changed");
      return atOnce(answer)(asked);
    };
  return { atOnce, whenAnalysed };
}
