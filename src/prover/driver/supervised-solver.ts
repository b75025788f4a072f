/** Limits the time of the solver: that of the whole proof, and that of each query. */
import type { CheckerSupervisor } from "../../checker/driver/index.ts";
import { type InductionEnvironment, QueryCutShort } from "../induction/index.ts";
import type { LemmaSearchEnvironment } from "./lemma-search.ts";

export type Solver = Pick<InductionEnvironment, "solve"> & Pick<LemmaSearchEnvironment, "openSession">;

export interface CancellableSolver extends Solver {
  /** Stops the current `solve`, or the current `run` of a session. */
  cancel(): void;
}

/** The part of the proof's time limit that one query may use. */
const queryShare = 1 / 4;
/**
 * The least time of a query, which may have to start the solver, and the most for an `effort` of 1. The resource limit ends
 * nearly every query long before that, but Z3 does not count all of its work.
 */
const [minQuerySeconds, maxQuerySeconds] = [5, 120];

/** Returns a solver whose calls throw `Cancelled` at a limit of the proof, and `QueryCutShort` at that of a query. */
export function supervisedSolver(solver: CancellableSolver, watch: CheckerSupervisor, effort: number): Solver {
  const share = queryShare * (watch.secondsLeft ?? Number.POSITIVE_INFINITY);
  const allowed = Math.max(minQuerySeconds, Math.min(share, maxQuerySeconds * Math.max(1, effort)));
  const wait = async (answer: Promise<string>): Promise<string> => {
    for (const started = watch.seconds; watch.seconds - started < allowed; await watch.pauseOrThrow()) {
      const output = await watch.untilPause(answer);
      if (output !== undefined) return output;
    }
    throw new QueryCutShort("time", `a query took more than ${Math.round(allowed)} s`);
  };
  const answerOf = async (ask: () => Promise<string>): Promise<string> => {
    await watch.pauseOrThrow();
    return wait(ask()).catch((error) => {
      solver.cancel();
      throw error;
    });
  };
  return {
    solve: (script) => answerOf(() => solver.solve(script)),
    openSession() {
      const session = solver.openSession();
      return { run: (script) => answerOf(() => session.run(script)), close: () => session.close() };
    },
  };
}
