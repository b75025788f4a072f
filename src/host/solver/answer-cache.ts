/**
 * Keeps the solver's output between runs, by the SHA-256 of the solver's version and the script. All entries are in one file of
 * a `CodeCache`, which is used only if it is intact and no other user can have written it.
 */
import { createHash } from "node:crypto";
import { CodeCache } from "../../files/code-cache.ts";

const name = "solver answers 1";
/** The entries that were used longest ago are dropped beyond this many characters. */
const maxCharacters = 8_000_000;

export class AnswerCache {
  readonly #folders: readonly string[];
  readonly #version: string;
  readonly #stored: ReadonlyMap<string, string>;
  /** The entries that this run has read or added. */
  readonly #used = new Map<string, string>();
  #hasNews = false;

  constructor(folders: readonly string[], version: string) {
    this.#folders = folders;
    this.#version = version;
    this.#stored = new Map(this.#open().entries);
  }

  /** Returns the stored output for `script`, or else that of `run`. */
  async answer(script: string, run: () => Promise<string>): Promise<string> {
    const key = createHash("sha256").update(`${this.#version}\0`).update(script).digest("base64");
    const known = this.#used.get(key) ?? this.#stored.get(key);
    const output = known ?? (await run());
    // An error may depend on the machine, as a lack of memory does.
    if (output.includes("(error")) return output;
    this.#used.set(key, output);
    this.#hasNews ||= known === undefined;
    return output;
  }

  /** Adds this run's entries to the file as it is now, since another run may have replaced it. */
  save(): void {
    if (!this.#hasNews) return;
    this.#hasNews = false;
    const { file, entries } = this.#open();
    let size = 0;
    const kept = [...this.#used, ...entries.filter(([key]) => !this.#used.has(key))].filter(([key, output]) => {
      size += key.length + output.length;
      return size <= maxCharacters;
    });
    file.reject();
    file.update(name, () => Buffer.from(JSON.stringify(kept)));
  }

  #open(): { readonly file: CodeCache; readonly entries: readonly (readonly [key: string, output: string])[] } {
    const file = new CodeCache(name, Buffer.from(name), this.#folders);
    return { file, entries: file.data ? JSON.parse(file.data.toString()) : [] };
  }
}
