/** Searches a model for a violation of its safety properties or assertions, with a limited effort and on one thread. */
import type { Finding, Verdict } from "../../counterexample/index.ts";
import { limitsOf } from "../../engine/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import { planSymmetry } from "../plan/symmetry.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { defaultRequest, type SearchRequest } from "../request/request.ts";
import type { Job } from "../selection/selection.ts";
import { withInterpreterFallback } from "./fallback.ts";
import { checkSafety } from "./safety.ts";

interface InvariantSearch {
  readonly maxStates: number;
  /** Whether to try the interpreter first, which finishes a tiny model before the engine is compiled. */
  readonly mayBeTiny: boolean;
  /** Whether a model error only ends the path on which it occurs. */
  isIgnored(finding: Finding): boolean;
}

const maxTinyStates = 200;
/** The interpreter takes about this many times as long for a state. */
const interpreterSlowdown = 50;
/** For models whose states have very many successors. No limit is a time, so that the verdict is reproducible. */
const maxTransitionsPerState = 100;

/** `machine` has the job's model, with only the properties to check. */
export async function checkInvariants(
  job: Job,
  machine: Machine,
  { maxStates, mayBeTiny, isIgnored }: InvariantSearch,
  watch: CheckerSupervisor,
): Promise<Verdict> {
  const { model } = machine;
  const search = async (options: Partial<SearchRequest>): Promise<Verdict> => {
    const verdict = await withInterpreterFallback(
      { engine: "compiled", continue: false, deadlock: false, exact: false, workers: 1, ...options },
      watch,
      async (request) => {
        const limit = request.engine === "interpreter" ? Math.ceil(maxStates / interpreterSlowdown) : maxStates;
        return (await checkSafety(machine, { maxStates: limit, ...request }, watch)).verdict;
      },
    );
    const findings = verdict.findings.filter((finding) => !isIgnored(finding));
    const hasEndedEarly = !options.continue && findings.length < verdict.findings.length;
    return hasEndedEarly ? search({ ...options, continue: true }) : { ...verdict, findings };
  };
  if (mayBeTiny) {
    const verdict = await search({ engine: "interpreter", maxStates: maxTinyStates });
    if (verdict.limit !== "states" || verdict.findings.length > 0) return verdict;
  }
  if (limitsOf(model).length > 0) return search({ engine: "interpreter" });
  return search({
    maxTransitions: maxStates * maxTransitionsPerState,
    renaming: planSymmetry({ ...job, model, isAsWritten: false }, defaultRequest),
    removesDeadData: "if worthwhile",
  });
}
