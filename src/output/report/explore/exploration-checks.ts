/** The list of checks for an exploration of async code, from which its verdict and exit code are derived. */

import {
  type CoveredBound,
  type ExploreOutcome,
  headlineOf,
  type SourceLine,
  type ViolationKind,
} from "../../../explore/index.ts";
import {
  type OperationCase,
  type OperationsOutcome,
  orderText,
  raceSummary,
  type SystemOutcome,
} from "../../../explore/operations/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { accountOmissions } from "../checks/account.ts";
import { type Checked, type CheckOutcome, type CheckRule, type Omission, omissions } from "../checks/checked.ts";
import { isProblem } from "../checks/conclusion.ts";
import { exitCodes } from "../checks/exit-codes.ts";
import { checkOfWarning, type Warning } from "../checks/warnings.ts";
import { afterViolation } from "../conformance/code/stopped-checks.ts";
import { plural } from "../text/numbers.ts";
import { modelOmissions } from "../verdict/model-omissions.ts";
import { messageLines, type ShowPath, violationTitle } from "./exploration-trace.ts";

export interface ExploredSystem {
  /** The name of the system in reports. */
  readonly name: string;
  /** The file that defines it. */
  readonly file: string;
  readonly outcome: SystemOutcome;
  readonly showPath: ShowPath;
  /** The model that the code was checked against. */
  readonly model?: Model | undefined;
  /** The warnings that fail it, including those about the model. */
  readonly failing?: readonly Warning[];
  /** Whether to list the standard assumptions instead of counting them. */
  readonly isVerbose?: boolean;
}

const claims: Readonly<Record<ViolationKind, { readonly name: string; readonly rule: CheckRule }>> = {
  always: { name: "always", rule: "failed-condition" },
  atEnd: { name: "atEnd", rule: "failed-condition" },
  atUntil: { name: "atUntil", rule: "failed-condition" },
  model: { name: "conforms to the model", rule: "rejected-code" },
  invariant: { name: "the model's invariants", rule: "safety" },
  exception: { name: "no uncaught exception", rule: "uncaught-error" },
  unhandledRejection: { name: "no unhandled rejection", rule: "uncaught-error" },
  deadlock: { name: "no node waits forever", rule: "stuck-node" },
};

/** For example, `108 schedules with at most 1 delay`. */
const schedulesText = ({ schedules, delays }: CoveredBound): string =>
  `${plural(schedules, "schedule")} with at most ${plural(delays, "delay")}`;

/** The reason of an inconclusive outcome, with the bound that it has covered. */
export const inconclusiveReason = ({
  reason,
  covered,
}: Extract<ExploreOutcome, { verdict: "inconclusive" }>): string =>
  covered ? `${reason}; all ${schedulesText(covered)} are covered` : reason;

/** Why a search that is not exhaustive has left out schedules. */
function unexploredReason({ mode, operations }: SystemOutcome): string {
  if (operations && mode !== "replay") return 'needs `delays: "all"`';
  if (mode === "random") return "random runs are a sample; without `seeds`, every schedule is explored";
  if (mode === "replay") return "only the saved trace was run; without `replay`, every schedule is explored";
  return "without `delays`, every schedule is explored";
}

/** The text has the bound of a search under `within`, so only the reports repeat it here. */
function unexploredSchedules(outcome: SystemOutcome): Omission {
  const [reason, { schedules }, { delays }] = [unexploredReason(outcome), outcome.statistics, outcome.bounds];
  if (outcome.mode !== "bounded" || schedules === undefined || delays === undefined) return ["other schedules", reason];
  return [
    "other schedules",
    `the search ran ${schedulesText({ schedules, delays })}; ${reason}`,
    { summary: { reason } },
  ];
}

/** The checks of the search, followed by one for each warning that fails it. */
export const judgedChecks = (system: ExploredSystem): readonly Checked[] => [
  ...explorationChecks(system),
  ...(system.failing ?? []).map(checkOfWarning),
];

export function explorationChecks(system: ExploredSystem): readonly Checked[] {
  const { name: suite, file, outcome } = system;
  const checks = outcome.operations ? operationChecks(system, outcome.operations) : searchChecks(system);
  const isFailure = outcome.verdict === "violated" || outcome.verdict === "error";
  const ignoresBodies = outcome.operations?.bodies === false && (outcome.statuses !== undefined || !isFailure);
  const bodies = omissions({ suite, file }, [ignoresBodies && ["response bodies", "needs `bodies: true`"]]);
  return [...checks, ...bodies, ...(isFailure ? [] : searchOmissions(system))];
}

