/** Words the verdict of `compare`, or of the walks of a `system`: for one search, or for several together. */
import { type OptionSyntax, optionNamer } from "../../../../base/options/index.ts";
import type { Stop } from "../../../../base/row-search/index.ts";
import { groupBy } from "../../../../base/support/index.ts";
import type { DivergenceExplanation } from "../../../../conformance/compare/index.ts";
import type { Checked } from "../../checks/checked.ts";
import { isOmitted } from "../../checks/conclusion.ts";
import {
  factLength,
  holdsEverywhere,
  nameList,
  omissionFacts,
  stepsBeyondFact,
  undecidedFacts,
  type Verbosity,
} from "../../summary/facts.ts";
import { type SummaryParts, type VerdictSummary, verdictSummary } from "../../summary/summary.ts";
import { printable } from "../../text/escape.ts";
import { duration, plural } from "../../text/numbers.ts";
import { cutTexts } from "../../text/statistics.ts";
import { heapSetting } from "../../verdict/memory-advice.ts";
import { exclusionReasons } from "../../verdict/model-omissions.ts";
import { boundNames } from "../../verdict/pass-scope.ts";
import { failingText, optOutStep, withFailing } from "../code/code-warnings.ts";
import { matchingAdvice, matchingFacts, sumOfMatching } from "../code/matching-notes.ts";
import { briefClaimFacts, claimFacts } from "../code/output-checks.ts";
import { stopText } from "../code/stopped-checks.ts";
import type { ComparisonResult } from "./comparison.ts";
import { designAdvice, designFacts } from "./design.ts";
import { apartFromKnown, fixedVerdict } from "./known-failures.ts";
import { growthAdvice } from "./search-extent.ts";
import { limitsOfSearches } from "./search-limits.ts";
import type { SearchesResult } from "./searches.ts";
import { systemFacts, systemFailureVerdict, systemFigures, systemStrength } from "./system-verdict.ts";

export function summarizeComparison(total: SearchesResult, verbosity: Verbosity = {}): VerdictSummary {
  const { results, decisive, kind, skipped } = total;
  const hasFailed = kind === "violated" || kind === "error";
  const shown = hasFailed ? [decisive] : results;
  const limits = limitsOfSearches(shown, verbosity);
  const facts = hasFailed ? failureFacts(decisive) : scopeFacts(total, verbosity);
  const cause = skipped[0]?.cause;
  const reason = cause === "violation" ? "the check stopped at the first failure" : cause && stopText({ limit: cause });
  const notRun = skipped.map(({ name }) => name).join(", ");
  return verdictSummary(withFailing(total.checks, total), {
    ...facts,
    ...headlineOf(total, limits),
    figures: figuresOf(total, verbosity),
    within: limits,
    leftOut: [
      reason && `${skipped.length === 1 ? "search" : "searches"} ${notRun}: ${reason}`,
      ...(facts.leftOut ?? []),
    ],
    again: hasFailed || undecidedTraceOf(decisive) ? decisive.again : undefined,
  });
}

/** Returns the trace to a step or a goal that a limit left undecided. The verdict names the limit. */
export function undecidedTraceOf({ system, statistics }: ComparisonResult): DivergenceExplanation | undefined {
  if (system) return undefined;
  return statistics.undecidedStep
    ? { ...statistics.undecidedStep, title: "it is undecided whether the model allows the last step" }
    : statistics.undecidedGoalExplanation;
}

/** Names the code as a singular subject. Code without a name of its own is called by the list of its process types. */
export const codeSubject = (code: string): string => (code.includes(", ") ? `the code of ${code}` : code);

