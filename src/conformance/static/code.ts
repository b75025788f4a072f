/**
 * Parses the code to check into an in-memory ts-morph project, and maps its nodes to source spans. Types are resolved
 * only within the given files; types from packages stay unknown, and the packages need not be installed.
 */
import { type Node, Project, ts } from "ts-morph";
import type { Source, Span } from "../../base/source/index.ts";
import { assert } from "../../base/support/index.ts";

export interface CodeFile {
  readonly source: Source;
  /** False for files that are loaded only because a checked file imports them. */
  readonly isChecked: boolean;
}

export interface Codebase {
  readonly project: Project;
  readonly sources: ReadonlyMap<string, CodeFile>;
  spanOf(node: Node): Span;
  isChecked(node: Node): boolean;
}

export function readCode(files: readonly CodeFile[]): Codebase {
  const project = new Project({
    useInMemoryFileSystem: true,
    skipLoadingLibFiles: true,
    skipFileDependencyResolution: true,
    compilerOptions: {
      noLib: true,
      allowJs: true,
      allowImportingTsExtensions: true,
      target: ts.ScriptTarget.ESNext,
      module: ts.ModuleKind.ESNext,
      moduleResolution: ts.ModuleResolutionKind.Bundler,
    },
  });
  const sources = new Map<string, CodeFile>();
  for (const file of files) {
    const path = inMemory(file.source.path);
    if (sources.has(path)) continue;
    sources.set(path, file);
    project.createSourceFile(path, file.source.text);
  }
  const fileOf = (node: Node): CodeFile => {
    const file = sources.get(node.getSourceFile().getFilePath());
    assert(file, "every node belongs to a loaded file");
    return file;
  };
  return {
    project,
    sources,
    spanOf: (node) => ({ source: fileOf(node).source, start: node.getStart(), end: node.getEnd() }),
    isChecked: (node) => fileOf(node).isChecked,
  };
}

/** Maps a path to an absolute path in the in-memory file system, allowing for leading `..` segments. */
function inMemory(path: string): string {
  const start = "/0/1/2/3/4/5/6/7/8/9";
  const parts = path.startsWith("/") ? [] : start.split("/").slice(1);
  for (const part of path.replaceAll("\\", "/").split("/"))
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  return `/${parts.join("/")}`;
}

/** Returns the syntax errors in the checked files. A file with syntax errors cannot be analysed. */
export function syntaxErrors(code: Codebase): readonly { readonly span: Span; readonly message: string }[] {
  return code.project.getSourceFiles().flatMap((file) => {
    const known = code.sources.get(file.getFilePath());
    if (!known?.isChecked) return [];
    const found = code.project.getProgram().getSyntacticDiagnostics(file);
    return found.map((diagnostic) => {
      const start = diagnostic.getStart() ?? 0;
      const text = diagnostic.getMessageText();
      return {
        span: { source: known.source, start, end: start + (diagnostic.getLength() ?? 1) },
        message: typeof text === "string" ? text : text.getMessageText(),
      };
    });
  });
}
