/** The result of `simulate` as plain data. `--json` prints it as `simulated`, the library returns it, and MCP selects from it. */
import type { CampaignResult } from "../../../../conformance/simulation/index.ts";
import { conclusionOf } from "../../checks/conclusion.ts";
import type { Verbosity } from "../../summary/facts.ts";
import { rounded } from "../../text/numbers.ts";
import { quorumFields } from "../../verdict/inferred-quorums.ts";
import { assumptionFields } from "../code/assumptions.ts";
import { matchingFields } from "../code/matching-notes.ts";
import { stopText } from "../code/stopped-checks.ts";
import { reportedKind } from "../compare/comparison.ts";
import { simulatedChecks } from "./simulated-checks.ts";
import { failureTitle, modelReasons } from "./simulated-failure.ts";
import { type SimulatedRuns, summarizeRuns } from "./simulated-runs.ts";
import { sizeStatistics, sumOverSizes } from "./simulated-sizes.ts";

export function runsRecord(runs: SimulatedRuns, verbosity?: Verbosity) {
  const { code, file, model, from, result, missing, seconds } = runs;
  const { failure, stop, steps, operations, undecidedSeeds, warnings } = result;
  const found = conclusionOf(simulatedChecks(runs)).verdict;
  return {
    ...{ code, file, model: model.name },
    verdict: reportedKind({ ...runs, kind: found === "undecided" ? "inconclusive" : found }),
    ...{ from, runs: result.runs, steps, operations },
    ...(undecidedSeeds.length > 0 && { undecided: undecidedSeeds.length }),
    ...(stop && { stopped: stopText(stop) }),
    ...{ seconds: rounded(seconds), missing, sizes: sizeStatistics(result) },
    ...(result.neverTaken && !failure && { neverTaken: result.neverTaken }),
    ...(result.cutBy?.length ? { cutBy: result.cutBy.map((bound) => ({ bound })) } : {}),
    ...(result.scope.changesMembership && { membershipChanges: sumOverSizes(result, ({ changes }) => changes) }),
    ...(warnings.length > 0 && { warnings }),
    ...quorumFields(model),
    ...matchingFields(result),
    ...assumptionFields({ ...result.scope, merged: result.merged }),
    ...(failure && { violation: violationFields(failure, runs.again) }),
    summary: summarizeRuns(runs, verbosity),
  };
}

function violationFields(failure: NonNullable<CampaignResult["failure"]>, again: string) {
  const { seed, size, violation, explanation, optOut } = failure;
  return {
    ...{ seed, set: size?.set ?? {}, again, kind: violation.kind, rule: violation.rule, title: failureTitle(failure) },
    ...(optOut && { optOut }),
    ...(explanation.kind === "run"
      ? {
          at: violation.at,
          events: explanation.run.rows,
          earlier: explanation.run.earlier,
          needs: explanation.run.needed,
          reasons: [...explanation.run.reasons, ...modelReasons(failure)],
        }
      : { steps: explanation.walk.rows, differences: explanation.walk.differences }),
  };
}
