/** Gives the induction and the search for lemmas a solver that shows progress, and stops at the time limit or an interrupt. */
import type { CheckerEnvironment, Supervisor } from "../../checker/driver/index.ts";
import { Cancelled } from "../../checker/search/index.ts";
import type { InductionEnvironment } from "../induction/index.ts";
import type { ProofJob } from "./job.ts";
import type { LemmaSearch, LemmaSearchEnvironment } from "./lemma-search.ts";

export interface ProverEnvironment extends CheckerEnvironment, Pick<InductionEnvironment, "onQuery"> {
  readonly solver: Pick<LemmaSearchEnvironment, "solve" | "openSession"> & {
    /** Stops the current `solve`, or the current `run` of a session. */
    cancel(): void;
  };
  /** Without it, a failed induction is final. */
  readonly findLemmas?: LemmaSearch;
}

const pollMilliseconds = 50;

/** Yields to the event loop, and throws at the time limit or after an interrupt. */
export async function pause(watch: Supervisor): Promise<void> {
  if (await watch.pause()) throw new Cancelled(watch.limit!);
}

async function answerOf(ask: () => Promise<string>, environment: ProverEnvironment, watch: Supervisor) {
  const { solver, computer } = environment;
  await pause(watch);
  const answer = ask();
  try {
    for (;;) {
      const output = await (computer ? Promise.race([answer, computer.sleep(pollMilliseconds)]) : answer);
      if (typeof output === "string") return output;
      await pause(watch);
    }
  } catch (error) {
    solver.cancel();
    throw error;
  }
}

export const inductionEnvironment = (
  job: ProofJob,
  environment: ProverEnvironment,
  watch: Supervisor,
): InductionEnvironment => ({
  solve: (script) => answerOf(() => environment.solver.solve(script), environment, watch),
  instantiate: (values) => job.instantiate(values, true),
  onProgress: ({ claim, step, done, total }) => watch.show(`${done} of ${total} claims; ${claim}, ${step}`),
  onQuery: environment.onQuery,
});

export const searchEnvironment = (environment: ProverEnvironment, watch: Supervisor): LemmaSearchEnvironment => ({
  solve: (script) => answerOf(() => environment.solver.solve(script), environment, watch),
  openSession() {
    const session = environment.solver.openSession();
    return { run: (script) => answerOf(() => session.run(script), environment, watch), close: () => session.close() };
  },
  pause: () => pause(watch),
  show: (progress) => watch.show(progress),
});
