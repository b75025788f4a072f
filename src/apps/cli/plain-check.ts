/**
 * The entry point of `dist/plain-check.js`: the command line without its subcommands, and without the options whose code is
 * imported on demand. `fast-start.ts` loads it.
 */
import { createHost } from "../../host/host.ts";
import { mainOfProcess } from "./main.ts";

export { isPlainCheck } from "./arguments.ts";

export const runPlainCheck = (args: readonly string[], entry: string): Promise<void> =>
  mainOfProcess(args, createHost(entry));
