/** Runs the installed CLI in a given folder, and returns its exit code and output. */
import { type ChildProcess, fork, spawnSync } from "node:child_process";
import { once } from "node:events";
import { realpathSync } from "node:fs";
import path from "node:path";

export interface CallResult {
  readonly code: number;
  /** Standard output and standard error, interleaved as on a terminal. */
  readonly text: string;
  readonly output: string;
}

export interface InstalledProgram {
  run(folder: string, args: readonly string[], command?: string): Promise<CallResult>;
  /** Ends the shared process. A later call starts a new one. */
  end(): void;
}

interface Answer {
  readonly code: number;
  readonly written: readonly (readonly [stream: "stdout" | "stderr", text: string])[];
  readonly problem?: string;
}

/** A minimal environment, so that the test runner's colour and width settings have no effect. */
const environment = { PATH: process.env.PATH, HOME: process.env.HOME };

/** With `apart`, each call starts a new process. Otherwise all calls share one, which is much faster. */
export function installedProgram(project: string, apart = false): InstalledProgram {
  const programOf = (command: string) => path.join(project, "node_modules/.bin", command);
  let child: ChildProcess | undefined;
  let isBusy = false;
  const end = (): void => {
    child?.kill();
    child = undefined;
  };
  return {
    async run(folder, args, command = "check") {
      const program = programOf(command);
      if (apart) {
        // Use a single pipe to keep the two streams in order, except for JSON, which must stay separate.
        const call = args.includes("--json") ? [program] : ["sh", "-c", 'exec "$0" "$@" 2>&1', program];
        const { status, stdout, stderr } = spawnSync(call[0] ?? "", [...call.slice(1), ...args], {
          cwd: folder,
          encoding: "utf8",
          env: environment,
        });
        return { code: status ?? -1, text: stdout + stderr, output: stdout };
      }
      // A test that timed out has left its call running, whose answer this call would take for its own.
      if (isBusy) end();
      isBusy = true;
      child ??= fork(path.join(import.meta.dirname, "calls.mjs"), { env: environment, execArgv: [] });
      child.send({ folder, program, file: realpathSync(program), args });
      const [{ code, written, problem }] = (await once(child, "message")) as [Answer];
      isBusy = false;
      if (problem !== undefined) throw new Error(problem);
      const textOf = (pieces: Answer["written"]) => pieces.map(([, text]) => text).join("");
      return { code, text: textOf(written), output: textOf(written.filter(([stream]) => stream === "stdout")) };
    },
    end,
  };
}
