/** The type of `atomic-writer.cjs`. */
export const writeFileAtomic: typeof import("write-file-atomic").sync;
