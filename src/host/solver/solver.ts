/** The solver of `prove`: a Z3 process behind a cache of its answers. */
import type { SolverSession } from "../../prover/index.ts";
import { AnswerCache } from "./answer-cache.ts";
import { nativeSolver, packagedSolver, stopped } from "./solver-process.ts";

export interface SolverOptions {
  /** A native Z3 to use instead of the `z3-solver` package. */
  readonly z3?: string;
  /** The result of `cacheFolders`. Without any, answers are not kept between runs. */
  readonly cacheFolders?: readonly string[];
}

export interface Solver {
  readonly version: string;
  /** Runs an SMT-LIB script in a fresh context, and returns all output. Rejects with a `SolverError` after a crash or `close`. */
  solve(script: string): Promise<string>;
  /** The caller must wait for each answer, of a session or of `solve`, before it sends the next script. */
  openSession(): SolverSession;
  /** Kills the process, which rejects the current `solve`. The next one starts a new process. */
  cancel(): void;
  /** Kills the solver and saves the cache. Until then, the solver keeps this process alive. */
  close(): void;
}

/** Starts no solver until a script is not in the cache. Throws a `MissingSolverError` if there is none. */
export function openSolver({ z3, cacheFolders = [] }: SolverOptions = {}): Solver {
  const solver = z3 === undefined ? packagedSolver() : nativeSolver(z3);
  const cache = new AnswerCache(cacheFolders, solver.version);
  let isClosed = false;
  let previous: Promise<unknown> = Promise.resolve();
  return {
    version: solver.version,
    solve(script) {
      const output = previous.then(() => {
        if (isClosed) throw stopped();
        return cache.answer(script, () => solver.run(script));
      });
      // After an error, the solver's memory may be damaged or full, so the next script gets a new process.
      // A request for the model or the core of an undecided query is harmless, and must not end the sessions.
      previous = output.then((text) => /\(error (?!.*is not available)/.test(text) && solver.kill(), solver.kill);
      return output;
    },
    openSession() {
      if (isClosed) throw stopped();
      return solver.openSession();
    },
    cancel: solver.kill,
    close() {
      isClosed = true;
      solver.kill();
      cache.save();
    },
  };
}
