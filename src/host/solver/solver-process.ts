/** The two ways to run Z3, each in processes that can be killed: the `z3-solver` package, and a native program. */

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { createRequire } from "node:module";
import { EnvironmentError } from "../../base/source/index.ts";
import { reasonOf } from "../../files/index.ts";
import { QueryCutShort, SolverError, type SolverSession } from "../../prover/index.ts";
import { parentWatchdog } from "../exit-with-parent.ts";
import { addressSpaceLimit } from "../kernel-limits.ts";

export interface SolverProcess {
  /** Names the solver and its version. */
  readonly version: string;
  /** Runs one script at a time, in a fresh context. Rejects with a `SolverError` if the process ends without an answer. */
  run(script: string): Promise<string>;
  /** Its scripts take turns with those of `run`. `kill` ends it too. */
  openSession(): SolverSession;
  kill(): void;
}

/** The solver is not installed, or cannot be started. */
export class MissingSolverError extends Error {}

/** Z3's own count, which leaves out the program and the overhead of its allocator. The process stays below 1 GB. */
const maxMegabytes = 600;
/** Z3's exit code if it exceeds that limit. */
const outOfMemory = 101;

export const stopped = (): SolverError => new SolverError("the solver was stopped");

/** In a process group of its own, Z3 does not receive the terminal's Ctrl-C, to which it would answer `unknown`. */
const isolated = { detached: process.platform !== "win32", windowsHide: true };

