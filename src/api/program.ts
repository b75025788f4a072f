/** `program("python3 server.py")`: a process whose code is a program, in any language. */
import { dirname, resolve } from "node:path";
import type { Process } from "../conformance/protocol/definition/index.ts";
import { programIn } from "../node/program.ts";
import { callerOf, errorAt } from "./caller.ts";

/**
 * A process whose code is a program in any language, which answers each line of JSON with one: `program("python3 server.py")`.
 *
 * It runs in the folder of the file that calls this. No shell sees the command: spaces separate its words, and quotes, of either
 * kind, keep a word together.
 */
export function program(command: string): Process {
  const caller = callerOf(program);
  const process = programIn(caller.file === undefined ? resolve(".") : dirname(caller.file), command);
  if (!process) throw errorAt(caller, `this is no command: \`${command}\`; it is a program and what it is given`);
  return process;
}
