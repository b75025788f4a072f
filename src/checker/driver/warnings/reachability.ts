/** Decides whether a model reaches at least one of some `reachable` claims, without checking anything else. */
import type { Model, Property } from "../../../language/ir/index.ts";
import { limitsOf } from "../../engine/index.ts";
import { createMachine } from "../../interpreter/index.ts";
import { denialOf } from "../job/witnesses.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { withInterpreterFallback } from "../search/fallback.ts";
import { checkSafety } from "../search/safety.ts";

/** The limits of the search, in states. The interpreter is used for models that the compiled engine does not support. */
const maxStates = { compiled: 1_000_000, interpreter: 20_000 } as const;

/** Returns undefined if the search reaches its limit or is interrupted before it finds such a state. */
export async function reachesAny(
  model: Model,
  claims: readonly [Property, ...Property[]],
  watch: CheckerSupervisor,
): Promise<boolean | undefined> {
  const searched: Model = { ...model, properties: claims.map((claim) => denialOf(claim)) };
  const engine = limitsOf(searched).length > 0 ? "interpreter" : "compiled";
  const request = { engine, maxStates: maxStates[engine], deadlock: false, exact: false, workers: 1 } as const;
  // A model error also ends the search. It is then repeated, and continues past all errors.
  for (const continues of [false, true]) {
    const verdict = await withInterpreterFallback(
      { ...request, continue: continues },
      watch,
      async (asked) => (await checkSafety(createMachine(searched), asked, watch)).verdict,
    );
    if (verdict.findings.some(({ kind }) => kind === "violated")) return true;
    if (verdict.limit !== undefined) return undefined;
    if (verdict.findings.length === 0) break;
  }
  return false;
}