/** The line of a process's stderr that says what failed. Node follows it with a stack trace and its version. */
function errorLineOf(errors: string): string | undefined {
  const line = /^(?:\w*Error\b|FATAL ERROR|# Fatal).*/m.exec(errors)?.[0] ?? errors.trim().split("\n").at(-1);
  return line?.slice(0, 200);
}

function startError(failure: SolverError): EnvironmentError {
  const remedy = addressSpaceLimit() === undefined ? "install z3-solver again" : "raise `ulimit -v`";
  return new EnvironmentError(
    failure.message.replace("ended without an answer", "cannot start"),
    `${remedy}, or name a native Z3 with \`--z3\` or the option \`z3\``,
  );
}

/** Collects what a process writes to stderr, and returns a function that describes its end. */
function watchFailure(child: ChildProcess): (how: string | number | null) => SolverError {
  let errors = "";
  child.stderr?.setEncoding("utf8").on("data", (text) => {
    errors = (errors + text).slice(-20_000);
  });
  return (how) => {
    const line = errorLineOf(errors);
    const reason = typeof how === "number" ? `exit code ${how}` : how;
    const message = `the solver ended without an answer (${reason})${line ? `: ${line}` : ""}`;
    return how === outOfMemory ? new QueryCutShort("memory", message) : new SolverError(message);
  };
}

/**
 * The program of the child process. The package's own wrapper would start a thread for each script, and pass the script on
 * the stack. `set-option` changes global parameters, which outlive a context. A request with a `session` keeps its
 * context, until one without a script deletes it. The first message, `true`, says that Z3 has loaded.
 */
const server = (module: string): string => `
  new (require("node:worker_threads").Worker)(${JSON.stringify(parentWatchdog(process.pid, "process.pid"))}, { eval: true }).unref();
  const fail = (error) => { console.error(String(error?.message ?? error).split("\\n")[0]); process.exit(error?.status || 1); };
  const loaded = Promise.resolve().then(() => require(${JSON.stringify(module)})());
  loaded.then(() => process.send(true), fail);
  process.on("disconnect", () => process.exit());
  const sessions = new Map();
  process.on("message", ({ script, session }) => loaded.then((z3) => {
    let context = sessions.get(session);
    if (script === undefined) return context && sessions.delete(session) && z3._Z3_del_context(context);
    z3._Z3_global_param_reset_all();
    z3.ccall("Z3_global_param_set", null, ["string", "string"], ["memory_max_size", "${maxMegabytes}"]);
    if (!context) {
      const config = z3._Z3_mk_config();
      context = z3._Z3_mk_context(config);
      z3._Z3_del_config(config);
      z3._set_noop_error_handler(context);
    }
    const bytes = Buffer.from(script + "\\0"), address = z3._malloc(bytes.length);
    z3.HEAPU8.set(bytes, address);
    const output = z3.ccall("Z3_eval_smtlib2_string", "string", ["number", "number"], [context, address]);
    const code = z3._Z3_get_error_code(context);
    z3._free(address);
    if (session) sessions.set(session, context);
    else z3._Z3_del_context(context);
    process.send(code === 0 || output.includes("(error") ? output : output + '(error "Z3 error code ' + code + '")\\n');
  }).catch(fail));`;

/** Z3 as WebAssembly. One process serves all scripts, and starts with the first. */
export function packagedSolver(): SolverProcess {
  const load = createRequire(import.meta.url);
  let version: string;
  let module: string;
  try {
    version = (load("z3-solver/package.json") as { version: string }).version;
    module = load.resolve("z3-solver/build/z3-built.js");
  } catch {
    throw new MissingSolverError("the optional package z3-solver is not installed");
  }
  let child: ChildProcess | undefined;
  let waiting: { resolve(output: string): void; reject(error: Error): void } | undefined;
  const kill = () => {
    child?.kill("SIGKILL");
    child = undefined;
    waiting?.reject(stopped());
  };
  const start = () => {
    const flags = [
      // Yarn Plug'n'Play keeps packages in archives, which only its hook can read.
      ...(process.versions.pnp ? ["--require", load.resolve("pnpapi")] : []),
      // With the trap handler, V8 reserves 10 GB of address space for each WebAssembly memory.
      ...(addressSpaceLimit() === undefined ? [] : ["--disable-wasm-trap-handler"]),
    ];
    let hasLoaded = false;
    const started = spawn(process.execPath, [...flags, "--input-type=commonjs", "-e", server(module)], {
      ...isolated,
      env: { ...process.env, NODE_OPTIONS: undefined, NODE_EXTRA_CA_CERTS: undefined },
      stdio: ["ignore", "ignore", "pipe", "ipc"],
      serialization: "advanced",
    });
    const failure = watchFailure(started);
    const end = (how: string | number | null) => {
      if (child !== started) return;
      // SIGKILL comes from outside, so another process may start.
      waiting?.reject(hasLoaded || how === "SIGKILL" ? failure(how) : startError(failure(how)));
      kill();
    };
    return started
      .on("message", (output) => {
        if (output === true) hasLoaded = true;
        else if (child === started) waiting?.resolve(String(output));
      })
      .on("error", (error) => end(error.message))
      .on("close", (code, signal) => end(signal ?? code));
  };
  const send = (script: string, session?: number) =>
    new Promise<string>((resolve, reject) => {
      waiting = { resolve, reject };
      child ??= start();
      // If the process has ended, `close` reports why.
      child.send({ script, session }, () => {});
    });
  let sessions = 0;
  return {
    version: `z3-solver ${version}`,
    run: (script) => send(script),
    openSession() {
      const session = ++sessions;
      child ??= start();
      const owner = child;
      return {
        run: (script) => (child === owner ? send(script, session) : Promise.reject(stopped())),
        close: () => void (child === owner && owner.send({ session })),
      };
    },
    kill,
  };
}

const endOfAnswer = "end-of-answer";

/** A native Z3, with one process for each script or session. */
export function nativeSolver(program: string): SolverProcess {
  let printed: string;
  try {
    printed = execFileSync(program, ["--version"], { encoding: "utf8", stdio: "pipe", timeout: 30_000 });
  } catch (error) {
    const { code, stderr, signal, status } = error as {
      code?: string;
      stderr?: string;
      signal?: string;
      status?: number;
    };
    const ending = code ? reasonOf(error) : (signal ?? `exit code ${status}`);
    const reason = code === "ENOENT" ? "no such program" : errorLineOf(stderr ?? "") || ending;
    throw new MissingSolverError(`cannot run ${program}: ${reason}`);
  }
  const version = /^Z3 version (\S+)/.exec(printed)?.[1];
  if (version === undefined) throw new MissingSolverError(`${program} is not Z3`);
  const children = new Set<ChildProcess>();
  const start = () => {
    const child = spawn(program, ["-smt2", "-in", `-memory:${maxMegabytes}`], isolated);
    children.add(child);
    const failure = watchFailure(child);
    let output = "";
    child.stdout.setEncoding("utf8").on("data", (text) => {
      output += text;
    });
    // If the process ends early, `close` reports that.
    child.stdin.on("error", () => {});
    const ended = new Promise<string>((resolve, reject) => {
      child.on("error", (error) => reject(failure(error.message)));
      child.on("close", (code, signal) => {
        children.delete(child);
        // Z3 exits with 1 if it has reported an error in the script.
        if (code === 0 || (code === 1 && output.includes("(error"))) resolve(output);
        else reject(failure(signal ?? code));
      });
    });
    /** Runs a script, and leaves the process running. */
    const ask = (script: string) =>
      new Promise<string>((resolve) => {
        output = "";
        child.stdout.on("data", function check() {
          if (!output.trimEnd().endsWith(endOfAnswer)) return;
          child.stdout.off("data", check);
          resolve(output.slice(0, output.lastIndexOf(endOfAnswer)));
        });
        child.stdin.write(`${script}\n(echo "${endOfAnswer}")\n`);
      });
    return { child, ended, ask };
  };
  return {
    version: `z3 ${version}`,
    run(script) {
      const { child, ended } = start();
      child.stdin.end(script);
      return ended;
    },
    openSession() {
      const { child, ended, ask } = start();
      const failed = ended.then(() => Promise.reject(stopped()));
      failed.catch(() => {});
      return { run: (script) => Promise.race([ask(script), failed]), close: () => void child.kill("SIGKILL") };
    },
    kill() {
      for (const child of children) child.kill("SIGKILL");
    },
  };
}
