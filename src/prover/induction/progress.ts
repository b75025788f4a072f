/** Decides a claim of progress: that no reachable state is a deadlock, or that every fair behaviour has a property. */
import { isPropertyDefined, withWorkLimit } from "../encoding/index.ts";
import { all, False, not, type Term, True } from "../logic/index.ts";
import type { Attempts } from "./attempts.ts";
import type { Claim } from "./claims.ts";
import { unlessUnsupported } from "./counterexamples.ts";
import { maxWork, type Obligation, type Obligations } from "./obligations.ts";
import { ProgressEncoding } from "./progress-encoding.ts";
import { ProgressGaps } from "./progress-gaps.ts";
import { type FirstUnproved, type Implication, TailRefutation } from "./progress-rule.ts";
import type { ClaimOutcome, ProgressGap } from "./result.ts";

/** Returns the failure, if there is one. The caller proves `hypotheses`, and that there is no model error. */
export async function proveProgress(
  claim: Claim,
  hypotheses: readonly Claim[],
  attempts: Attempts,
): Promise<ClaimOutcome | undefined> {
  const explain = await attempt(claim, hypotheses, attempts, attempts.obligations);
  const { countingParts } = attempts;
  if (!explain || (countingParts && !(await attempt(claim, hypotheses, attempts, countingParts)))) return undefined;
  return explain();
}

/** Tries one encoding. If there is no proof, it returns a function that looks for the reason. */
async function attempt(
  claim: Claim,
  hypotheses: readonly Claim[],
  attempts: Attempts,
  obligations: Obligations,
): Promise<(() => Promise<ClaimOutcome>) | undefined> {
  const encoding = withWorkLimit(maxWork, () => new ProgressEncoding(obligations, claim, hypotheses));
  const { system, before, reachable, fairness, property, tails } = encoding;
  // A proof always fails at an obligation about states. Those about steps only add knowledge.
  let latest: Obligation;

  const obligationOf = ({ place, given, goal }: Implication): Obligation =>
    withWorkLimit(maxWork, () => {
      const formula = goal();
      const context = formula === True ? [] : [...system.assumptions(), ...given()];
      return { claim, place, context, goal: all(context) === False ? True : formula, transition: undefined };
    });
  const firstUnproved: FirstUnproved = async (implications, isGuess) => {
    const proved: Obligation[] = [];
    for (const one of implications) {
      const obligation = isGuess ? unlessUnsupported(() => obligationOf(one)) : obligationOf(one);
      if (obligation?.goal === True) continue;
      if (!obligation) return one;
      if (one.place === "any state") latest = obligation;
      if (!(await attempts.holds(obligation, isGuess))) return one;
      proved.push(obligation);
    }
    for (const one of proved) attempts.record(one, true);
    return undefined;
  };
  const follows = async (given: () => readonly Term[], goal: () => Term) =>
    !(await firstUnproved([{ place: "any state", given, goal }], false));
  const failure =
    (explain: (gaps: ProgressGaps) => Promise<ProgressGap | undefined>) => async (): Promise<ClaimOutcome> => {
      attempts.record(latest, false);
      const suspects = await attempts.suggestedValues(latest, []);
      const gap = await explain(new ProgressGaps(claim, hypotheses, attempts, suspects));
      // An action that was not encoded is the likely cause, unless the interpreter has confirmed another.
      const [refusal] = fairness.refusals.values();
      if (refusal && gap?.kind !== "stuck") throw refusal;
      const step = property ? "fair behaviours" : "any state";
      return { status: "unknown", step, tried: [], approximatedLoops: [], gap, suspects };
    };

  const typed = () => [...reachable, ...system.withinMaxima(before)];
  if (!property) {
    const canStep = () => not(fairness.mayBeDeadlock(before));
    return (await follows(() => reachable, canStep)) ? undefined : failure((gaps) => gaps.deadlock());
  }
  if (!(await follows(typed, () => isPropertyDefined(system, property, before))))
    return failure(async () => ({ kind: "undefined property" }));
  for (const [index, tail] of tails.entries()) {
    const refutation = new TailRefutation(encoding, tail, firstUnproved);
    await refutation.findLasting();
    const inTail = () => [...typed(), ...tail.at(before)];
    if (!(await follows(inTail, () => tail.areRanksDefined(before))))
      return failure(async () => ({ kind: "undefined rank" }));
    if (!(await refutation.refute())) return failure((gaps) => gaps.inTail(index, tail, refutation.obstacles));
  }
  return undefined;
}
