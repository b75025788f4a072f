/** Tests whether a pass depends on a Byzantine process accepting handshakes, by a search in which it refuses them. */
import type { Diagnostic } from "../../../base/source/index.ts";
import { handshakesToByzantine, type Model } from "../../../language/ir/index.ts";
import { createMachine } from "../../interpreter/index.ts";
import { needsGraph } from "../plan/needs-graph.ts";
import { planPartialOrder, planRemoval } from "../plan/reduction-plan.ts";
import { planSymmetry } from "../plan/symmetry.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { JobRequest, SearchRequest } from "../request/request.ts";
import { checkModel } from "../search/check-model.ts";
import { checksProperty, type Job, restrict } from "../selection/selection.ts";

/** A search that stops at a limit gives no warning. The verdict says in any case that no handshake is refused. */
export async function refusalWarnings(
  job: Job,
  request: JobRequest,
  watch: CheckerSupervisor,
): Promise<readonly Diagnostic[]> {
  const handshakes = handshakesToByzantine(job.model);
  const deadlock = checksProperty("deadlock", job);
  if (handshakes.length === 0 || !(deadlock || needsGraph(job.model))) return [];
  const refusing = watch.cancellable(() => job.modelWithRefusals?.());
  if (!refusing) return [];
  const { properties, behaviours } = restrict(refusing, job.wanted);
  // What can happen if the process accepts can still happen if it has the choice.
  const model: Model = {
    ...refusing,
    properties: properties.filter(({ kind }) => kind !== "reachable"),
    behaviours: { ...behaviours, properties: behaviours.properties.filter(({ kind }) => kind !== "possible") },
  };
  const other: Job = { ...job, model };
  const asked: SearchRequest = {
    ...request,
    continue: false,
    audit: "off",
    deadlock,
    renaming: watch.cancellable(() => planSymmetry(other, request)),
    removesDeadData: planRemoval(other, request),
    partialOrder: planPartialOrder(other, request),
  };
  const {
    findings: [finding],
  } = await checkModel(
    watch.cancellable(() => createMachine(model)),
    asked,
    watch,
  );
  if (!finding) return [];
  const outcome =
    finding.kind === "violated" || finding.kind === "liveness"
      ? `${finding.property.name} is violated`
      : `the model ${finding.kind === "deadlock" ? "deadlocks" : "has an error"}`;
  return [
    {
      rule: "silence-not-checked",
      span: handshakes[0]!.span,
      message: `${outcome} if a Byzantine process refuses ${handshakes.map(({ name }) => name).join(" and ")}, but it is taken to accept every handshake`,
      hint: "use a network with a capacity above 0; to get a trace, put `require not byzantine(p)` before each such `send … to p`",
    },
  ];
}
