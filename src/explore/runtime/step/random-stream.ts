/** A reproducible stream of random values, named by a text. Streams with different names are unrelated. */
import { createHash } from "node:crypto";
import { sfc32 } from "../../../base/random/index.ts";

export class RandomStream {
  readonly #name: string;
  #next: (() => number) | undefined;
  /** The number of 32-bit words drawn so far. */
  position = 0;

  constructor(name: string) {
    this.#name = name;
  }

  /** Returns an unrelated stream that depends on this one's name. */
  fork(name: string): RandomStream {
    return new RandomStream(`${this.#name} ${name}`);
  }

  /** Returns an integer in `[0, 2 ** 32)`. */
  word(): number {
    if (!this.#next) {
      const hash = createHash("sha256").update(this.#name).digest();
      this.#next = sfc32([hash.readInt32LE(0), hash.readInt32LE(4), hash.readInt32LE(8)], 12);
    }
    this.position++;
    return this.#next();
  }

  /** Returns a number in `[0, 1)` with 53 random bits. */
  fraction(): number {
    return (this.word() * 2 ** 21 + (this.word() >>> 11)) / 2 ** 53;
  }

  fill(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length; at++) bytes[at] = this.word();
  }
}
