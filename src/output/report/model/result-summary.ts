/** Words the verdict of one configuration of a model. */
import { explainFinding, type Verdict, verdictKind } from "../../../checker/counterexample/index.ts";
import {
  checksProperty,
  type GrowthTrial,
  type JobResult,
  namedClaims,
  parametersThatCut,
  sizeSetting,
  violatedTrial,
} from "../../../checker/driver/index.ts";
import { type Checked, exitCodeOf, fileOf, lineOf } from "../checks/checked.ts";
import { verdictTone } from "../checks/conclusion.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import { untestedText } from "../checks/warnings.ts";
import { growthFacts } from "../growth/facts.ts";
import {
  factLength,
  holdsEverywhere,
  listFact,
  nameList,
  omissionFacts,
  propertiesFact,
  stepsBeyondFact,
  undecidedFacts,
  type Verbosity,
} from "../summary/facts.ts";
import { type NextStep, type VerdictSummary, verdictSummary } from "../summary/summary.ts";
import { plural } from "../text/numbers.ts";
import { notableRiskText } from "../text/statistics.ts";
import { checksAfterSearch } from "../verdict/checks.ts";
import { conditionalClaims } from "../verdict/conditions.ts";
import { expectationOf } from "../verdict/expectation.ts";
import { raisedText } from "../verdict/growth-checks.ts";
import { cutBoundNames, heldProperties, limitFacts, mainParameters } from "../verdict/pass-scope.ts";
import { scenarioViolationFact } from "../verdict/scenarios.ts";
import { limitTexts, resultHeadline } from "../verdict/verdict-line.ts";
import { diskWarnings, fallbackNotes } from "./disk.ts";
import { limitAdvice, type NoteOptions, searchFigures } from "./search-notes.ts";
import { guidedWalksText, smallerViolationOf, smallerViolationText, walksFacts } from "./simulation.ts";

/** The commands or calls that a verdict can offer. */
export interface ResultCommands {
  /** Repeats the result. */
  readonly again?: string | undefined;
  /** Finds the violation that walks have met in a smaller configuration. */
  readonly smaller?: string | undefined;
  /** Repeats one size of `grow`. */
  readonly ofTrial?: (trial: GrowthTrial) => string;
  /** What a pass suggests, most useful first. */
  readonly afterPass?: readonly NextStep[];
}

export type ResultWording = NoteOptions & ResultCommands;

/** `checks` are those of the result, with its failing warnings. */
export function summarizeResult(result: JobResult, checks: readonly Checked[], wording: ResultWording): VerdictSummary {
  const { job, verdict, simulation, guidedWalks } = result;
  const isViolated = verdict.findings.length > 0;
  const isPass = verdictKind(verdict) === "holds";
  const limits = limitFacts(job.model, mainParameters(job, parametersThatCut(job.model, verdict.statistics), wording));
  const growth = growthFacts(result, wording);
  const smaller = smallerViolationOf(result);
  const held = heldFacts(result, wording);
  // A violation is real, whatever was left out.
  const claimsNothing = isViolated && verdictTone(checks) === "bad" && heldProperties(result).properties.length === 0;
  return verdictSummary(checks, {
    headline: headlineOf(result, checks, [...limits, ...cutBoundNames(job.model, verdict.statistics)]),
    ...(isPass && { strength: "every state" }),
    figures: searchFigures(result, wording),
    checked: [
      ...(claimsNothing ? [] : [...held, ...result.runs.map(scenarioViolationFact)]),
      ...growth.checked,
      ...fallbackNotes(result),
      ...(result.disk ? diskWarnings(result.disk) : []),
    ],
    within: limits,
    sampled: [
      ...(simulation ? walksFacts(simulation) : []),
      guidedWalks && !guidedWalks.found && guidedWalksText(guidedWalks),
      beyondBoundsFact(result, wording),
      ...growth.sampled,
      smaller && smallerViolationText(smaller),
    ],
    leftOut: [
      verdict.fromScenario &&
        `the rest of the search: ${limitTexts[verdict.limit!]}; the counterexample is from run ${verdict.fromScenario}`,
      ...openFacts(result, checks),
      ...growth.leftOut,
      ...(claimsNothing ? [] : unexploredFacts(result, checks, wording)),
    ],
    cause: causeOf(result, checks),
    next: [
      ...limitAdvice(result, wording),
      smaller && wording.smaller && { text: "find the smaller violation", paste: wording.smaller },
      ...growth.next,
      ...(isPass && verdictTone(checks) === "good" ? (wording.afterPass ?? []) : []).slice(
        0,
        wording.verbose ? undefined : 1,
      ),
    ],
    again: verdictTone(checks) === "bad" ? wording.again : undefined,
  });
}

function headlineOf(result: JobResult, checks: readonly Checked[], limits: readonly string[]): string {
  const { job, verdict, expectation, growth } = result;
  const name = job.member.length > 0 ? `${job.name} for ${job.member.join(", ")}` : job.name;
  const larger = violatedTrial(growth);
  if (verdictTone(checks) === "bad") return `${name} fails${larger ? ` with ${raisedText(larger)}` : ""}`;
  if (verdict.findings.length > 0)
    return `${name} ${expectationOf(result)?.found ?? "fails"}${expectation?.met === true ? ", as expected" : ""}`;
  const isPlain = verdict.limit === undefined && !untestedText(checks);
  return resultHeadline(name, verdict, checks, isPlain ? ` ${holdsEverywhere(limits)}` : "");
}

