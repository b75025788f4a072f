/** Words what the search of `operations` has compared and ignored, and lists its cases. */
import { valueText } from "../../../base/options/index.ts";
import type { IgnoredData, OperationsOutcome } from "../../../explore/operations/index.ts";
import type { Checked } from "../checks/checked.ts";
import { verdictTone } from "../checks/conclusion.ts";
import { markOf } from "../summary/text.ts";
import { count, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { wrap } from "../text/width.ts";

const ignoredLabels: Readonly<Record<IgnoredData["reason"], string>> = {
  id: "generated ids",
  random: "random values",
  time: "times",
  order: "the order of items",
  absent: "absent cache entries",
  expired: "keys that expired after the operations",
  conflict: "a 409 without an effect",
  timer: "data that a timer keeps changing",
  unreadable: "what cannot be inspected",
};

/** For example, `6 pairs and 1 retry`. */
export function casesText({ cases, unexplored }: OperationsOutcome): string {
  const all = [...cases, ...unexplored];
  const retries = all.filter(({ kind }) => kind === "retry").length;
  return [
    ...(retries < all.length ? [plural(all.length - retries, "pair")] : []),
    ...(retries > 0 ? [`${count(retries)} ${retries === 1 ? "retry" : "retries"}`] : []),
  ].join(" and ");
}

export function ignoredFacts({ ignored, ignore, accept }: OperationsOutcome): readonly string[] {
  const found = Object.entries(ignoredLabels).flatMap(([reason, label]) => {
    const paths = ignored.flatMap((one) => (one.reason === reason ? one.path : []));
    return paths.length > 0 ? `ignored, ${label}: ${paths.join(", ")}` : [];
  });
  return [
    ...found,
    ...Object.entries({ ignore, accept }).flatMap(([option, list]) =>
      list.length > 0 ? `as requested, ${option}: ${valueText(list)}` : [],
    ),
  ];
}

/** A line for each check, with the reason unless it holds. */
export const caseLines = (checks: readonly Checked[], paint: Paint, width: number): readonly string[] =>
  checks.flatMap((check) => {
    const mark = markOf(verdictTone([check]), paint);
    const text = check.verdict === "holds" ? check.name : `${check.name}: ${check.reason}`;
    return wrap(text, width - 4, "  ").map((line, at) => `  ${at === 0 ? mark : " "} ${line}`);
  });
