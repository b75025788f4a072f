/** The advice for a check that keeps its data on Node's heap, and has too little memory. */
import { localShell } from "../../../base/options/index.ts";

/** The setting that enlarges the heap, in the syntax of the user's shell. */
export const heapSetting = (): string =>
  `\`${localShell() === "cmd" ? "set " : ""}NODE_OPTIONS=--max-old-space-size=MEGABYTES\``;

export const moreMemoryAdvice = (): string => `give Node more memory with ${heapSetting()}`;