function searchOmissions({ name: suite, file, outcome, model, isVerbose }: ExploredSystem): readonly Checked[] {
  const { assumptions, standardAssumptions = [], statistics, mode } = outcome;
  const standard = isVerbose ? 0 : assumptions.filter((text) => standardAssumptions.includes(text)).length;
  const followed = [outcome, ...(outcome.operations?.cases.map((one) => one.outcome) ?? [])].flatMap(
    (one) => (one.verdict === "holds" && one.model) || [],
  );
  const isCertain = (name: string): boolean =>
    followed.some(({ exercised, ambiguous }) => exercised.includes(name) && !ambiguous?.includes(name));
  const ambiguous = [...new Set(followed.flatMap((one) => one.ambiguous ?? []))].filter((name) => !isCertain(name));
  const seededKeys = Math.max(0, ...followed.map((one) => one.seededKeys ?? 0));
  return [
    ...(model ? modelOmissions(model, { suite, file }) : []),
    ...omissions({ suite, file }, [
      ...accountOmissions(outcome.parts ?? []),
      ...(model?.behaviours.properties ?? []).map(
        ({ name }): Omission => [name, "temporal, so check the model itself"],
      ),
      ...(model?.properties ?? []).map(
        ({ kind, name }): Omission =>
          !kind.endsWith("invariant") && [name, "not an invariant, so check the model itself"],
      ),
      model && ["that a change is the action that its request asked for", "only changes of the data are matched"],
      ambiguous.length > 0 && [`which of ${ambiguous.join(", ")} the code takes`, "they change what `as` shows alike"],
      followed.some(({ keys }) => keys !== undefined) && ["properties across keys", "each key was checked by itself"],
      seededKeys > 0 && [`the earlier steps of ${plural(seededKeys, "key")}`, "already in the initial data"],
      standard > 0 && [plural(standard, "standard assumption"), "`--verbose` lists them"],
      statistics.cut > 0 && [`what follows ${plural(statistics.cut, "state")}`, "a timer is due after `until`"],
    ]),
    ...omissions({ suite, file }, [mode !== "exhaustive" && unexploredSchedules(outcome)], "not requested"),
  ];
}

/** One check stands for all those of a pair or a retry. */
function caseCheck(
  system: ExploredSystem,
  { name, kind, outcome, race, serialOrder, hasPrepareFailed, isAccepted, seconds }: OperationCase,
): Checked {
  const checks = searchChecks({ ...system, outcome });
  const check = { ...(checks.find(isProblem) ?? checks[0]!), name, seconds };
  if (race)
    return {
      ...check,
      verdict: "violated",
      rule: kind === "pair" ? "race" : "not-idempotent",
      reason: raceSummary(race),
    };
  if (check.verdict === "holds") return isAccepted ? { ...check, name: `${name} (accepted, so not compared)` } : check;
  // The order of the operations does not matter if none of them has run.
  return serialOrder && !hasPrepareFailed
    ? { ...check, reason: `in the serial run of ${orderText(serialOrder)}: ${check.reason}` }
    : check;
}

function operationChecks(
  system: ExploredSystem,
  { cases, unexplored, neverSucceed }: OperationsOutcome,
): readonly Checked[] {
  const undecided = { suite: system.name, file: system.file, verdict: "undecided" } as const;
  return [
    ...cases.map((found) => caseCheck(system, found)),
    ...unexplored.map(({ name }) => ({ ...undecided, name, reason: "the search was stopped before it" })),
    ...neverSucceed.map(({ operation, failure }) => ({
      ...undecided,
      name: `${operation} succeeds`,
      reason: `it fails in every serial run, so its pairs say little: it ${failure}`,
    })),
  ];
}

function searchChecks({ name: suite, file, outcome, showPath }: ExploredSystem): readonly Checked[] {
  const placeOf = (source?: SourceLine) => source && { place: { ...source, file: showPath(source.file) } };
  if (outcome.verdict === "error") {
    const reason = headlineOf(messageLines(outcome.message).join("\n"));
    const rule = "unexplorable-code";
    return [
      {
        suite,
        file,
        name: "all checks",
        ...placeOf(outcome.source),
        verdict: "error",
        rule,
        reason,
        exit: exitCodes.input,
      },
    ];
  }
  function outcomeOf(kind: ViolationKind): CheckOutcome {
    if (outcome.verdict === "holds") return { verdict: "holds" };
    if (outcome.verdict === "inconclusive")
      return {
        verdict: "undecided",
        reason: inconclusiveReason(outcome),
        ...(outcome.cause === "interrupted" && { cause: "interrupt" }),
      };
    if (outcome.verdict !== "violated" || outcome.counterexample.violation.kind !== kind) return afterViolation;
    const { violation } = outcome.counterexample;
    const reason = [violationTitle(violation), ...messageLines(violation.message).slice(0, 1)].join(": ");
    return { verdict: "violated", rule: claims[kind].rule, reason, ...placeOf(violation.source) };
  }
  // A violation must be listed even if its kind was not announced.
  const kinds = new Set(outcome.checked);
  if (outcome.verdict === "violated") kinds.add(outcome.counterexample.violation.kind);
  return [...kinds].map((kind): Checked => ({ suite, file, name: claims[kind].name, ...outcomeOf(kind) }));
}
