/** The `program` function: a process implemented by an external program. */
import { dirname, resolve } from "node:path";
import type { Process } from "../conformance/protocol/definition/index.ts";
import { programIn } from "../host/program.ts";
import { callerOf, errorAt } from "./caller.ts";

/**
 * Creates a process that is implemented by an external program, in any language. The program reads one line of JSON per
 * call and answers with one line of JSON.
 *
 * It runs in the calling file's folder. The command is not passed to a shell: spaces separate arguments, and single or
 * double quotes group them. Throws if the command cannot be split into a program and its arguments.
 *
 * @example
 * await lockstep("lock.spec", { Server: program("python3 server.py") });
 */
export function program(command: string): Process {
  const caller = callerOf(program);
  const process = programIn(caller.file === undefined ? resolve(".") : dirname(caller.file), command);
  if (!process) throw errorAt(caller, `invalid command \`${command}\`: expected a program followed by its arguments`);
  return process;
}
