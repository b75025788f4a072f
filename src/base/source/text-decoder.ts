/** Turns the bytes of users' files into text. */

/** Returns the decoder for a file that begins with `start`: UTF-16 after its byte order mark, and otherwise UTF-8. */
export function textDecoder(start: Uint8Array, options?: { fatal: boolean }): InstanceType<typeof TextDecoder> {
  const mark = (start[0]! << 8) | start[1]!;
  return new TextDecoder(mark === 0xfffe ? "utf-16le" : mark === 0xfeff ? "utf-16be" : "utf-8", options);
}
