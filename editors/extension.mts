/** The VS Code extension. It starts the language server and shows HTML results next to the editor. */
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
  // Disposing a client whose server has crashed throws.
  await client?.dispose().catch(() => {});
}

/**
 * Finds the project's own installation of Lockstep, which gives the same verdicts as its CI. It is project code, so it
 * runs only in a trusted workspace.
 */
function programOfProject(): string | undefined {
  if (!workspace.isTrusted) return undefined;
  return workspace.workspaceFolders
    ?.map(({ uri }) => join(uri.fsPath, "node_modules/lockstep/dist/cli.js"))
    .find((program) => existsSync(program));
}

function createClient(program: string): LanguageClient {
  // Passing the program as a `module` runs it on the editor's bundled Node.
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

/** Applies the editor's light or dark theme, and reverts the default styles that VS Code injects into webviews. */
function inEditorStyle(html: string): string {
  const isDark = [ColorThemeKind.Dark, ColorThemeKind.HighContrast].includes(window.activeColorTheme.kind);
  return html
    .replace("<html", `<html data-theme="${isDark ? "dark" : "light"}"`)
    .replace("<style>", "<style>body, code, kbd { all: revert }");
}
