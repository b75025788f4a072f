/**
 * Finds what the steps of a scenario violate. A line may match several steps, so a property is violated if it is false on
 * any path that follows all the lines.
 */

import { distinct } from "../../base/support/index.ts";
import {
  asSearchable,
  exceedsCapacity,
  type Failure,
  isEvaluatorLimit,
  type Label,
  type State,
} from "../interpreter/index.ts";
import { validateTemporalTrace } from "./behaviours/lasso.ts";
import { stateAt, type Trace } from "./behaviours/trace.ts";
import { failingPropertiesIn } from "./failing-property.ts";
import type { ScenarioPaths, Visit } from "./scenario-paths.ts";
import type { Finding } from "./verdict.ts";

/** What to check besides the properties of the model. */
export interface ScenarioChecks {
  /** Set if only the violations matter. To explain a step that is not enabled, a whole state must be expanded. */
  readonly needsNoReason?: boolean;
  readonly deadlock: boolean;
}

export interface ScenarioViolation {
  /** `error` is a step that fails, and `undefined` a property that causes a model error. */
  readonly kind: Finding["kind"] | "undefined";
  /** The name of a property, `deadlock`, or the message of a failed step. */
  readonly name: string;
  /** The number of steps after which it first shows. */
  readonly step: number;
  /** Whether a search could find it. A scenario may also continue from a state outside the constraints. */
  readonly isWithinConstraints: boolean;
  /** Absent if the scenario has other settings than the result that reports it. */
  readonly finding?: Finding & { readonly trace: Trace };
}

/** A property, or `terminal`, on which the evaluator has given up. The steps may or may not violate it. */
export interface Unevaluated {
  /** The name of the property, or `deadlock`. */
  readonly name: string;
  readonly step: number;
  readonly failure: Failure;
}

export interface FailedStep {
  readonly from: State;
  readonly label: Label;
  readonly failure: Failure;
}

/** The number of paths on which temporal properties are evaluated. Each takes time in proportion to its length. */
const maxTemporalPaths = 20;

export function violationsOf(
  paths: ScenarioPaths,
  checks: ScenarioChecks,
  failed?: FailedStep,
): readonly ScenarioViolation[] {
  const { machine } = paths;
  const { inside, terminal } = asSearchable(machine);
  const is = (wanted: boolean, result: ReturnType<typeof inside>): boolean =>
    "value" in result && result.value === wanted;
  const levels = paths.completeVisits();
  const [visits, ends] = [levels.flat(), levels.at(-1)!];
  const found: ScenarioViolation[] = [];
  const add = (name: string, finding: NonNullable<ScenarioViolation["finding"]>): void => {
    const { trace } = finding;
    const kind = finding.kind === "error" && !finding.label ? "undefined" : finding.kind;
    const step = trace.steps.length + (kind === "error" ? 1 : 0);
    const isWithinConstraints = Array.from({ length: step }).every((_, at) => is(true, inside(stateAt(trace, at))));
    found.push({ kind, name, step, isWithinConstraints, finding });
  };
  for (const property of machine.model.properties.filter(({ kind }) => kind !== "reachable"))
    for (const { state, arrival } of visits) {
      if (property.kind === "step invariant" && !arrival) continue;
      const result = machine.property(property, state, arrival?.from);
      if ("value" in result ? result.value : isEvaluatorLimit(result.failure)) continue;
      const trace = paths.traceTo(state);
      add(
        property.name,
        "value" in result ? { kind: "violated", property, trace } : { kind: "error", failure: result.failure, trace },
      );
      break;
    }
  // The invariants among these use `canReach`, which only a search can decide.
  const temporal = machine.model.behaviours.properties.filter(
    ({ kind }) => kind !== "possible" && kind !== "invariant",
  );
  for (const property of temporal) {
    const refutes = (trace: Trace): boolean =>
      validateTemporalTrace(trace, property, machine, () => undefined) === undefined;
    const trace = ends
      .slice(0, maxTemporalPaths)
      .map(({ state }) => paths.traceTo(state))
      .find(refutes);
    if (trace) add(property.name, { kind: "liveness", property, trace: shortestPrefix(trace, refutes) });
  }
  const isDeadlock = ({ state }: Visit): boolean =>
    is(true, inside(state)) && is(false, terminal(state)) && machine.expand(state).deadlocked;
  const stuck = checks.deadlock ? ends.find(isDeadlock) : undefined;
  if (stuck) add("deadlock", { kind: "deadlock", trace: paths.traceTo(stuck.state) });
  if (failed && !isEvaluatorLimit(failed.failure) && !exceedsCapacity(failed.failure)) {
    const { from, label, failure } = failed;
    add(failure.message, { kind: "error", failure, label, trace: paths.traceTo(from) });
  }
  return found.sort((one, other) => one.step - other.step);
}

/** Returns the first limit of the evaluator for each check. */
export function unevaluatedOf(paths: ScenarioPaths, checks: ScenarioChecks): readonly Unevaluated[] {
  const { machine } = paths;
  const levels = paths.completeVisits();
  const ofProperties = levels.flatMap((visits, step) =>
    visits.flatMap(({ state, arrival }) =>
      [...failingPropertiesIn(state, arrival?.from, machine)]
        .filter(({ property }) => property.kind !== "reachable" && property.kind !== "possible")
        .map(({ property, failure }) => ({ name: property.name, step, failure })),
    ),
  );
  const ofDeadlock = (checks.deadlock ? levels.at(-1)! : []).flatMap(({ state }) => {
    const result = asSearchable(machine).terminal(state);
    return "failure" in result && machine.expand(state).deadlocked
      ? { name: "deadlock", step: levels.length - 1, failure: result.failure }
      : [];
  });
  return distinct(
    [...ofProperties, ...ofDeadlock].filter(({ failure }) => isEvaluatorLimit(failure)),
    ({ name }) => name,
  );
}

/** `test` is true for the trace, and for every extension of a prefix for which it is true. */
function shortestPrefix(trace: Trace, test: (prefix: Trace) => boolean): Trace {
  const prefix = (length: number): Trace => ({ ...trace, steps: trace.steps.slice(0, length) });
  let [low, high] = [0, trace.steps.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(prefix(middle))) high = middle;
    else low = middle + 1;
  }
  return prefix(low);
}
