/** Checks all properties of a model: safety first, then temporal properties. */

import { assert } from "../../../base/support/index.ts";
import { stepClasses } from "../../../language/ir/index.ts";
import { type Verdict, verdictKind } from "../../counterexample/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import { needsGraph } from "../plan/needs-graph.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { SearchRequest } from "../request/request.ts";
import { Auditor } from "./auditor.ts";
import { withInterpreterFallback } from "./fallback.ts";
import { checkLiveness } from "./liveness.ts";
import { checkSafety } from "./safety.ts";

export async function checkModel(machine: Machine, request: SearchRequest, watch: CheckerSupervisor): Promise<Verdict> {
  const classes = needsGraph(machine.model) ? stepClasses(machine.model) : undefined;
  const result = await withInterpreterFallback(request, watch, async (asked) => {
    const auditor = request.audit === "off" ? undefined : new Auditor(request.familySize);
    const audited = { ...asked, auditor };
    const { verdict: safety, graph } = await checkSafety(machine, audited, watch, classes);
    const verdict = classes ? await checkLiveness(machine, safety, graph, classes, audited, watch) : safety;
    const isComplete = verdict.limit === undefined || verdict.limit === "bounds";
    if (isComplete && verdict.statistics.states === 0) return verdictWithoutStates(verdict);
    const audit = auditor ? auditor.counts : { states: 0, off: true };
    return { ...verdict, ...(audit && { audit }) };
  });
  const isDecided = result.properties.every(({ verdict }) => verdict !== "unknown");
  assert(isDecided || verdictKind(result) !== "holds", "a model holds only if every property was decided");
  return result;
}

/** A search of no states decides nothing, except that an initial state outside the constraints can violate a property. */
function verdictWithoutStates(verdict: Verdict): Verdict {
  const findings = verdict.findings.filter(({ kind }) => kind !== "unreached");
  return {
    ...verdict,
    findings,
    properties: verdict.properties.map((one) =>
      one.verdict === "violated" ? one : { name: one.name, verdict: "unknown" },
    ),
    ...(findings.length === 0 && { limit: "constraints" }),
  };
}
