/**
 * Finds out whether a mapping uses the invalid bytes of a line. They all decode to U+FFFD, so that two names in
 * Windows-1251 would be equal.
 */

/**
 * A string cannot be watched. It is read with two different letters for its invalid bytes, which matter if the events
 * differ. Each line has its own letters, in case the mapping keeps a value for a later line.
 */
export const withLetter = (text: string, letter: number): string =>
  text.replaceAll("\ufffd", String.fromCharCode(0x4e00 + (letter % 20_000)));

/**
 * Changes a parsed record so that `onRead` is called whenever a string with U+FFFD is read from it, at any depth.
 * A field name cannot be watched, and counts as read.
 */
export function watchInvalidText(record: unknown, onRead: () => void): void {
  if (typeof record !== "object" || record === null) return;
  for (const [name, value] of Object.entries(record)) {
    if (name.includes("\ufffd")) onRead();
    watchInvalidText(value, onRead);
    if (typeof value !== "string" || !value.includes("\ufffd")) continue;
    Object.defineProperty(record, name, {
      get: () => {
        onRead();
        return value;
      },
      set(other: unknown) {
        Object.defineProperty(this, name, { value: other, writable: true });
      },
    });
  }
}
