/** The checks and the wording for the `knownFailures` of a `system`. */
import { groupBy } from "../../../../base/support/index.ts";
import type { KnownResult } from "../../../../conformance/system/index.ts";
import { type Checked, type CheckOutcome, type Omission, omissions, type Suite } from "../../checks/checked.ts";
import { count, plural } from "../../text/numbers.ts";

const maxTitles = 5;

export const knownFailureChecks = (known: readonly KnownResult[], suite: Suite): readonly Checked[] => [
  ...known.map((one) => ({ ...suite, name: `still has the known failure: ${one.title}`, ...outcomeOf(one) })),
  ...omissions(suite, known.flatMap(avoidedBy), "not requested"),
];

function outcomeOf({ result, file, title }: KnownResult): CheckOutcome {
  if (result === "fails") return { verdict: "holds" };
  const subject = `the known failure "${title}" in ${file}`;
  return result === "passes"
    ? { verdict: "violated", rule: "fixed-failure", reason: `${subject} passes now; take it out of \`knownFailures\`` }
    : { verdict: "undecided", reason: `the model no longer allows the calls of ${subject}; save the test again` };
}

const avoidedBy = ({ avoided, file }: KnownResult): readonly Omission[] =>
  avoided.map(({ text, extent }) => {
    const reason = `avoided ${extent === "everywhere" ? extent : "at one position"} for a known failure in ${file}`;
    return [text, extent === "position" ? `${reason}, with any position that only this leads to` : reason];
  });

/** The headline of a check that has found no difference, but in which a known failure passes. */
export function fixedVerdict(known: readonly KnownResult[]): string | undefined {
  const fixed = known.filter(({ result }) => result === "passes").length;
  return fixed === 0 ? undefined : `${plural(fixed, "known failure")} ${fixed === 1 ? "passes" : "pass"} now`;
}

export const apartFromKnown = (known: readonly KnownResult[]): string =>
  known[0] ? `, apart from ${plural(known.length, "known failure")}` : "";

/** Lists the known failures with this result, by file. */
export function knownFailureFacts(known: readonly KnownResult[], wanted: "fails" | "passes"): readonly string[] {
  const listed = known.filter(({ result }) => result === wanted);
  return [...groupBy(listed, ({ file, result }) => `${result} ${file}`).values()].map((tests) => {
    const { file, result } = tests[0]!;
    const titles = [...new Set(tests.map(({ title }) => title))];
    const shown = result === "fails" ? titles.slice(0, maxTitles) : titles;
    const more = titles.length > shown.length ? `; and ${count(titles.length - shown.length)} more` : "";
    if (result === "fails") return `known to fail, in ${file}: ${shown.join("; ")}${more}`;
    const isWhole = known.every((one) => one.file !== file || one.result === "passes");
    const remedy = isWhole ? "take the file out of `knownFailures`" : "move each such test to another file";
    return `passes now, in ${file}: ${shown.join("; ")}. To keep it as a regression test, ${remedy}`;
  });
}
