/** Facts about the WebAssembly platform. */

/** The size of a memory page, in bytes. */
export const pageBytes = 65536;

/** False under `node --jitless`, for example. */
export const hasWebAssembly = (): boolean => typeof WebAssembly !== "undefined";
