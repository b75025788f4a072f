/** Constants that the WebAssembly specification fixes. */

/** The size of a memory page, in bytes. */
export const pageBytes = 65536;
