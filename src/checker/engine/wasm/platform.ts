/** What WebAssembly is like, wherever it runs. */

/** Bytes in a page of memory. */
export const pageBytes = 65536;
