/** The HTTP headers for cross-origin isolation, which a browser requires before threads can share memory. */
export const isolationHeaders = {
  "Cross-Origin-Opener-Policy": "same-origin",
  "Cross-Origin-Embedder-Policy": "require-corp",
};
