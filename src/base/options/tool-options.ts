/** The options of the supporting commands. */
import { repeatable, set } from "./shared-options.ts";
import { count } from "./value-types.ts";

export const starter = {
  model: { flag: "-m, --model <file>", reads: true, help: "for `new system`: write a skeleton for this model" },
};

export const types = {
  mapping: { flag: "--mapping", help: "generate types for a `conform` mapping instead" },
  out: { flag: "-o, --out <file.ts>", writes: "types" as const, help: "write to this file instead of stdout" },
  set: { ...set, group: undefined },
};

export const worker = {
  protocols: repeatable("--protocols <folder>", "also run the protocols in this folder"),
  concurrency: {
    flag: "--concurrency <n>",
    type: count,
    help: "number of jobs to run at once; they share the cores and the memory (default: one per CPU core, if memory allows)",
  },
};

export const lsp = {
  stdio: { flag: "--stdio", help: "communicate over stdin and stdout (the default)" },
  // Accepted because some clients always pass it. It is unused: the server exits when stdin closes.
  clientProcessId: { flag: "--clientProcessId <pid>" },
};
