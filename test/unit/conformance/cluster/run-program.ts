/** Runs the installed program as a child process, and waits for it to exit. */
import { execFile } from "node:child_process";
import { bundleProgram } from "./program.ts";

export interface ProgramResult {
  /** The exit code, or the signal that ended the process. */
  readonly exit: number | string;
  readonly output: string;
  readonly errors: string;
  /** The output lines, without the nodes' status lines, which start with a node name and a space. */
  readonly answers: readonly string[];
}

interface RunOptions {
  readonly cwd: string;
  readonly input?: string;
  /** A CommonJS file to preload into the program and its nodes. */
  readonly preload?: string;
  readonly variables?: Readonly<Record<string, string>>;
}

let file: Promise<string> | undefined;

export async function runProgram(args: readonly string[], options: RunOptions): Promise<ProgramResult> {
  const { cwd, input = "", preload, variables } = options;
  file ??= bundleProgram().then((program) => program.file);
  const words = [await file, ...args];
  const env = {
    ...process.env,
    ...variables,
    COLUMNS: "300",
    ...(preload && { NODE_OPTIONS: `--require ${JSON.stringify(preload)}` }),
  };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, words, { cwd, env }, (error, output, errors) => {
      const answers = output.split("\n").filter((line) => !/^$|^(?:[rs]\d|server|coordinator) /.test(line));
      resolve({ exit: error ? (error.signal ?? error.code ?? "") : 0, output, errors, answers });
    });
    child.stdin?.on("error", () => {}).end(input);
  });
}
