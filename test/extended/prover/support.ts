/** Lists the bundled proofs, and edits the texts of models. */
import { readdirSync, readFileSync } from "node:fs";
import type { Edit } from "../../e2e/models/model.ts";

export const specsIn = (folder: string): readonly string[] =>
  readdirSync(folder)
    .filter((name) => name.endsWith(".spec"))
    .map((name) => `${folder}/${name}`);

export const textOf = (path: string): string => readFileSync(path, "utf8");

export const isProgressProof = (path: string): boolean => path.endsWith("-progress.spec");

/** Each `proof` declaration in `models/proofs`. */
export const bundledProofs: readonly { readonly path: string; readonly config: string }[] = specsIn(
  "models/proofs",
).flatMap((path) => (textOf(path).match(/(?<=^proof )\w+/gm) ?? []).map((config) => ({ path, config })));

/** Throws unless the edit matches exactly once. */
export function edited(text: string, [from, to]: Edit): string {
  const parts = text.split(from);
  if (parts.length !== 2) throw new Error(`${parts.length - 1} occurrences of: ${from}`);
  return parts.join(to);
}
