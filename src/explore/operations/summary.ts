/** Sums up the cases of a system with `operations` as one outcome. */

import { distinct, excusing, groupBy, mergedParts, without } from "../../base/support/index.ts";
import type { ExploreOutcome, ExploreStatistics, Remark } from "../outcome/outcome.ts";
import {
  asAdvice,
  asNote,
  asStandard,
  assumptionFields,
  assumptionsIn,
  asWarning,
  sentenceOf,
  withRemarks,
} from "../outcome/remarks.ts";
import { standardAssumptions } from "../outcome/standard-assumptions.ts";
import type { Inconclusive } from "../search/findings.ts";
import { casesOf, type GivenOperations } from "./options.ts";
import type { CaseSubject, IgnoredData, OperationCase, OperationsOutcome, SystemOutcome } from "./outcome.ts";

export const ignoredKeyOf = ({ path, reason }: IgnoredData): string => `${path} ${reason}`;

const pathsIn = (ignored: readonly IgnoredData[], wanted: IgnoredData["reason"]): readonly string[] =>
  ignored.flatMap(({ path, reason }) => (reason === wanted ? path : []));

const isAccepted = (given: GivenOperations, operation: string): boolean =>
  given.accept.some((names) => String(names) === operation);

/** Whether a case is undecided only because it has not reached the model or a store. */
const isIdle = ({ outcome, serialOrder }: OperationCase): boolean =>
  !serialOrder && "cause" in outcome && (outcome.cause === "projectionNeverChanges" || outcome.cause === "allRejected");

function passingIfIdle(found: OperationCase): OperationCase {
  if (found.outcome.verdict !== "inconclusive" || !isIdle(found)) return found;
  const { cause: _cause, reason: _reason, advice: _advice, ...rest } = found.outcome;
  return { ...found, outcome: { ...rest, verdict: "holds" } };
}

function totalOf(all: readonly ExploreStatistics[]): ExploreStatistics {
  const total: Record<string, number> = {};
  for (const [name, count] of all.flatMap((statistics) => Object.entries(statistics)))
    total[name] = name === "depth" ? Math.max(total[name] ?? 0, count) : (total[name] ?? 0) + count;
  return total as object as ExploreStatistics;
}

/** The operations, and the final read, that have failed in every serial run of these cases, and are not meant to. */
function failingIn(given: GivenOperations, cases: readonly OperationCase[]): OperationsOutcome["neverSucceed"] {
  const results = groupBy(
    cases.flatMap(({ serialResults }) => serialResults),
    ({ operation }) => operation,
  );
  return [...results].flatMap(([operation, all]) =>
    all.every(({ failure }) => failure) && !isAccepted(given, operation)
      ? { operation, failure: all[0]!.failure! }
      : [],
  );
}

/**
 * An operation may need another one before it, so all of its pairs must be known. That is no excuse if none of the
 * explored operations succeeds, since the search has then tested nothing.
 */
function neverSucceeding(given: GivenOperations, cases: readonly OperationCase[]): OperationsOutcome["neverSucceed"] {
  const failing = failingIn(given, cases);
  const fails = (name: string) => failing.some(({ operation }) => operation === name);
  if (cases.every(({ operations, serialOrder }) => !serialOrder && operations.every(fails))) return failing;
  const open = casesOf(given).filter(({ name }) => !cases.some((found) => found.name === name && !found.serialOrder));
  return failing.filter(
    ({ operation }) => !open.some(({ kind, operations }) => kind === "pair" && operations.includes(operation)),
  );
}

function remarksOf(given: GivenOperations, { cases, neverSucceed, ignored }: OperationsOutcome): readonly Remark[] {
  const isComplete = cases.length === casesOf(given).length && cases.every(({ serialOrder }) => !serialOrder);
  const unused = (given.ignore ?? []).filter((path) => !cases.some(({ usedIgnores }) => usedIgnores.includes(path)));
  // What one case has not reached, another may have.
  const isGeneral = ({ kind, message }: Remark) =>
    !kind || cases.every((found) => found.kind === "retry" || found.outcome.warnings.includes(message));
  const general = distinct(cases.flatMap(({ outcome }) => outcome.remarks).filter(isGeneral), ({ message }) => message);
  const guessed = given.caches ? [] : pathsIn(ignored, "absent");
  return [
    ...general.map((one): Remark => (one.kind && !isComplete ? { ...one, severity: "note" } : one)),
    ...(guessed.length > 0
      ? [asWarning(`${guessed.join(", ")} can be lost in a race, which is harmless only in a cache`, "caches", guessed)]
      : []),
    ...(isComplete ? unused : []).map((path) => asAdvice(`\`${path}\` in \`ignore\` has matched nothing`)),
    ...without(failingIn(given, cases), neverSucceed, ({ operation }) => operation).map(({ operation, failure }) =>
      asNote(`${operation} succeeds in no serial run of the explored cases: it ${failure}`),
    ),
  ];
}

