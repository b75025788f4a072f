/** Decides whether a replayed trace ends in the violation that was saved, or in any other. */

import type { Json } from "../../base/log/index.ts";
import { asSearchable, type Machine } from "../interpreter/index.ts";
import { asTemporal, conditionsOf, validateFairnessViolation } from "./abstract-fairness.ts";
import { validateTemporalTrace } from "./behaviours/lasso.ts";
import { reachingBySearch } from "./behaviours/reaching.ts";
import { timelockIn } from "./behaviours/timelock.ts";
import { lastState, stateBeforeLast, type Trace } from "./behaviours/trace.ts";
import { failingProperties } from "./failing-property.ts";
import { actionName, type ItfDocument, type TraceOrigin } from "./itf/document.ts";
import type { Finding } from "./verdict.ts";

/** Why a trace does not end in the violation. With `isUndecided`, that does not mean that the property holds. */
export interface Absence {
  readonly reason: string;
  readonly isUndecided?: boolean;
}

/**
 * Judges the last state or the loop of a trace that a search could take. `isEnd` is false if the trace will be extended.
 * A temporal formula that a prefix refutes stays refuted, so it is not evaluated then.
 */
export type Judge = (trace: Trace, isEnd: boolean) => Finding | Absence;

/** The maximum number of states to explore for a reachability query. */
const maxReachabilityStates = 100_000;

export const isFinding = (result: Finding | Absence): result is Finding => "kind" in result;

export const isTrue = (result: ReturnType<Machine["evaluate"]>): boolean => "value" in result && result.value;

/** The step from the document's last state that had a model error. */
export const failedStepOf = (document: ItfDocument): { readonly action?: Json; readonly picks?: Json } | undefined =>
  (document["#meta"] as { readonly failed?: { readonly action?: Json; readonly picks?: Json } } | undefined)?.failed;

export function savedViolation(document: ItfDocument, { kind, property }: TraceOrigin, machine: Machine): Judge {
  if (kind === "deadlock") return (trace) => deadlockAfter(trace, machine);
  if (kind === "error" || kind === "assertion")
    return (trace) => errorAfter(trace, kind, failedStepOf(document)?.action, machine);
  return violationOf(property ?? "", kind === "witness", machine);
}

/** Looks for a model error, or a violation of a property that `counts`. That of a deadlock is named `deadlock`. */
export function anyViolation(machine: Machine, counts: (property: string) => boolean): Judge {
  const { properties, behaviours } = machine.model;
  const judges = [...properties, ...behaviours.properties]
    .filter(({ kind, name }) => kind !== "reachable" && kind !== "possible" && counts(name))
    .map(({ name }) => violationOf(name, false, machine));
  // A search evaluates a claim only until it is met.
  const error: Judge = (trace) => {
    const found = [...failingProperties(trace, machine)].find(({ property }) => property.kind !== "reachable");
    return found ? { kind: "error", failure: found.failure, trace } : nothing;
  };
  const deadlock: Judge = (trace, isEnd) =>
    counts("deadlock") && isEnd && trace.loop === undefined ? deadlockAfter(trace, machine) : nothing;
  return (trace, isEnd) => {
    const results = [error, ...judges, deadlock].map((judge) => judge(trace, isEnd));
    return results.find(isFinding) ?? results.find((one) => !isFinding(one) && one.isUndecided) ?? nothing;
  };
}

const nothing: Absence = { reason: "nothing is violated" };

function deadlockAfter(trace: Trace, machine: Machine): Finding | Absence {
  const { inside, terminal } = asSearchable(machine);
  const state = lastState(trace);
  const mayStop = terminal(state);
  return isTrue(inside(state)) && machine.expand(state).deadlocked && "value" in mayStop && !mayStop.value
    ? { kind: "deadlock", trace }
    : { reason: "its last state is no longer a deadlock" };
}

function errorAfter(
  trace: Trace,
  kind: "error" | "assertion",
  action: Json | undefined,
  machine: Machine,
): Finding | Absence {
  const { inside, terminal } = asSearchable(machine);
  const state = lastState(trace);
  const expansion = isTrue(inside(state)) ? machine.expand(state) : undefined;
  const found = expansion?.failures.find(
    ({ label, failure }) =>
      (failure.kind === "assertion") === (kind === "assertion") &&
      (action === undefined || action === actionName(label)),
  );
  if (found) return { kind: "error", ...found, trace };
  const absence = { reason: action === undefined ? "the error no longer occurs" : "its last step no longer fails" };
  if (kind === "assertion") return absence;
  const [inProperty] = failingProperties(trace, machine);
  const inClause = expansion?.deadlocked ? terminal(state) : inside(state);
  const inFormula = inProperty ?? ("failure" in inClause ? inClause : undefined);
  const failure = inFormula?.failure ?? (action === undefined && timelockIn(machine, state, maxReachabilityStates));
  return typeof failure === "object" ? { kind: "error", failure, trace } : absence;
}

/** With `isWitness`, it looks for a trace that meets the claim of that name. */
function violationOf(name: string, isWitness: boolean, machine: Machine): Judge {
  const { properties, behaviours } = machine.model;
  const undecided = (reason: string): Absence => ({ reason, isUndecided: true });
  const temporal = behaviours.properties.find((one) => one.name === name);
  if (temporal) {
    const reaching = reachingBySearch(machine, maxReachabilityStates);
    return (trace, isEnd) => {
      if (!isEnd && temporal.kind !== "invariant") return nothing;
      const reason = validateTemporalTrace(trace, temporal, machine, reaching);
      if (reason === undefined) return { kind: "liveness", property: temporal, trace };
      return { reason, isUndecided: reason.includes("cannot be evaluated") };
    };
  }
  const property = properties.find((one) => one.name === name);
  if (!property) return () => undecided(`the model no longer has a property ${name}`);
  const isClaim = property.kind === "reachable";
  if (isClaim !== isWitness)
    return () =>
      undecided(`${name} ${isClaim ? "is a `reachable` claim, which no trace violates" : "is no longer a claim"}`);
  return (trace) => {
    if (property.kind === "refinement" && trace.loop !== undefined) {
      const conditions = conditionsOf(property);
      const problems = conditions.map((condition) => validateFairnessViolation(trace, property, condition, machine));
      const condition = conditions[problems.indexOf(undefined)];
      if (!condition) return { reason: problems[0] ?? "the abstract model no longer has fairness conditions" };
      const unmetFairness = { refinement: property, condition };
      return { kind: "liveness", property: asTemporal(property), unmetFairness, trace };
    }
    // A trace without steps checks a refinement's initial state. For a step invariant it is treated as a stuttering step.
    const state = lastState(trace);
    const old = stateBeforeLast(trace) ?? (property.kind === "refinement" ? undefined : state);
    const result = machine.property(property, state, old);
    if ("failure" in result)
      return undecided(`${name} cannot be evaluated in its last state: ${result.failure.message}`);
    return result.value === isClaim
      ? { kind: "violated", property, trace }
      : { reason: `${name} ${isClaim ? "is false" : "holds"} after every step` };
  };
}
