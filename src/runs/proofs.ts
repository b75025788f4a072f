/** The services that a proof needs: the solver, the search for lemmas, and the files of its queries. */
import { join } from "node:path";
import type { Diagnostic, Phase } from "../base/source/index.ts";
import { cacheFolders } from "../files/code-cache.ts";
import { openSolver, type Solver } from "../host/solver/solver.ts";
import { MissingSolverError } from "../host/solver/solver-process.ts";
import type { LemmaSearch, ProofJob, ProverEnvironment } from "../prover/index.ts";

/** Loads the search only if an induction fails. */
export const findLemmas: LemmaSearch = async (request, environment) =>
  (await import("../lemmas/index.ts")).findLemmas(request, environment);

export function solverFor(
  z3: string | undefined,
  packageFolder: string,
  environment: NodeJS.ProcessEnv,
): Phase<Solver> {
  try {
    return { value: openSolver({ z3, cacheFolders: cacheFolders(packageFolder, environment) }), diagnostics: [] };
  } catch (error) {
    if (!(error instanceof MissingSolverError)) throw error;
    const { message } = error;
    const diagnostic: Diagnostic =
      z3 === undefined
        ? {
            rule: "missing-package",
            message: `a proof needs a solver, but ${message}`,
            hint: "run `npm install --include=optional`, or name a native Z3 with the option `z3`",
          }
        : {
            rule: "usage",
            message,
            hint: "name the program of a native Z3, or omit the option to use the packaged solver",
          };
    return { diagnostics: [diagnostic] };
  }
}

/** Returns a function that passes each query to `save`, with a distinct path such as `Raft.default.Backed.Server.on-Vote.smt2`. */
export function queryWriter(folder: string, save: (path: string, text: string) => void) {
  const counts = new Map<string, number>();
  return ({ model, configuration }: ProofJob): ProverEnvironment["onQuery"] =>
    ({ claim, step, script }) => {
      const parts = [model.name, configuration.name, claim, step];
      const name = parts
        .join(".")
        .replace(/[^\p{L}\p{N}_.]+/gu, "-")
        .slice(0, 200);
      // Handlers may share a name, and some file systems ignore case.
      const count = (counts.get(name.toLowerCase()) ?? 0) + 1;
      counts.set(name.toLowerCase(), count);
      save(join(folder, `${name}${count > 1 ? `.${count}` : ""}.smt2`), script);
    };
}
