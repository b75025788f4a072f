/** Digests of the declarations of a `.spec` file, with which a test tells whether a bundled model has changed. */
import { createHash } from "node:crypto";
import { lexemesOf, parse } from "../../src/language/syntax/index.ts";

/**
 * A digest of everything in `text` that a variant inherits. Layout, comments, citations, the reasons after `because`,
 * checks and scenarios do not count.
 */
export function digestOfDeclarations(text: string): string {
  const { uses, units } = parse({ path: "bundled.spec", text }).value!;
  const ignored = units.flatMap(({ cites, declarations }) => [
    ...cites,
    ...declarations.flatMap((node) => (node.kind === "property" ? node.cites : [])),
    ...declarations.filter(({ kind }) => kind === "check" || kind === "run"),
  ]);
  const words = lexemesOf(text)
    .filter(({ kind }) => kind !== "comment" && kind !== "string")
    .filter(({ start }) => !ignored.some(({ span }) => span.start <= start && start < span.end));
  const content = [...uses.map(({ value }) => value), ...words.map((word) => word.text)].join(" ");
  return createHash("sha256").update(content).digest("hex").slice(0, 12);
}
