/**
 * Keeps the outputs of a program between runs, by the SHA-256 of its version and its input. All entries are in one file of
 * a `CodeCache`, which is used only if it is intact and no other user can have written it.
 */
import { createHash } from "node:crypto";
import { CodeCache } from "./code-cache.ts";

/** The entries that were used longest ago are dropped beyond this many characters. */
const maxCharacters = 8_000_000;

export class TextCache {
  readonly #name: string;
  readonly #folders: readonly string[];
  readonly #version: string;
  readonly #stored: ReadonlyMap<string, string>;
  /** The entries that this run has read or added. */
  readonly #used = new Map<string, string>();
  #hasNews = false;

  /** `name` selects the file, which only the constructor and `save` access. */
  constructor(name: string, folders: readonly string[], version: string) {
    this.#name = name;
    this.#folders = folders;
    this.#version = version;
    this.#stored = new Map(this.#open().entries);
  }

  get(input: string): string | undefined {
    const key = this.#keyOf(input);
    const output = this.#used.get(key) ?? this.#stored.get(key);
    if (output !== undefined) this.#used.set(key, output);
    return output;
  }

  set(input: string, output: string): void {
    this.#used.set(this.#keyOf(input), output);
    this.#hasNews = true;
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
    file.update(this.#name, () => Buffer.from(JSON.stringify(kept)));
  }

  #keyOf(input: string): string {
    return createHash("sha256").update(`${this.#version}\0`).update(input).digest("base64");
  }

  #open(): { readonly file: CodeCache; readonly entries: readonly (readonly [key: string, output: string])[] } {
    const file = new CodeCache(this.#name, Buffer.from(this.#name), this.#folders);
    return { file, entries: file.data ? JSON.parse(file.data.toString()) : [] };
  }
}

/** Returns the result of `compute`, which must be JSON data that `inputs` determine, or that of an earlier run. */
export function remember<Result>(
  cache: TextCache | undefined,
  inputs: readonly unknown[],
  compute: () => Result,
  isLasting: (result: Result) => boolean = () => true,
): Result {
  if (!cache) return compute();
  const key = JSON.stringify(inputs);
  const known = cache.get(key);
  if (known !== undefined) return JSON.parse(known);
  const result = compute();
  if (isLasting(result)) cache.set(key, JSON.stringify(result));
  return result;
}
