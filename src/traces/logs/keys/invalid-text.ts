/**
 * Finds out whether a mapping uses the invalid bytes of a line. They all decode to U+FFFD, so that two names in
 * Windows-1251 would be equal.
 */

export const hasInvalidText = (value: unknown): boolean => typeof value === "string" && value.includes("\ufffd");

/** Changes a parsed record so that `onRead` is called whenever a string with U+FFFD is read from it, at any depth. */
export function watchInvalidText(record: unknown, onRead: () => void): void {
  if (typeof record !== "object" || record === null) return;
  for (const [name, value] of Object.entries(record)) {
    watchInvalidText(value, onRead);
    if (!hasInvalidText(value)) continue;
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