function headlineOf(total: SearchesResult, limits: readonly string[]): Pick<SummaryParts, "headline" | "strength"> {
  const { results, skipped, decisive, kind, limit } = total;
  const { code, explanation, system, design, search } = decisive;
  const searches = search && results.length + skipped.length > 1 ? results.length + skipped.length : undefined;
  const name = searches && kind !== "violated" ? decisive.model.name : decisive.name;
  const subject = codeSubject(code);
  const where = search?.isOneOfSeveral ? ` in the search ${search.name}` : "";
  const failed = (text: string) => ({ headline: text + where });
  const all = searches ? ` in ${plural(searches, "search", "searches")}` : where;
  if (system?.failure) return failed(systemFailureVerdict(decisive, system));
  const fixed = system && fixedVerdict(system.known);
  if (fixed) return failed(`${fixed} in ${code}`);
  if (design?.violation) return failed(`the design of ${code} is broken`);
  if (explanation) {
    const phrase = explanation.kind === "model" ? "does not conform to" : "fails when checked against";
    return failed(`${subject} ${explanation.isUncheckable ? "cannot be checked against" : phrase} ${name}`);
  }
  if (kind !== "holds") {
    const passed = results.filter((one) => one.kind === "holds").length;
    const why = searches ? `: ${passed} of ${plural(searches, "search", "searches")} passed` : `${where}: ${limit}`;
    return { headline: `the check of ${code} against ${name} is inconclusive${why}; no violation found so far` };
  }
  const warned = failingText(total);
  if (warned) return { headline: `${subject} is not fully checked against ${name}${all}: ${warned}` };
  if (system) {
    const { strength, phrase } = systemStrength(results.map((one) => one.system!));
    return {
      headline: `no difference found between ${code} and ${name} ${phrase}${where}${apartFromKnown(system.known)}`,
      strength,
    };
  }
  if (decisive.asked.isReplay)
    return { headline: `${subject} conforms to ${name} in the saved steps`, strength: "sample" };
  if (limit) return { headline: `${subject} conforms to ${name} in a part of its states${all}`, strength: "sample" };
  const scope = searches
    ? `in every state of ${plural(searches, "search", "searches")}`
    : holdsEverywhere([...limits, ...boundsOf(total)]) + where;
  return { headline: `${subject} conforms to ${name} ${scope}`, strength: "every state" };
}

function figuresOf({ results, totals, extent, seconds }: SearchesResult, { verbose }: Verbosity): readonly string[] {
  const work = results[0]!.system
    ? systemFigures(results, { verbose })
    : verbose
      ? [plural(totals.pairs, "product state"), `${plural(totals.steps, "step")} of the code`]
      : [];
  return [
    ...work,
    ...(verbose ? cutTexts({ ...extent, cut: totals.cut }) : []),
    ...(seconds === undefined ? [] : [duration(seconds)]),
  ];
}

const boundsOf = ({ extent }: SearchesResult): readonly string[] =>
  [...extent.cutBy, ...(extent.fullNetworks ?? [])].flatMap(boundNames);

