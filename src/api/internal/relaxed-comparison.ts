/**
 * Runs a search that is not strict. If it passes only without the strict rules, the result is that of the search without
 * them, with a warning for each rule that is responsible.
 */

import type { Supervisor } from "../../base/support/index.ts";
import {
  distinctWarnings,
  type ProtocolWarning,
  type StrictRule,
  StrictRules,
  strictRuleWarning,
} from "../../conformance/compare/index.ts";
import { ImpureCodeError } from "../../conformance/protocol/runtime/index.ts";
import type { ComparedFile, NotCompared } from "./comparison-outcome.ts";

type Outcome = ComparedFile | NotCompared;
type Search = (rules: StrictRules, isOverBudget?: () => boolean) => Promise<Outcome>;

/** The rules that add product states. */
const enlargingRules: readonly StrictRule[] = ["excluded-request", "sent-message", "timer-restart"];
/** The share of the remaining time after which a search that they enlarge is abandoned. */
const timeShare = 0.25;

const passes = (outcome: Outcome): boolean => "result" in outcome && outcome.result.kind === "holds";

export async function compareRelaxed(search: Search, watch: Supervisor): Promise<Outcome> {
  const attempt = async (applied?: readonly StrictRule[]) => {
    const rules = new StrictRules(applied);
    const clock = watch.child();
    let isAbandoned = false;
    const isOverBudget = (): boolean => {
      isAbandoned ||= enlargingRules.some((rule) => rules.relevant.has(rule)) && clock.hasUsed(timeShare);
      return isAbandoned;
    };
    const outcome = await search(rules, clock.secondsLeft ? isOverBudget : undefined);
    return { outcome, relevant: rules.relevant, finding: findingOf(outcome, isAbandoned) };
  };

  const first = await attempt();
  if (!first.finding || first.relevant.size === 0 || isFinal(first.outcome)) return first.outcome;
  const none = new StrictRules([]);
  const relaxed = await search(none);
  if (!("result" in relaxed) || relaxed.result.explanation) return relaxed;
  const isUndecided = typeof first.finding === "string";
  if (isUndecided && !passes(relaxed)) return relaxed;

  const suspects = new Set([...first.relevant, ...none.relevant]);
  const warnings: ProtocolWarning[] = [];
  for (const rule of suspects.size > 1 ? suspects : []) {
    const { finding } = isUndecided && enlargingRules.includes(rule) ? first : await attempt([rule]);
    if (finding && (typeof finding === "object" || passes(relaxed))) warnings.push(strictRuleWarning([rule], finding));
  }
  const isExplained = warnings.some(({ trace }) => isUndecided || trace);
  if (!isExplained) warnings.unshift(strictRuleWarning([...first.relevant], first.finding));
  return withWarnings(relaxed, warnings);
}

/** The violation of a search, or why it is undecided. Undefined if it passes or could not begin. */
function findingOf(outcome: Outcome, isAbandoned: boolean): Parameters<typeof strictRuleWarning>[1] | undefined {
  if (!("result" in outcome)) return undefined;
  const { explanation, limit } = outcome.result;
  return explanation ?? (isAbandoned ? "the time limit is too short" : passes(outcome) ? undefined : limit);
}

/** Whether another search is pointless: there is no time for it, or the code is impure and might pass by chance. */
function isFinal(outcome: Outcome): boolean {
  if (!("result" in outcome)) return true;
  const { stop, divergence } = outcome.result.statistics;
  return (stop !== undefined && stop.limit !== "memory") || divergence?.implementationError instanceof ImpureCodeError;
}

function withWarnings({ result, ...compared }: ComparedFile, added: readonly ProtocolWarning[]): ComparedFile {
  const warnings = distinctWarnings([...added, ...(result.statistics.warnings ?? [])]);
  return { ...compared, result: { ...result, statistics: { ...result.statistics, warnings } } };
}
