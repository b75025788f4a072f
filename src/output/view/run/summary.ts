/** Converts the words of a verdict to the header and the notes of a result. */
import { type Checked, omissionFacts, type VerdictSummary, verdictLabels, verdictSummary } from "../../report/index.ts";
import type { ResultData } from "./data.ts";

type Row = "checked" | "within" | "sampled" | "leftOut";

const allRows: readonly Row[] = ["checked", "within", "sampled", "leftOut"];

/** One note for each of `rows`, and one for each piece of advice. A run shows the command that repeats it. */
export const summaryNotes = (summary: VerdictSummary, rows = allRows): ResultData["notes"] => [
  ...rows.flatMap((row) => {
    const text = `${verdictLabels[row]}: ${summary[row].join(" · ")}`;
    return summary[row].length === 0 ? [] : { text, ...(row === "leftOut" && { tone: "open" as const }) };
  }),
  ...summary.next.flatMap(({ text, paste }) => (paste ? [] : { text: `${verdictLabels.next}: ${text}` })),
];

export const summaryData = (summary: VerdictSummary): Pick<ResultData, "tone" | "verdict" | "figures" | "notes"> => ({
  tone: summary.tone,
  verdict: summary.headline,
  figures: summary.figures,
  notes: summaryNotes(summary),
});

export const omissionNotes = (checks: readonly Checked[]): ResultData["notes"] =>
  summaryNotes(verdictSummary(checks, { headline: "", leftOut: omissionFacts(checks, { verbose: true }) }));
