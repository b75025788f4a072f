/** The result of a proof as plain data. The checks, the text, JSON and the library all derive from it. */
import type { Claim, ClaimResult, ProofResult, UndecidedClaim } from "../../../prover/index.ts";
import { limitTexts } from "../verdict/verdict-line.ts";
import { obstaclesOf, type ProofObstacle, placeText } from "./obstacles.ts";
import { gapText } from "./progress.ts";
import { type ProofScope, scopeOf } from "./scope.ts";

/** A property, lemma or loop invariant that a proof claims, or `noModelError` or `deadlock`. */
export interface ProofClaim {
  readonly name: string;
  /**
   * `invariant`, `step invariant`, `refinement`, `lemma`, `step lemma`, `loop invariant`, `no model error`, `property`
   * (a temporal one) or `no deadlock`.
   */
  readonly kind: string;
  /**
   * Only `violated` means that the claim is false. `depends`: its proof assumes claims that are not proved. `partial`:
   * the steps of the selected actions hold. `undecided`: the proof ended before it.
   */
  readonly status:
    | "proved"
    | "violated"
    | "not inductive"
    | "unknown"
    | "unsupported"
    | "depends"
    | "partial"
    | "undecided";
  /** Why it is not proved. */
  readonly reason?: string;
  /** The action whose step fails or is open, or `the initial state` or `any state`. */
  readonly step?: string;
  /** For `undecided`: all steps whose attempts were cut short. `step` is the first. */
  readonly openSteps?: readonly string[];
  /** For a temporal property or `deadlock` that is `unknown`: what its proof lacks, if the claim is true. */
  readonly missing?: "lemma" | "rank";
  /** The values of arbitrary parameters in the counterexample, unless they are the defaults. */
  readonly values?: { readonly [parameter: string]: number };
}

/** What a search for lemmas has found. */
export interface ProofLemmaSearch {
  /**
   * `exhausted`: no lemma within its limits helps. `budget`: it did all the work that `effort` allows. `violation`: a
   * sampled run violates a claim. `stopped`: a limit, an interrupt or a failure of the solver ended it.
   */
  readonly end: "found" | "exhausted" | "budget" | "violation" | "unsupported" | "stopped";
  /** Why it has not completed the proof. */
  readonly reason?: string;
  /** If it is exhausted or has used up its budget: the parts of the state that its lemmas cannot mention. */
  readonly leftOut?: readonly string[];
  /** The number of sampled states. */
  readonly states: number;
  /** The names of the lemmas that it found and that are proved. They are in `claims` too. */
  readonly lemmas: readonly string[];
  /** The text of those lemmas, with the ghosts that they need. */
  readonly declarations: string;
  /** If they complete the proof: the text of a variant with that proof, to be saved in the model's folder. */
  readonly variant?: string;
  /** Lemmas that are inductive only for `sizes`. They may be false: the proof of `claim` for all sizes fails at `step`. */
  readonly guess?: {
    readonly declarations: string;
    readonly sizes: readonly { readonly [parameter: string]: number }[];
    readonly claim: string;
    readonly step: string;
  };
}

/** The check that a proof has included. */
export interface ProofCheck {
  /** The name of the `check` declaration. */
  readonly config: string;
  readonly states: number;
  /** Whether it has passed and decided everything. Otherwise `checks` or `notChecked` says why not. */
  readonly isComplete: boolean;
}

export interface ProofSummary {
  readonly model: string;
  /** The name of the `proof` or `check` declaration. */
  readonly config: string;
  /**
   * `violated` and `error` (a model error) come with a real trace. After `not proved`, the claims may still be true.
   * That is also the verdict if all claims are proved, but a warning or the included check fails the proof.
   */
  readonly verdict: "proved" | "violated" | "error" | "not proved";
  /** The requested claims, and those that their proofs assume. */
  readonly claims: readonly ProofClaim[];
  /** What keeps the open claims from being proved, as far as that is known. */
  readonly obstacles?: readonly ProofObstacle[];
  /** What `check` would decide, but this proof does not claim. */
  readonly notRequested: readonly string[];
  readonly scope: ProofScope;
  /** The check that the proof has included, if that has run. */
  readonly check?: ProofCheck;
  /** The sizes at which short searches have tested the proved claims, if there are any. `isComplete`: in every state. */
  readonly otherSizes?: readonly {
    readonly values: { readonly [parameter: string]: number };
    readonly states: number;
    readonly isComplete: boolean;
  }[];
  /** Set if a search has violated a claim that the induction had proved, which is a bug in Lockstep. */
  readonly isWithdrawn?: boolean;
  /** Set if the claims were not inductive, and a search for lemmas ran. */
  readonly lemmaSearch?: ProofLemmaSearch;
  /** The limit that ended the proof early: `time`, `memory` or `interrupted`. */
  readonly limit?: string;
  /** The number of obligations, including those that the cache answered. */
  readonly obligations: number;
  readonly seconds: number;
}

export const sizeText = (values: ReadonlyMap<string, number>): string =>
  values.size === 0 ? "the default size" : [...values].map((pair) => pair.join("=")).join(", ");

export const nothingToProve = "the model has no invariant, step invariant or refinement to prove";

/** The claims whose proofs a limit has cut short. */
export const undecidedOf = ({ induction, limit, violation }: ProofResult): readonly UndecidedClaim[] =>
  (limit &&
    !violation &&
    induction?.undecided?.filter((one) => !induction.claims.some(({ name }) => name === one.name))) ||
  [];

