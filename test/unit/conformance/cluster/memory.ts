/** An in-memory `Storage`. */
import type { Storage } from "../../../../src/conformance/cluster/disk/storage.ts";

export class Memory implements Storage {
  bytes: Buffer;
  constructor(bytes: Buffer = Buffer.alloc(0)) {
    this.bytes = bytes;
  }
  read = () => this.bytes;
  append(bytes: Uint8Array): void {
    this.bytes = Buffer.concat([this.bytes, bytes]);
  }
  sync(): void {}
  truncate(length: number): void {
    this.bytes = this.bytes.subarray(0, length);
  }
  replace(bytes: Uint8Array): void {
    this.bytes = Buffer.from(bytes);
  }
  close(): void {}
}
