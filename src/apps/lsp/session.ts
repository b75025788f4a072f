/** The state shared by the parts of the language server, and wrappers for handlers of requests about a file. */
import {
  type Connection,
  type InitializeParams,
  LSPErrorCodes,
  ResponseError,
  type TextDocumentIdentifier,
} from "vscode-languageserver";
import { cancellable } from "../../host/cancellable.ts";
import type { Host } from "../../host/host.ts";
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

export function requestWrappers({ workspace, publisher }: EditorSession) {
  const immediately =
    <P extends AboutFile, R>(answer: (file: OpenFile, params: P) => R, seconds = secondsForAnalysis) =>
    (params: P): R | null => {
      const file = workspace.fileAt(params.textDocument.uri);
      if (!file || publisher.hasTimedOut(file)) return null;
      const done = cancellable(() => answer(file, params), seconds * 1000, false);
      publisher.hasAnswered = true;
      return "value" in done ? done.value : failRequest(`the request timed out after ${seconds} s`);
    };
  /**
   * Wraps a handler for a request that editors send automatically after each keystroke. It waits for the analysis, so
   * that it does not delay requests that the user is waiting for.
   */
  const whenAnalysed =
    <P extends AboutFile, R>(answer: (file: OpenFile, params: P) => R) =>
    async (params: P): Promise<R | null> => {
      const version = () => workspace.fileAt(params.textDocument.uri)?.text.version;
      const before = version();
      await publisher.settled();
      if (version() !== before) throw new ResponseError(LSPErrorCodes.ContentModified, "the text has changed");
      return immediately(answer)(params);
    };
  return { atOnce: immediately, whenAnalysed };
}
