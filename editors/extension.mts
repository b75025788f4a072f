/** The VS Code extension: starts the language server, and shows the page of a result beside the text. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  ColorThemeKind,
  commands,
  type ExtensionContext,
  Uri,
  ViewColumn,
  type WebviewPanel,
  window,
  workspace,
} from "vscode";
import { LanguageClient } from "vscode-languageclient/node.js";

let client: LanguageClient | undefined;
let panel: WebviewPanel | undefined;

export async function activate(context: ExtensionContext): Promise<void> {
  const restart = async () => {
    await deactivate();
    client = createClient(programOfProject() ?? context.asAbsolutePath("lockstep/dist/cli.js"));
    await client.start();
  };
  context.subscriptions.push(
    workspace.onDidGrantWorkspaceTrust(() => programOfProject() && restart()),
    commands.registerCommand("lockstep.restart", restart),
    commands.registerTextEditorCommand("lockstep.checkFile", ({ document }) => {
      commands.executeCommand("lockstep.run", document.uri.toString());
    }),
  );
  await restart();
}

export async function deactivate(): Promise<void> {
  // One that has crashed can't be stopped.
  await client?.dispose().catch(() => {});
}

/** It gives the verdicts of the project's CI. But it is the project's code, which runs only where that is trusted. */
function programOfProject(): string | undefined {
  if (!workspace.isTrusted) return undefined;
  return workspace.workspaceFolders
    ?.map(({ uri }) => join(uri.fsPath, "node_modules/lockstep/dist/cli.js"))
    .find((program) => existsSync(program));
}

function createClient(program: string): LanguageClient {
  // As a `module` it runs on the editor's own Node.
  const created = new LanguageClient(
    "lockstep",
    "Lockstep",
    { module: program, args: ["lsp"] },
    {
      documentSelector: ["file", "untitled"].map((scheme) => ({ scheme, language: "lockstep" })),
      initializationOptions: { showsPages: true },
      middleware: {
        window: {
          async showDocument({ uri }) {
            await window.showTextDocument(Uri.parse(uri), beside);
            return { success: true };
          },
        },
      },
    },
  );
  created.onNotification("lockstep/page", showPage);
  return created;
}

const beside = { viewColumn: ViewColumn.Beside, preserveFocus: true };

function showPage({ title, html }: { readonly title: string; readonly html: string }): void {
  if (!panel) {
    const options = { enableScripts: true, localResourceRoots: [], retainContextWhenHidden: true };
    panel = window.createWebviewPanel("lockstep", title, beside, options);
    panel.onDidDispose(() => (panel = undefined));
  }
  panel.title = title;
  panel.webview.html = inEditorStyle(html);
  panel.reveal(undefined, true);
}

/** Light or dark like the editor, and without the styles that it gives to every webview. */
function inEditorStyle(html: string): string {
  const isDark = [ColorThemeKind.Dark, ColorThemeKind.HighContrast].includes(window.activeColorTheme.kind);
  return html
    .replace("<html", `<html data-theme="${isDark ? "dark" : "light"}"`)
    .replace("<style>", "<style>body, code, kbd { all: revert }");
}
