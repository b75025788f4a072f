/** Reports a search for lemmas: what it proved, what it only guessed, and how it ended. */
import { formatDeclarations } from "../../../prover/index.ts";
import { plural } from "../text/numbers.ts";
import { labelled } from "../text/table.ts";
import { wrap } from "../text/width.ts";
import type { FailureOptions, ProofWording } from "./failures.ts";
import { type ProofSummary, sizeText } from "./summary.ts";

export interface LemmaWording extends ProofWording {
  /** Whether the user has asked to save the lemmas. */
  readonly saves?: boolean;
}

/** The lemmas to paste, each section with a heading. */
export function lemmaSections({ lemmaSearch, verdict }: ProofSummary, { width, paint }: FailureOptions): string[] {
  if (!lemmaSearch) return [];
  const { lemmas, declarations, guess } = lemmaSearch;
  const sections: string[][] = [];
  if (declarations !== "") {
    const title = `Found and proved ${plural(lemmas.length, "lemma")}`;
    sections.push([`${title}${verdict === "proved" ? "" : ", but not enough"}:`, indented(declarations, width)]);
  }
  if (guess) {
    const sizes = guess.sizes.map((size) => sizeText(new Map(Object.entries(size)))).join(" and for ");
    const title = `? a guess, inductive only for ${sizes}; not proved, and may be false`;
    sections.push([
      ...wrap(title, width, "  ").map((line) => paint.warning(line)),
      indented(guess.declarations, width),
      ...labelled("open", `${guess.claim}: its proof for all sizes fails at ${guess.step}`, width, paint.faint),
    ]);
  }
  return sections.map((lines) => lines.join("\n"));
}

const indented = (declarations: string, width: number): string =>
  formatDeclarations(declarations, width - 2).replace(/^(?=.)/gm, "  ");

/** Why the search has not completed the proof. */
export function lemmaEndTexts({ lemmaSearch }: ProofSummary): string[] {
  const { reason, leftOut = [] } = lemmaSearch ?? {};
  if (reason === undefined) return [];
  return [`the search ended without a proof: ${reason}`, ...leftOut.map((part) => `it left out ${part}`)];
}

/** What to do after the search. */
export function lemmaHints({ lemmaSearch, verdict, limit }: ProofSummary, options: LemmaWording): string[] {
  if (!lemmaSearch) return [];
  const named = (flag: string, option: string) => `\`${options.proveCommand ? flag : option}\``;
  if (verdict === "proved")
    return lemmaSearch.variant && !options.saves ? ["`--save` writes this proof to a file, which needs no search"] : [];
  if (lemmaSearch.reason === undefined || limit === "interrupted") return [];
  const [effort, seed] = [named("--effort 4", "effort: 4"), named("--seed", "seed")];
  switch (lemmaSearch.end) {
    case "stopped":
      return limit === "time" ? [`raise ${named("--max-time", "maxTime")}, or write a lemma`] : [];
    case "unsupported":
      return ["write the lemmas yourself"];
    case "violation":
      return [`a claim is probably false; look for the run with \`check\` at these sizes, or try another ${seed}`];
    case "exhausted":
      if (lemmaSearch.leftOut) return ["write a lemma, perhaps about what the search left out; it then builds on that"];
      return [`write a lemma, which the search then builds on, or try another ${seed}`];
    default:
      return [`try ${effort} or another ${seed}, or write a lemma, which the search then builds on`];
  }
}
