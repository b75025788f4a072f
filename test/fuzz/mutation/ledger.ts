/**
 * Saves mutation results in a JSON Lines file, so that a run can be resumed or split into parts. The first line
 * identifies the code and the effort. A file for different code or effort is rejected, because its results would not
 * apply.
 */
import { createHash } from "node:crypto";
import { appendFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { protocolsFolder } from "./mutants.ts";
import type { Assignment, Examination } from "./worker.ts";

/** An invalid option or file. It is reported in one line, without a stack trace. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** Returns a hash of the protocols' code, the models, the selected detectors and the effort. */
export function keyOf({ root, effort, by, first }: Assignment): string {
  const hash = createHash("sha256").update(JSON.stringify({ effort, by, first }));
  const folder = path.join(root, protocolsFolder);
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts"))
    .sort();
  for (const file of files) hash.update(file).update(readFileSync(path.join(folder, file)));
  const models = path.join(root, "models");
  for (const model of readdirSync(models).sort())
    if (model.endsWith(".spec")) hash.update(readFileSync(path.join(models, model)));
  return hash.digest("hex").slice(0, 16);
}

export class Ledger {
  readonly known: ReadonlyMap<string, Examination>;
  readonly #file: string | undefined;

  /** Without a file, the ledger starts empty and saves nothing. */
  constructor(file: string | undefined, key: string) {
    this.#file = file;
    if (file === undefined || !existsSync(file)) {
      if (file !== undefined) writeFileSync(file, `${JSON.stringify({ key })}\n`);
      this.known = new Map();
      return;
    }
    const text = readFileSync(file, "utf8");
    // Drop a last line that was only partly written when the previous run ended.
    const lines = text
      .slice(0, text.lastIndexOf("\n") + 1)
      .split("\n")
      .slice(0, -1);
    const [first, ...rest] = lines.map((line) => read(file, line));
    if ((first as { readonly key?: unknown } | undefined)?.key !== key)
      throw new UsageError(
        `${file} has results for different code or a different effort; choose another file, or delete this one`,
      );
    if (text.length > 0 && !text.endsWith("\n")) writeFileSync(file, lines.map((line) => `${line}\n`).join(""));
    this.known = new Map((rest as Examination[]).map((item) => [item.name, item]));
  }

  keep(examination: Examination): void {
    if (this.#file !== undefined) appendFileSync(this.#file, `${JSON.stringify(examination)}\n`);
  }
}

function read(file: string, line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    throw new UsageError(`${file} is not a file of mutation results; choose another file`);
  }
}

/** Selects part `k/n`: every n-th item, starting with the k-th, so that each part has mutants from every file. */
export function partOf<Item>(items: readonly Item[], part: string | undefined): readonly Item[] {
  if (part === undefined) return items;
  const [share = Number.NaN, shares = Number.NaN] = part.split("/").map(Number);
  if (!Number.isInteger(share) || !Number.isInteger(shares) || share < 1 || share > shares)
    throw new UsageError(`--part expects a fraction such as 2/5, but got ${part}`);
  return items.filter((_item, at) => at % shares === share - 1);
}
