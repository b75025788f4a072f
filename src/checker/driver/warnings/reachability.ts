/** Decides what a model can reach, without checking anything else. */
import { type Action, coverageMarksOf, type Model, type Property } from "../../../language/ir/index.ts";
import { actionsUnusedOnPurpose, type Verdict } from "../../counterexample/index.ts";
import { limitsOf } from "../../engine/index.ts";
import { createMachine } from "../../interpreter/index.ts";
import { denialOf } from "../job/witnesses.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { SearchRequest } from "../request/request.ts";
import { withInterpreterFallback } from "../search/fallback.ts";
import { checkSafety } from "../search/safety.ts";

/** The limits of the search, in states. The interpreter is used for models that the compiled engine does not support. */
const maxStates = { compiled: 1_000_000, interpreter: 20_000 } as const;
/** Most parts are reached early, so a first search has only this share of the limit. */
const firstShare = 0.02;

function search(model: Model, options: Partial<SearchRequest>, watch: CheckerSupervisor, share = 1): Promise<Verdict> {
  const engine = limitsOf(model).length > 0 ? "interpreter" : "compiled";
  return withInterpreterFallback(
    {
      engine,
      maxStates: share * maxStates[engine],
      deadlock: false,
      exact: false,
      workers: 1,
      continue: false,
      ...options,
    },
    watch,
    async (asked) => (await checkSafety(createMachine(model), asked, watch)).verdict,
  );
}

/** Returns undefined if the search reaches its limit or is interrupted before it finds a state that meets the claim. */
export async function reaches(model: Model, claim: Property, watch: CheckerSupervisor): Promise<boolean | undefined> {
  // A model error also ends the search. It is then repeated, and continues past all errors.
  for (const continues of [false, true]) {
    const verdict = await search({ ...model, properties: [denialOf(claim)] }, { continue: continues }, watch);
    if (verdict.findings.some(({ kind }) => kind === "violated")) return true;
    if (verdict.limit !== undefined) return undefined;
    if (verdict.findings.length === 0) break;
  }
  return false;
}

/** Of these actions and `reachable` claims, returns those that the model is known never to take or to reach. */
export async function unreachableParts(
  model: Model,
  parts: readonly (Action | Property)[],
  watch: CheckerSupervisor,
): Promise<readonly (Action | Property)[]> {
  const disabled: readonly (Action | Property)[] = actionsUnusedOnPurpose(createMachine(model));
  const open = parts.filter((part) => !disabled.includes(part));
  const searched: Model = { ...model, properties: open.filter((part) => "formula" in part) };
  for (const share of open.length > 0 ? [firstShare, 1] : []) {
    const options = { continue: true, keepsMarksAtLimit: true };
    const { marks, properties, limit } = await search(searched, options, watch, share);
    const isReached = (part: Action | Property): boolean =>
      "formula" in part
        ? properties.some(({ name, verdict }) => name === part.name && verdict === "holds")
        : marks?.[coverageMarksOf(searched).actions.get(part)!] !== 0;
    if (limit === undefined) return parts.filter((part) => disabled.includes(part) || !isReached(part));
    if (limit !== "states" || open.every(isReached)) break;
  }
  return parts.filter((part) => disabled.includes(part));
}