export function summaryOf(result: ProofResult): ProofSummary {
  const { job, induction, violation, limit, seconds } = result;
  const outcomes = new Map(induction?.claims.map((claim) => [claim.name, claim]));
  const listed = [...job.requested, ...outcomes.values(), ...(violation ? [violation.claim] : undecidedOf(result))];
  const claims = [...new Map(listed.map((claim) => [claim.name, claim])).values()].map((claim) => ({
    name: claim.name,
    kind: claim.kind,
    ...statusOf(claim, outcomes.get(claim.name), result),
  }));
  const isProved = claims.every(({ status }) => status === "proved") && job.refused.length === 0 && !job.isEmpty;
  const otherSizes = result.otherSizes.map((one) => ({
    values: Object.fromEntries(one.values),
    states: one.states,
    isComplete: !one.limit && !one.violation,
  }));
  const obstacles = obstaclesOf(result);
  const failure = violation?.claim.kind === "no model error" ? "error" : "violated";
  return {
    model: job.model.name,
    config: job.configuration.name,
    verdict: violation ? failure : isProved && claims.length > 0 && !limit ? "proved" : "not proved",
    claims,
    ...(obstacles.length > 0 && { obstacles }),
    notRequested: job.notRequested.map(({ name }) => name).filter((name) => !claims.some((one) => one.name === name)),
    scope: scopeOf(job),
    ...(otherSizes.length > 0 && { otherSizes }),
    ...(result.isWithdrawn && { isWithdrawn: true }),
    ...(result.lemmaSearch && { lemmaSearch: lemmaSearchOf(result, claims) }),
    ...(limit && { limit }),
    obligations: induction?.obligations ?? 0,
    seconds: Math.round(seconds * 1000) / 1000,
  };
}

function lemmaSearchOf(
  { lemmaSearch, limit, isOnlyCapacityOpen }: ProofResult,
  claims: readonly ProofClaim[],
): ProofLemmaSearch {
  const { end, obstacle = "this model", failure, suspects, states, variant, file, guess, leftOut = [] } = lemmaSearch!;
  const ending = {
    found: failure ? undefined : "the lemmas that it found do not prove every claim",
    exhausted: lemmaSearch!.stuck?.some(({ loops }) => loops)
      ? "no lemma makes up for a loop that the proof approximates"
      : "no lemma within its limits excludes the state before a failing step",
    budget: "it has used up its budget",
    violation: `a sampled run for ${sizeText(suspects[0] ?? new Map())} violates a claim or has a model error, but no trace was found`,
    unsupported: `it does not support ${obstacle}`,
    stopped: failure ? undefined : limit && limitTexts[limit],
  }[end];
  const isOpen = isOnlyCapacityOpen || claims.some(({ status }) => status !== "proved" && status !== "unsupported");
  return {
    end,
    ...(isOpen && { reason: [ending ?? [], failure ?? []].flat().join("; ") }),
    ...(isOpen && (end === "exhausted" || end === "budget") && leftOut.length > 0 && { leftOut }),
    states,
    lemmas: variant?.lemmas ?? [],
    declarations: variant?.declarations ?? "",
    ...(file?.value !== undefined && !limit && { variant: file.value }),
    ...(isOpen && guess && { guess: { ...guess, sizes: guess.sizes.map((size) => Object.fromEntries(size)) } }),
  };
}

function statusOf(
  { name }: Claim,
  outcome: ClaimResult | undefined,
  result: ProofResult,
): Omit<ProofClaim, "name" | "kind"> {
  const { job, violation, obstacle, limit } = result;
  if (violation?.claim.name === name) {
    const reason = `a run violates it for ${sizeText(violation.values)}`;
    return { status: "violated", reason, values: Object.fromEntries(violation.values) };
  }
  const partial = {
    status: "partial",
    reason: "the steps of the selected actions hold; no others were tried",
  } as const;
  switch (outcome?.status) {
    case undefined: {
      const stop = violation ? "the search found a violation first" : limit && limitTexts[limit];
      const steps = undecidedOf(result).find((one) => one.name === name)?.steps;
      if (!steps) return { status: "undecided", reason: stop ?? obstacle ?? "the induction did not decide it" };
      if (steps.length === 0)
        return { status: "undecided", reason: `${stop}; the steps hold, but assume an open claim` };
      const reason = `${stop}, which cut short the attempts at ${steps.join(", ")}`;
      return { status: "undecided", reason, step: steps[0], openSteps: steps };
    }
    case "proved":
      return job.actions ? partial : { status: "proved" };
    case "partial":
      return partial;
    case "depends":
      return { status: "depends", reason: `its proof assumes ${outcome.on.join(", ")}` };
    case "not inductive": {
      const { status, step, counterexample } = outcome;
      const reason = `not inductive for ${step}`;
      return { status, reason, step, values: Object.fromEntries(counterexample.values) };
    }
    case "unknown": {
      const { status, step, gap } = outcome;
      if (outcome.unconfirmed && outcome.approximatedLoops.length === 0) {
        const { values } = outcome.unconfirmed;
        const reason = `the solver has an unconfirmed counterexample for ${step}`;
        return { status, step, reason, ...(values && { values: Object.fromEntries(values) }) };
      }
      const cut = outcome.cutShortBy ? `; a query ran out of ${outcome.cutShortBy}` : "";
      if (!gap) return { status, step, reason: `unknown for ${step}${cut}` };
      const { missing, problem } = gapText(gap, outcome);
      const values = "example" in gap && { values: Object.fromEntries(gap.example.values) };
      return { status, step, missing, reason: `a ${missing} is missing: ${problem}`, ...values };
    }
    case "unsupported":
      return { status: "unsupported", reason: `a proof cannot use ${outcome.construct} (${placeText(outcome.at)})` };
  }
}
