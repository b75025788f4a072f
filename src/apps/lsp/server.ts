/** Runs the language server, from `initialize` until `exit` or the end of stdin. */
import { TextDocumentSyncKind } from "vscode-languageserver";
import type { Host } from "../../host/host.ts";
import { type ExitCode, exitCodes } from "../../output/report/index.ts";
import { registerActions } from "./actions.ts";
import { Checks } from "./checks.ts";
import { connectEditor } from "./connection.ts";
import { Publisher } from "./publisher.ts";
import { registerQueries } from "./queries.ts";
import { warmUpServer } from "./warm-up.ts";
import { Workspace } from "./workspace.ts";

export async function serveLsp(host: Host): Promise<ExitCode> {
  if (process.stdin.isTTY)
    host.errors.write(
      "Waiting for an LSP client on stdin; this command is meant to be started by an editor. Press Ctrl-C to exit.\n",
    );
  // Messages sent to a disconnected editor are rejected, which must not crash the server.
  process.on("unhandledRejection", (error) => host.errors.write(`${error}\n`));

  const { connection, ended } = connectEditor();
  const workspace = new Workspace(connection, host, (path) => publisher.schedule(path));
  const publisher: Publisher = new Publisher(connection, workspace);
  let checks: Checks | undefined;
  connection.onInitialize((client) => {
    const { capabilities, workspaceFolders, rootUri } = client;
    workspace.changeFolders({ added: workspaceFolders ?? (rootUri ? [{ uri: rootUri, name: "" }] : []), removed: [] });
    if (capabilities.workspace?.workspaceFolders)
      connection.onInitialized(
        () => void connection.workspace.onDidChangeWorkspaceFolders((change) => workspace.changeFolders(change)),
      );
    const session = { connection, client, host, workspace, publisher };
    checks = new Checks(session);
    return {
      serverInfo: { name: "lockstep", version: host.version },
      capabilities: {
        textDocumentSync: { openClose: true, change: TextDocumentSyncKind.Incremental },
        workspace: { workspaceFolders: { supported: true, changeNotifications: true } },
        ...registerQueries(session),
        ...registerActions(session, checks),
      },
    };
  });
  // Clean up on `shutdown`, because some editors do not wait for `exit` to finish.
  connection.onShutdown(() => checks?.close());
  warmUpServer(host);
  connection.listen();

  const wasShutDown = await ended;
  await checks?.close();
  workspace.close();
  publisher.close();
  connection.dispose();
  process.stdin.destroy();
  return wasShutDown ? exitCodes.holds : exitCodes.missed;
}
