/** Runs a search for lemmas, and accepts its lemmas only if the ordinary induction proves them all. */
import type { Phase } from "../../base/source/index.ts";
import { type Induction, provedIn, SolverError } from "../induction/index.ts";
import type { Lemmas, ProofJob, Variant } from "./job.ts";
import type { LemmaSearchResult } from "./lemma-search.ts";

export interface FoundLemmas extends Omit<LemmaSearchResult, "end" | "lemmas"> {
  /** `stopped`: a limit, an interrupt or a failure of the solver ended the search, or the proof of its lemmas. */
  readonly end: LemmaSearchResult["end"] | "stopped";
  /** Why the lemmas of the search are not used, or how the solver failed. */
  readonly failure?: string;
  /** Set if the lemmas are proved. The result then has the induction of this variant. */
  readonly variant?: Variant;
  /** The claims whose failures in the result were found without these lemmas, which may exclude their states. */
  readonly outdatedFailures?: readonly string[];
  /** Set if they complete the proof: the text to save, or why there is none. */
  readonly file?: Phase<string>;
}

export const stoppedSearch: FoundLemmas = { end: "stopped", suspects: [], states: 0 };

type Induce = (job: ProofJob) => Promise<Induction>;
type Outcome = FoundLemmas & { readonly induction?: Induction };

/** `partial.first` is the induction without further lemmas. The outcome has an `induction` if that replaces it. */
export async function findAndProve(
  job: ProofJob,
  partial: { readonly first: Induction },
  search: () => Promise<LemmaSearchResult>,
  induce: Induce,
): Promise<Outcome> {
  try {
    const { lemmas, end, obstacle, guess, stuck, suspects, states, leftOut } = await search();
    const found = { end, obstacle, guess, stuck, suspects, states, leftOut };
    if (!lemmas) return found;
    const { first } = partial;
    // Only a proof without lists also claims the properties that the model gains after the proof is saved.
    const claimsAll = end === "found" && job.uses.size === 0 && job.requested.length === job.provable.length;
    const unlisted = claimsAll && (await prove(job, { ...lemmas, uses: new Map() }, first, induce));
    const isFinal = unlisted && (unlisted.file || lemmas.uses.size === 0);
    return { ...found, ...(isFinal ? unlisted : await prove(job, lemmas, first, induce)) };
  } catch (error) {
    if (!(error instanceof SolverError)) throw error;
    return { ...stoppedSearch, failure: `the solver failed: ${error.message}` };
  }
}

const unproved = "the lemmas that it found could not be proved";

async function prove(job: ProofJob, lemmas: Lemmas, first: Induction, induce: Induce): Promise<Partial<Outcome>> {
  const { value: extended, diagnostics } = job.withLemmas(lemmas);
  if (!extended) return { failure: `the lemmas that it found were refused: ${diagnostics[0]?.message}` };
  const variant = extended.variant!;
  const induction = await induce(extended).catch((error) => {
    if (error instanceof SolverError) return error;
    throw error;
  });
  if (induction instanceof SolverError) return { failure: `${unproved}: ${induction.message}` };
  const [before, proved] = [provedIn(first), provedIn(induction)];
  const open = induction.claims.map(({ name }) => name).filter((name) => !proved.includes(name));
  if (!variant.lemmas.every((name) => proved.includes(name))) return { failure: unproved };
  const lost = open.filter((name) => before.includes(name));
  if (lost.length > 0) return { failure: `with the lemmas that it found, ${lost.join(", ")} could not be proved` };
  if (proved.every((name) => before.includes(name))) return {};
  const isComplete = open.length === 0 && job.refused.length === 0 && !job.isEmpty;
  return { induction, variant, ...(isComplete && { file: variant.textToSave(proved) }) };
}