/** The bounds that no other fact names: they are not a parameter, a capacity or the definition's `within`. */
const unlistedBoundsOf = ({ extent }: SearchesResult): readonly string[] =>
  extent.cutBy.flatMap(({ bound, parameters }) =>
    parameters.length > 0 || /^(`network |the definition)/.test(bound) ? [] : bound,
  );

const unselectedFact = (names: readonly string[] = []): string | undefined =>
  names.length > 0
    ? `${names.length === 1 ? "search" : "searches"} ${nameList(names, factLength / 2)}: not selected`
    : undefined;

type Facts = Omit<SummaryParts, "headline">;

const failureFacts = (result: ComparisonResult): Facts => ({
  cause: (result.explanation ?? result.design?.violation)?.title,
  next: [
    optOutStep(result.explanation?.optOut),
    result.design?.violation && designAdvice,
    ...(result.system && !result.system.failure ? (systemFacts([result], {}).next ?? []) : []),
  ],
});

function scopeFacts(total: SearchesResult, verbosity: Verbosity): Facts {
  const { results, skipped, decisive } = total;
  const own = decisive.system ? systemFacts(results, verbosity) : protocolFacts(total, verbosity);
  return {
    ...own,
    checked: [...(own.checked ?? []), ...designFacts(results, verbosity)],
    leftOut: [
      // The headline of one search has its reason.
      ...undecidedFacts(
        results.flatMap(({ checks, limit, search }) =>
          results.length + skipped.length > 1
            ? checks.map((one) => ({ ...one, name: `search ${search?.name}` }))
            : checks.filter((one) => !("reason" in one) || one.reason !== limit),
        ),
      ),
      ...(own.leftOut ?? []),
      ...(results.length > 1 && decisive.search
        ? [stepsBeyondFact(unlistedBoundsOf(total)), "other combinations of these limits"]
        : [stepsBeyondFact(boundsOf(total))]),
      unselectedFact(decisive.search?.unselected),
      ...omissionFacts(omissionsOfSearches(total), verbosity),
    ],
  };
}

function protocolFacts({ results, totals, kind }: SearchesResult, verbosity: Verbosity): Facts {
  const outcomes = results.flatMap(({ system, statistics }) => (system ? [] : statistics));
  const matching = sumOfMatching(outcomes);
  const readings = outcomes.flatMap((one) => one.readings);
  const texts = [...new Set(readings.map(({ process, field, values }) => `${process}.${field}: ${printable(values)}`))];
  const { syntax } = results[0]!.asked;
  const fields = [...new Set(readings.map(({ process, field }) => `${process}.${field}`))];
  const isShort = verbosity.verbose || texts.join("; ").length <= factLength;
  return {
    checked: [
      totals.steps > 0 && `the state and the messages after each of ${plural(totals.steps, "step")} of the code`,
      ...(kind === "holds"
        ? (results.length > 1 && !verbosity.verbose ? briefClaimFacts : claimFacts)(
            results.flatMap(({ checks }) => checks),
            verbosity,
          )
        : []),
    ],
    sampled: [
      texts.length > 0 && `readings tried: ${isShort ? texts.join("; ") : `some values of ${fields.join(", ")}`}`,
    ],
    leftOut: matchingFacts(matching, verbosity),
    next: [
      ...outcomes.flatMap((one) => [
        ...growthAdvice(one),
        one.stop?.limit === "memory" && memoryAdvice(one.stop, syntax),
      ]),
      kind === "inconclusive" &&
        outcomes.some(({ isComplete, stop }) => !isComplete && stop?.limit !== "interrupted") &&
        "raise the limit that was reached, or check smaller sizes",
      verbosity.verbose && matchingAdvice(matching),
    ],
  };
}

const memoryAdvice = ({ isHeapFull }: Stop, syntax: OptionSyntax): string =>
  isHeapFull
    ? `the JavaScript heap is full; enlarge it with ${heapSetting()}`
    : `use ${optionNamer("compare", syntax)("maxMemory")} to raise the memory limit of the search`;

/** Lists an omission of several searches once, without its counts. One that only some of them have says so. */
function omissionsOfSearches({ results, ownChecks, decisive }: SearchesResult): readonly Checked[] {
  if (results.length === 1) return [...decisive.checks, ...ownChecks];
  // A property that one configuration does not list is not left out if another does.
  const isNeverListed = (name: string): boolean => results.every(({ model }) => model.excluded?.names.includes(name));
  const all = results
    .flatMap(({ checks }) => checks.filter(isOmitted))
    .flatMap((one) => {
      const name =
        one.reason === exclusionReasons.checks ? one.name.split(", ").filter(isNeverListed).join(", ") : one.name;
      return name ? { ...one, ...one.summary, name } : [];
    });
  const merged = [...groupBy(all, ({ name, label = name, reason }) => `${label} ${reason}`).values()].map((alike) => {
    const { name, label = name, brief } = alike[0]!;
    const share =
      decisive.search && alike.length < results.length ? ` in ${plural(alike.length, "search", "searches")}` : "";
    return {
      ...alike[0]!,
      label: label + share,
      summary: undefined,
      ...(brief && share && { brief: `${brief} in some searches` }),
    };
  });
  // A short note can share a line with the fact before it.
  return [...merged.toSorted((a, b) => Number(!a.isNote) - Number(!b.isNote)), ...ownChecks];
}
