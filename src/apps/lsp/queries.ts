/**
 * Adapts the editor-independent queries in `language/` to LSP: hover, definition, references, rename, completion,
 * outline, formatting and semantic tokens.
 */
import {
  type CompletionItem,
  CompletionItemKind,
  type DocumentSymbol,
  type MarkupContent,
  MessageType,
  type Position,
  type SemanticTokens,
  SemanticTokensBuilder,
  type ServerCapabilities,
  ShowMessageNotification,
  type SymbolInformation,
} from "vscode-languageserver";
import { protocolKinds, tokenLegend, tokenNumber } from "./kinds.ts";
import type { Hover, OutlineItem } from "./language/index.ts";
import { type EditorSession, failRequest, requestWrappers } from "./session.ts";
import { type OpenFile, rangeIn } from "./workspace.ts";

/** The time limit for requests that may analyze every file in the workspace. */
const secondsForWorkspace = 60;

export function registerQueries(session: EditorSession): ServerCapabilities {
  const { connection, workspace } = session;
  const { atOnce, whenAnalysed } = requestWrappers(session);
  const capabilities = session.client.capabilities.textDocument;
  connection.onHover(
    atOnce(({ spec, text }, { position }) => {
      const found = spec.hover(text.offsetAt(position));
      const contents = capabilities?.hover?.contentFormat?.includes("markdown") ? markdown : plainText;
      return found && { range: rangeIn(text, found), contents: contents(found) };
    }),
  );
  connection.onDefinition(
    atOnce(({ spec, text }, { position }) => {
      const found = spec.definition(text.offsetAt(position));
      return found && workspace.locate(found);
    }),
  );
  connection.onReferences(
    atOnce(
      (file, { position, context }) =>
        file.spec
          .references(file.text.offsetAt(position), workspace.othersThan(file))
          .filter(({ declares }) => context.includeDeclaration || !declares)
          .map((found) => workspace.locate(found)),
      secondsForWorkspace,
    ),
  );
  connection.onPrepareRename(
    atOnce(({ spec, text }, { position }) => {
      const found = spec.renamable(text.offsetAt(position));
      return "refused" in found ? failRequest(found.refused) : rangeIn(text, found);
    }),
  );
  connection.onRenameRequest(
    atOnce((file, { position, newName }) => {
      const found = file.spec.rename(file.text.offsetAt(position), newName, workspace.othersThan(file));
      return "refused" in found ? failRequest(found.refused) : workspace.edit(found.edits);
    }, secondsForWorkspace),
  );
  connection.onCompletion(
    atOnce((file, { position }) =>
      completions(file, position, capabilities?.completion?.completionItem?.documentationFormat !== undefined),
    ),
  );
  connection.onDocumentFormatting(
    atOnce(({ spec, text }) => {
      const [before, newText = before] = [text.getText(), spec.format()];
      if (typeof newText !== "string") {
        // Editors may not show the error of a request that they send on saving.
        connection.sendNotification(ShowMessageNotification.type, {
          type: MessageType.Warning,
          message: newText.refused,
        });
        return [];
      }
      return newText === before ? [] : [{ range: rangeIn(text, { start: 0, end: before.length }), newText }];
    }),
  );
  connection.onDocumentSymbol(
    whenAnalysed((file) => {
      const tree = file.spec.outline().map((item) => symbol(file, item));
      return capabilities?.documentSymbol?.hierarchicalDocumentSymbolSupport ? tree : flattened(tree, file.text.uri);
    }),
  );
  connection.languages.semanticTokens.on(async (asked) => (await whenAnalysed(semanticTokens)(asked)) ?? { data: [] });
  return {
    hoverProvider: true,
    definitionProvider: true,
    referencesProvider: true,
    renameProvider: capabilities?.rename?.prepareSupport ? { prepareProvider: true } : true,
    completionProvider: { triggerCharacters: ["."] },
    documentFormattingProvider: true,
    documentSymbolProvider: true,
    semanticTokensProvider: { legend: tokenLegend, full: true },
  };
}

const plainText = ({ code, doc }: Hover): MarkupContent => ({ kind: "plaintext", value: `${code}\n\n${doc}`.trim() });

/**
 * Formats a hover as Markdown. Inline code in a doc comment is kept; all other markup is escaped, so that a comment
 * cannot inject a link, HTML, or an image that the editor would fetch.
 */
function markdown({ code, doc }: Hover): MarkupContent {
  const prose = doc.replace(/(?<!`)`[^`\n|]+`(?!`)|[\\`*_~#[\]<>&]/g, (part) => (part.length > 1 ? part : `\\${part}`));
  return { kind: "markdown", value: ["```lockstep", code.replace(/`{3,}/g, "``"), "```", prose].join("\n").trim() };
}

/**
 * If `supportsMarkup` is set, the editor may treat a bare string as Markdown, so documentation is marked as plain text.
 */
function completions({ spec, text }: OpenFile, position: Position, supportsMarkup: boolean): CompletionItem[] {
  const found = spec.completions(text.offsetAt(position));
  const range = rangeIn(text, found);
  return found.items.map(({ label, kind, detail, doc }, rank) => ({
    label,
    kind: kind === "keyword" ? CompletionItemKind.Keyword : protocolKinds[kind].item,
    detail: detail || undefined,
    documentation: doc && supportsMarkup ? { kind: "plaintext", value: doc } : doc || undefined,
    sortText: String(rank).padStart(5, "0"),
    textEdit: { range, newText: label },
  }));
}

const symbol = (file: OpenFile, item: OutlineItem): DocumentSymbol => ({
  name: item.name,
  detail: item.detail,
  kind: protocolKinds[item.kind].outline,
  range: rangeIn(file.text, item),
  selectionRange: rangeIn(file.text, item.nameRange),
  children: item.children.map((child) => symbol(file, child)),
});

const flattened = (tree: readonly DocumentSymbol[], uri: string, containerName?: string): SymbolInformation[] =>
  tree.flatMap(({ name, kind, range, children = [] }) => [
    { name, kind, location: { uri, range }, containerName },
    ...flattened(children, uri, name),
  ]);

function semanticTokens({ spec, text }: OpenFile): SemanticTokens {
  const builder = new SemanticTokensBuilder();
  for (const token of spec.tokens()) {
    const { line, character } = text.positionAt(token.start);
    const type = tokenNumber(token);
    if (type >= 0) builder.push(line, character, token.end - token.start, type, 0);
  }
  return builder.build();
}