const maxCauses = 3;

function causeOf({ verdict, machine, expectation }: JobResult, checks: readonly Checked[]): string | undefined {
  const causes = checks.flatMap((one) => {
    if (one.verdict !== "violated" || exitCodeOf(one) === exitCodes.warning) return [];
    if (one.rule === "expectation") return `${one.reason} (${fileOf(one.place!)}:${lineOf(one.place!)})`;
    return one.name.startsWith("run ") ? `${one.name} failed` : one.reason;
  });
  // An `expect` clause replaces the checks of the properties.
  const [found] = expectation?.met === false ? verdict.findings : [];
  const all = [...new Set([...(found ? [explainFinding(found, machine).title] : []), ...causes])];
  return all.length > maxCauses
    ? `${all.slice(0, maxCauses).join("; ")}; and ${all.length - maxCauses} more`
    : all.join("; ") || undefined;
}

function heldFacts(result: JobResult, verbosity: Verbosity): readonly (string | false | undefined)[] {
  const { job, verdict, runs } = result;
  const { properties, claims } = heldProperties(result);
  const isPass = verdictKind(verdict) === "holds";
  const passed = runs.filter(({ failure }) => !failure).length;
  return [
    propertiesFact(properties, verbosity),
    ...conditionalClaims(verdict),
    isPass && checksProperty("deadlock", job) && "no deadlock",
    isPass && !verbosity.verbose
      ? claims.length > 0 && plural(claims.length, "reachability claim")
      : listFact("reached", claims),
    passed > 0 && plural(passed, "scenario"),
  ];
}

function beyondBoundsFact({ beyondBounds }: JobResult, verbosity: Verbosity): string | undefined {
  if (!beyondBounds) return undefined;
  const [before, after] = [`${plural(beyondBounds.walks, "random walk")} with `, ": no violation"];
  const sizes = beyondBounds.raised.map(sizeSetting);
  const isShort = verbosity.verbose || before.length + sizes.join(", ").length + after.length <= factLength;
  return `${isShort ? before + sizes.join(", ") : `${before}${sizes.length} limits raised by one`}${after}`;
}

/** What the check was asked to decide, and has not decided. */
function openFacts(result: JobResult, checks: readonly Checked[]): readonly (string | false | undefined)[] {
  const { job, verdict } = result;
  const results = new Map(verdict.properties.map((one) => [one.name, one]));
  const isMet = (name: string): boolean => results.get(name)?.verdict === "holds";
  const isOpen = verdictKind(verdict) === "inconclusive";
  const claims = job.model.properties.flatMap(({ kind, name }) => (kind === "reachable" && !isMet(name) ? name : []));
  const lost = namedClaims(job).flatMap(({ name }) => (isMet(name) && !results.get(name)!.witness ? name : []));
  const expected = expectationOf(result);
  const { queue } = verdict.statistics;
  return [
    isOpen && Boolean(queue) && `${plural(queue!, "state")} in the queue, and all that follows`,
    listFact("undecided", undecidedProperties(verdict)),
    isOpen && listFact("not reached so far", claims),
    lost.length > 0 && `a witness of ${lost.join(", ")}: a limit stopped the search for it`,
    expected?.met === "unchecked" && `undecided: expected ${expected.expected}; found ${expected.found}`,
    ...undecidedFacts([...checksAfterSearch(result), ...checks.filter(({ name }) => name === "mutation")]),
  ];
}

/**
 * The properties that are undecided although all states were explored: they depend on steps cut by bounds, or their
 * formula or the state graph is too large.
 */
function undecidedProperties({ limit, properties, marks }: Verdict): readonly string[] {
  const isExplored = limit === "bounds" || limit === "formula" || (limit === "memory" && marks !== undefined);
  return isExplored ? properties.flatMap(({ name, verdict }) => (verdict === "unknown" ? name : [])) : [];
}

/** What lies outside the check. */
function unexploredFacts(
  result: JobResult,
  checks: readonly Checked[],
  verbosity: Verbosity,
): readonly (string | false | undefined)[] {
  const { job, verdict, beyondBounds, expectation } = result;
  const { model } = job;
  const isSearched = verdict.findings.length === 0;
  const walked = beyondBounds?.raised.map(({ name }) => name) ?? [];
  const stated = [model.properties, model.behaviours.properties, model.runs, model.exceptions];
  const statesNothing = !expectation && !job.wanted && stated.every((items) => items.length === 0);
  const bounds = cutBoundNames(model, verdict.statistics).filter(
    (name) => !walked.includes(name.replace(/ = \d+$/, "")),
  );
  return [
    (isSearched || heldProperties(result).properties.length > 0) && stepsBeyondFact(bounds),
    notWalkedFact(beyondBounds?.except, verbosity),
    isSearched && notableRiskText(verdict.statistics),
    statesNothing && verdictKind(verdict) === "holds" && "the model declares no properties",
    ...omissionFacts(checks, verbosity),
  ];
}

/** Names the properties that the walks beyond the bounds have left out. */
export const notWalkedFact = (names: readonly string[] = [], verbosity?: Verbosity): string | undefined =>
  names.length > 0 ? `${nameList(names, factLength, verbosity)}: not checked in the random walks` : undefined;