/** The outcome whose verdict stands for all. */
function worstOf({ cases, neverSucceed: [failing] }: OperationsOutcome): ExploreOutcome {
  const outcomes = cases.map(({ outcome }) => outcome);
  const [worst] = ["violated", "error", "inconclusive"].flatMap((verdict) =>
    outcomes.filter((outcome) => outcome.verdict === verdict),
  );
  if (worst || !failing) return worst ?? outcomes[0]!;
  return {
    ...outcomes[0]!,
    verdict: "inconclusive",
    cause: "allRejected",
    reason: `${failing.operation} never succeeds in a serial run: it ${failing.failure}`,
    advice: `check its request, and create what it needs in \`prepare\` or \`setup\`; if it is meant to fail, add accept: [[${JSON.stringify(failing.operation)}]]`,
  };
}

/** A case is undecided if a timer has kept its data from being compared. One `until` must be long enough for all `cases`. */
function undecidedByTimers(found: OperationCase, cases: readonly OperationCase[]): OperationCase {
  const paths = pathsIn(found.ignored, "timer");
  if (paths.length === 0 || found.outcome.verdict !== "holds") return found;
  const until = Math.ceil(Math.max(...cases.map(({ longestRun = 0 }) => longestRun)));
  const gap: Inconclusive = {
    cause: "timerData",
    reason: `a race on ${paths.join(", ")} can be missed, because both an operation and an endless timer change it`,
    advice: `to compare it, set \`until: ${until}\``,
  };
  return { ...found, outcome: { ...found.outcome, verdict: "inconclusive", ...gap } };
}

/** `explored` are the results for the first of `subjects`. There is at least one. */
export function summaryOf(
  given: GivenOperations,
  subjects: readonly CaseSubject[],
  explored: readonly OperationCase[],
  seconds: number,
): SystemOutcome {
  const { ignore = [], accept, bodies = false } = given;
  const isMeantToFail = ({ operations }: OperationCase) => operations.every((name) => isAccepted(given, name));
  const isAllIdle = explored.every(isIdle) && !explored.every(isMeantToFail);
  const cases = (isAllIdle ? explored : explored.map(passingIfIdle)).map((found) => undecidedByTimers(found, explored));
  const outcomes = cases.map(({ outcome }) => outcome);
  const ignored = distinct(
    cases.flatMap((found) => found.ignored),
    ignoredKeyOf,
  ).sort((one, other) => (one.path < other.path ? -1 : Number(one.path > other.path)));
  const operations = {
    cases,
    unexplored: subjects.slice(cases.length),
    neverSucceed: neverSucceeding(given, cases),
    ignored,
    ignore,
    accept,
    bodies,
  };
  const {
    model: _model,
    statuses: _statuses,
    unusedServers = [],
    omissions: _omissions,
    parts: _parts,
    ...worst
  } = withRemarks(worstOf(operations), remarksOf(given, operations));
  const expired = pathsIn(ignored, "expired");
  const { mode, bounds, checked } = (cases.find(({ serialOrder }) => !serialOrder) ?? cases[0]!).outcome;
  const statuses = [...new Set(outcomes.flatMap((outcome) => outcome.statuses ?? []))].sort();
  const unused = unusedServers.filter((name) => outcomes.every((outcome) => outcome.unusedServers?.includes(name)));
  const omissions = outcomes.flatMap((outcome) => outcome.omissions ?? []);
  const firstOmissions = distinct(omissions, ({ kind }) => kind);
  const isRepeated = (text: string) =>
    [omissions, firstOmissions].filter((all) => all.some(({ message }) => message === text)).length === 1;
  const assumptions = outcomes.flatMap(assumptionsIn).filter((one) => !isRepeated(sentenceOf(one)));
  // A case that was not selected may exercise a part.
  const parts = excusing(
    mergedParts(outcomes.flatMap((outcome) => outcome.parts ?? [])),
    () => cases.length < casesOf(given).length,
  );
  const isPrepared = given.prepare || outcomes[0]!.nodes.length > cases[0]!.operations.length;
  return {
    ...worst,
    mode,
    bounds,
    checked,
    nodes: [...new Set(outcomes.flatMap(({ nodes }) => nodes))],
    ...(statuses.length > 0 && { statuses }),
    ...(unused.length > 0 && { unusedServers: unused }),
    ...assumptionFields([
      ...distinct(assumptions, sentenceOf),
      ...(expired.length > 0
        ? [
            `keys that the operations left in ${expired.join(", ")} expired before the run ended, and were not compared; set \`until\` below their time to live`,
          ]
        : []),
      ...(isPrepared ? [asStandard(standardAssumptions.startUp)] : []),
    ]),
    ...(omissions.length > 0 && { omissions: firstOmissions }),
    ...(parts.length > 0 && worst.verdict === "holds" && { parts }),
    statistics: totalOf(outcomes.map(({ statistics }) => statistics)),
    seconds,
    operations,
  };
}
