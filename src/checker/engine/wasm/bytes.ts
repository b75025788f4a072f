/** A growable byte buffer that doubles its capacity. */
export class ByteWriter {
  #bytes = new Uint8Array(256);
  #length = 0;

  push(byte: number): void {
    if (this.#length === this.#bytes.length) this.#grow(this.#length + 1);
    this.#bytes[this.#length++] = byte;
  }

  append(bytes: Uint8Array): void {
    if (this.#length + bytes.length > this.#bytes.length) this.#grow(this.#length + bytes.length);
    this.#bytes.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  get written(): Uint8Array<ArrayBuffer> {
    return this.#bytes.slice(0, this.#length);
  }

  #grow(minLength: number): void {
    const larger = new Uint8Array(Math.max(2 * this.#bytes.length, minLength));
    larger.set(this.#bytes);
    this.#bytes = larger;
  }
}
