/** The texts of the models in a `--disk` folder, by their hash, and which of them differ only in comments and layout. */
import { createHash } from "node:crypto";
import { cached } from "../../base/support/index.ts";
import { type File, isSameCode, parse } from "../../language/syntax/index.ts";

export const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

export class ModelTexts {
  readonly #texts: Map<string, string>;
  readonly #trees = new Map<string, File | undefined>();

  constructor(stored: Readonly<Record<string, string>> = {}) {
    this.#texts = new Map(Object.entries(stored));
  }

  /** Returns the hash of the text. Line endings are ignored, because Git converts them on Windows. */
  add(text: string): string {
    const hash = sha256(text.replaceAll("\r\n", "\n"));
    if (!this.#texts.has(hash)) this.#texts.set(hash, text);
    return hash;
  }

  /** Undefined for a file of a search that release 0.8.0 or an earlier one started, which has only a hash. */
  get(hash: string): string | undefined {
    return this.#texts.get(hash);
  }

  /** Whether the hashes are equal, or their texts are known and have the same syntax tree. */
  haveSameCode(one: string, other: string): boolean {
    if (one === other) return true;
    const [first, second] = [this.#treeOf(one), this.#treeOf(other)];
    return first !== undefined && second !== undefined && isSameCode(first, second);
  }

  #treeOf(hash: string): File | undefined {
    const text = this.get(hash);
    if (text === undefined) return undefined;
    return cached(this.#trees, hash, () => {
      const { value, diagnostics } = parse({ path: hash, text });
      return diagnostics.length === 0 ? value : undefined;
    });
  }
}
