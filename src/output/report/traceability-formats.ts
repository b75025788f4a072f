/** Formats the traceability table of `traceability.ts` as Markdown, HTML and JSON. */
import type { Citation } from "../../language/ir/index.ts";
import { escapeMarkdown, escapeMarkup, linkTo } from "./text/escape.ts";
import {
  byVerdict,
  citationText,
  claimText,
  exampleLines,
  groupText,
  markOf,
  type TracedAxiom,
  type TracedTheory,
} from "./traceability.ts";

/** Returns a table with one row per theory, followed by one row for each of its axioms. */
export function traceabilityMarkdown(theories: readonly TracedTheory[]): string {
  const cell = (lines: readonly string[]) => lines.map(escapeMarkdown).join("<br>");
  const rows = theories.flatMap((theory) => [
    [
      `[${escapeMarkdown(theory.name)}](${linkTo(theory.path)})`,
      cell(theory.cites.map(citationText)),
      "",
      cell(exampleLines(theory)),
    ],
    ...theory.axioms.map((axiom) => [
      "",
      cell(ownCitations(theory, axiom)),
      cell([axiom.name]),
      cell(modelsText(axiom)),
    ]),
  ]);
  const header = ["theory", "source", "axiom", "models and verdicts"];
  return [header, header.map(() => "---"), ...rows].map((cells) => `| ${cells.join(" | ")} |`).join("\n");
}

export function traceabilityHtml(theories: readonly TracedTheory[]): string {
  const cell = (lines: readonly string[]) => `<td>${lines.map(escapeMarkup).join("<br>")}</td>`;
  const rows = theories.flatMap((theory) => [
    `<tr class="first"><th scope="rowgroup" rowspan="${theory.axioms.length + 1}">${escapeMarkup(theory.name)}<small>${escapeMarkup(`${theory.path}:${theory.line}`)}</small></th>${cell(theory.cites.map(citationText))}<td></td>${cell(exampleLines(theory))}</tr>`,
    ...theory.axioms.map((axiom) => {
      const models = byVerdict(axiom.claims)
        .map(
          ({ models, claim }) =>
            `<span class="${claim.verdict.kind}"><b>${escapeMarkup(models.join(", "))}</b> ${escapeMarkup(claimText(claim, models.length))}</span>`,
        )
        .join("");
      return `<tr>${cell(ownCitations(theory, axiom))}<td>${escapeMarkup(axiom.name)}<small>${axiom.form}</small></td><td>${models || '<span class="unclaimed">no model yet</span>'}</td></tr>`;
    }),
  ]);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Traceability: sources, axioms and verdicts</title>
<style>
:root { color-scheme: light dark; font: 15px/1.45 system-ui, sans-serif }
body { margin: 2rem auto; max-width: 72rem; padding: 0 1rem }
table { border-collapse: collapse; width: 100% }
th, td { padding: .35rem .7rem; text-align: left; vertical-align: top }
thead th { border-bottom: 2px solid currentColor }
tr.first > * { border-top: 1px solid #8886 }
tbody td:first-of-type { min-width: 15rem }
small { display: block; opacity: .65; font-weight: normal }
span { display: block; padding-left: 1.2em; text-indent: -1.2em }
span::before { display: inline-block; width: 1.2em; text-indent: 0; content: "–" }
.holds::before { content: "✓"; color: #1a7f37 }
.violated::before, .error::before, .stale::before { content: "✗"; color: #cf222e }
.undecided::before { content: "?" }
.excepted, .trivial, .unchecked, .unclaimed { opacity: .75 }
@media (prefers-color-scheme: dark) {
  .holds::before { color: #4ac26b }
  .violated::before, .error::before, .stale::before { color: #ff8182 }
}
@media (max-width: 50rem) {
  table, tbody, tr, th, td { display: block }
  thead, td:empty { display: none }
  tr.first { margin-top: 1rem }
  tr.first > td { border-top: 0 }
  tbody td:first-of-type { opacity: .75 }
  td:nth-last-child(2) { margin-top: .5rem }
}
</style>
</head>
<body>
<h1>Traceability: sources, axioms and verdicts</h1>
<table>
<thead><tr><th>theory</th><th>source</th><th>axiom</th><th>models and verdicts</th></tr></thead>
<tbody>
${rows.join("\n")}
</tbody>
</table>
</body>
</html>
`;
}

/** Builds the `theories` field of the JSON document. */
export function traceabilityJson(theories: readonly TracedTheory[]): readonly object[] {
  return theories.map(({ name, path, line, cites, axioms, ...examples }) => ({
    file: path,
    theory: name,
    source: `${path}:${line}`,
    cites: cites.map(({ texts }) => texts),
    ...examples,
    axioms: axioms.map((axiom) => ({
      name: axiom.name,
      form: axiom.form,
      source: `${path}:${axiom.line}`,
      cites: axiom.cites.map(({ texts }) => texts),
      models: axiom.claims.map(({ model, path: file, config, within, verdict: { kind, ...more } }) => ({
        model,
        file,
        config,
        within,
        verdict: kind,
        ...more,
      })),
    })),
  }));
}

/** Returns the citations of an axiom that its theory does not already have. */
const ownCitations = (theory: TracedTheory, axiom: TracedAxiom): readonly string[] =>
  axiom.cites.filter((item) => !theory.cites.some((other) => same(item, other))).map(citationText);

const same = (one: Citation, other: Citation): boolean => citationText(one) === citationText(other);

const modelsText = ({ claims }: TracedAxiom): readonly string[] =>
  claims.length === 0
    ? ["no model yet"]
    : byVerdict(claims).map((group) => `${markOf(group.claim)} ${groupText(group)}`);
