/** Opens the bundled models and theories, and inline test sources, as editor documents. */
import { readdirSync, readFileSync } from "node:fs";
import { EditedFile } from "../../../../../src/apps/lsp/language/document.ts";
import type { FileEdit } from "../../../../../src/apps/lsp/language/index.ts";
import type { Source } from "../../../../../src/base/source/index.ts";
import { textLibrary } from "../../../../../src/output/view/site.ts";
import { withSlashes } from "../../../../paths.ts";

export const packaged: readonly Source[] = ["models", "spec", "examples"]
  .flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${withSlashes(name)}`),
  )
  .filter((name) => name.endsWith(".spec"))
  .sort()
  .map((name) => ({ path: name, text: readFileSync(name, "utf8") }));

export const libraryOf = (sources: readonly Source[]) =>
  textLibrary((wanted) => [...sources, ...packaged].find((one) => one.path === wanted)?.text);

/** Opens a document. `‸` marks the cursor. */
export function opened(marked: string, others: readonly Source[] = []) {
  const source = { path: "test.spec", text: marked.replace("‸", "") };
  return { source, file: new EditedFile(source, libraryOf(others)), at: marked.indexOf("‸") };
}

export const edited = (source: Source, edits: readonly FileEdit[]): string =>
  edits
    .filter((edit) => edit.path === source.path)
    .reduceRight((text, edit) => text.slice(0, edit.start) + edit.text + text.slice(edit.end), source.text);
