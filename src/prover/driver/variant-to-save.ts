/** Decides which text keeps the result of a proof: a complete variant, a partial one, or the next version of a partial one. */
import {
  applyEdits,
  isPartialProof,
  type Phase,
  partialProofHeader,
  type SourceEdit,
  type Span,
  spanText,
  withoutPartialProofHeader,
} from "../../base/source/index.ts";
import { type Library, link, proofsOf } from "../../language/ir/index.ts";
import { parse, print } from "../../language/syntax/index.ts";
import { provedIn } from "../induction/index.ts";
import { isAuxiliary } from "./claims.ts";
import type { ProofJob } from "./job.ts";
import type { ProofResult } from "./proof-result.ts";
import { alike, areSame, namesOf, refused, standaloneText, variantNameOf } from "./variant.ts";
import { needsNoList, proofDeclaration, type VariantParts } from "./variant-text.ts";

export interface VariantToSave {
  readonly text: string;
  /** Whether all that it claims is proved. */
  readonly isComplete: boolean;
  /** If it is a new version of the job's own file: the text that the job has read. */
  readonly previous?: string;
}

type Additions = Pick<VariantParts, "declarations" | "lemmas" | "uses">;

/** Has neither a value nor a diagnostic after a violation or a failed check, or if the model is proved as it stands. */
export function variantToSave(result: ProofResult, isProved: boolean): Phase<VariantToSave> {
  const { job, induction, lemmaSearch, violation } = result;
  if (violation || result.failsCheck) return { diagnostics: [] };
  // The file would pass without what this run has failed for.
  if (job.isEmpty) return refused("there is no claim to prove");
  if (job.refused[0]) return refused(`a proof cannot claim ${job.refused[0].name}`);
  const proved = induction ? provedIn(induction) : [];
  const variant = lemmaSearch?.variant;
  const additions: Additions = {
    declarations: variant?.declarations ?? "",
    lemmas: variant?.lemmas ?? [],
    // A list from the search would keep an open claim from using the lemmas that the user adds.
    uses: new Map([...job.uses, ...[...(variant?.uses ?? [])].filter(([name]) => proved.includes(name))]),
  };
  const next = nextVersion(job, additions, isProved ? proved : []);
  if (next) return { value: next, diagnostics: [] };
  const file = isProved ? lemmaSearch?.file : partialText(result, additions);
  if (file?.value === undefined) return { diagnostics: file?.diagnostics ?? [] };
  return { value: { text: file.value, isComplete: isProved }, diagnostics: [] };
}

function partialText({ job, induction }: ProofResult, additions: Additions): Phase<string> {
  const wanted = namesOf([...job.requested, ...(induction?.claims ?? [])]);
  const claims = job.provable.filter((claim) => isAuxiliary(claim) || wanted.includes(claim.name));
  const uses = needsNoList(job, claims) ? job.uses : additions.uses;
  const parts = { ...additions, name: variantNameOf(job), claims, uses, isPartial: true };
  const { value, diagnostics } = standaloneText(job, parts);
  return { value: value && `${partialProofHeader}\n${value}`, diagnostics };
}

/**
 * Adds to the text of a partial proof. Undefined if the job's file is not one, has gained another model or proof, or if
 * options have changed its scope or added a claim. It is then the base of a new variant, like any other model.
 */
function nextVersion(job: ProofJob, additions: Additions, proved: readonly string[]): VariantToSave | undefined {
  const { span, units, comments } = job.origin.library.load(job.path)!.file!;
  const previous = span.source.text;
  if (!isPartialProof(span.source) || units.length > 1 || proofsOf(job.unit).length !== 1) return undefined;
  const whole = jobWithText(job, previous);
  const claims = whole?.requested ?? [];
  if (!whole || !job.requested.every(({ name }) => namesOf(claims).includes(name))) return undefined;
  const isComplete = whole.refused.length === 0 && claims.every(({ name }) => proved.includes(name));
  // A complete proof must pass as it is saved, so it keeps the lists with which it has passed.
  const uses = !isComplete && needsNoList(whole, claims) ? whole.uses : new Map([...whole.uses, ...additions.uses]);
  const hasNewUses = [...uses].some(([name, list]) => list.join() !== whole.uses.get(name)?.join());
  if (!isComplete && !hasNewUses && additions.declarations === "") return { text: previous, isComplete, previous };

  const parts = { ...additions, claims, uses };
  const rewritten = (old: Span, text: string): SourceEdit => {
    const inside = comments.filter((one) => old.start <= one.span.start && one.span.end <= old.end);
    return { span: old, text: [...inside.map((one) => spanText(one.span)), text].join("\n") };
  };
  const { configuration } = whole;
  const edited = applyEdits(previous, [
    ...(hasNewUses ? [rewritten(configuration.span, proofDeclaration(whole, parts, configuration.name))] : []),
    ...(isComplete ? checkingLemmas(whole, additions.lemmas) : []),
  ]);
  const draft = `${isComplete ? withoutPartialProofHeader(edited) : edited}\n\n${additions.declarations}\n`;
  const { value: file, diagnostics } = parse({ path: job.path, text: draft });
  if (!file || diagnostics.length > 0) return undefined;
  const text = print(file);
  const saved = jobWithText(job, text);
  const keepsClaims =
    saved?.refused.length === whole.refused.length &&
    areSame(namesOf(saved.requested), [...namesOf(claims), ...additions.lemmas]);
  return keepsClaims ? { text, isComplete, previous } : undefined;
}

/** Adds the lemmas to the list of the default check, if it has one. The user may have edited it, so the rest stays. */
function checkingLemmas({ unit, requested }: ProofJob, found: readonly string[]): readonly SourceEdit[] {
  const checks = unit.declarations.flatMap((node) =>
    node.kind === "check" && node.name.text === "default" ? (node.checks ?? []) : [],
  );
  const lemmas = [...namesOf(requested.filter(({ kind }) => kind.endsWith("lemma"))), ...found];
  const missing = lemmas.filter((name) => !checks.some(({ text }) => text === name));
  return checks.slice(-1).map(({ span, text }) => ({ span, text: [text, ...missing].join(", ") }));
}

/** The proof that the job's file would state if it had this text, provided that it has the job's scope. */
function jobWithText(job: ProofJob, text: string): ProofJob | undefined {
  const { path, origin } = job;
  const file = parse({ path, text }).value;
  const library: Library = {
    resolve: origin.library.resolve,
    load: (wanted) => (wanted === path ? { file, failed: false } : origin.library.load(wanted)),
  };
  const { value: program, diagnostics } = link(path, library);
  if (!program || diagnostics.length > 0) return undefined;
  return alike(job, origin.asWritten({ text, library, program, proof: proofsOf(program.units[0]!)[0]! })).value;
}
