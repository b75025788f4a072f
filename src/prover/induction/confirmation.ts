/** Confirms a counterexample to induction with the interpreter, and shrinks it. The encoder's word does not count. */
import type { Finding } from "../../checker/counterexample/index.ts";
import type { Evaluation, Machine, State, Step } from "../../checker/interpreter/index.ts";
import type { Action, Expr, Property } from "../../language/ir/index.ts";
import { type Claim, propertyOf } from "./claims.ts";
import { isAboutSteps } from "./obligations.ts";
import type { StateParts } from "./state-reader.ts";

export const isTrue = (evaluation: Evaluation): boolean => "value" in evaluation && evaluation.value;

/** Enumerating more initial states than this would take too long. */
const maxInitialStates = 100_000;
const tooMany = Symbol("too many initial states");

export function initialStatesOf(machine: Machine): ReturnType<Machine["initialStates"]> {
  try {
    return machine.initialStates((count) => {
      if (count > maxInitialStates) throw tooMany;
    });
  } catch (problem) {
    if (problem === tooMany) return { states: [], failures: [] };
    throw problem;
  }
}

/** How an initial state breaks the claim, if one does. */
export function breakAtStart(machine: Machine, claim: Claim): Finding | undefined {
  const { states, failures } = initialStatesOf(machine);
  // At a size without an initial state, every claim holds.
  const failure = failures.find(({ rule }) => rule !== "no-initial-state");
  if (claim.subject.kind === "errors") return failure && { kind: "error", failure };
  for (const state of states) {
    const finding = breakOf(machine, claim, state, undefined);
    if (finding) return finding;
  }
  return undefined;
}

const isWellTyped = (machine: Machine, parts: StateParts): boolean =>
  machine.model.variables.every(({ type }, at) =>
    parts.values[at]!.every((value) => value !== undefined && machine.isOfType(type, value)),
  );

/** The model error of the claim, of one of `assumed` or of a step of `action`, in a state where none of them is false. */
export function errorInStep(
  machine: Machine,
  claim: Claim,
  action: Action,
  assumed: readonly Claim[],
  parts: StateParts,
): Finding | undefined {
  if (!isWellTyped(machine, parts)) return undefined;
  const state = machine.stateWith(parts.values, parts.envelopes);
  const findings = [claim, ...assumed]
    .filter((one) => propertyOf(one)?.kind === "invariant")
    .flatMap((one) => breakOf(machine, one, state, undefined) ?? []);
  if (findings.length > 0) return findings.every(({ kind }) => kind === "error") ? findings[0] : undefined;
  const [found] = machine.expand(state, [action]).failures;
  return found && { kind: "error", ...found, trace: { model: machine.model, initial: state, steps: [] } };
}

/** How a step of `action` breaks the claim, if the state is well typed and satisfies the claim and `assumed`. */
export function breakInStep(
  machine: Machine,
  claim: Claim,
  action: Action,
  assumed: readonly Claim[],
  parts: StateParts,
): Finding | undefined {
  const { model } = machine;
  if (!isWellTyped(machine, parts)) return undefined;
  const state = machine.stateWith(parts.values, parts.envelopes);
  if (!model.constraints.every((constraint) => isTrue(machine.evaluate(constraint, state)))) return undefined;
  if (!assumed.every((other) => isTrue(machine.property(propertyOf(other)!, state)))) return undefined;
  if (!isAboutSteps(claim) && claim.kind !== "refinement" && breakOf(machine, claim, state, undefined))
    return undefined;
  const { steps, failures } = machine.expand(state, [action]);
  const { kind } = claim.subject;
  if (kind === "errors" || kind === "loop") {
    const loopInvariant = kind === "loop" ? claim.name : undefined;
    const found = failures.find(({ failure }) => failure.loopInvariant === loopInvariant);
    return found && { kind: "error", ...found, trace: { model, initial: state, steps: [] } };
  }
  for (const step of steps) {
    const finding = breakOf(machine, claim, state, step);
    if (finding) return finding;
  }
  return undefined;
}

/** Evaluates a property, or its definedness, after `step` or else in `initial`. */
function breakOf(machine: Machine, { subject }: Claim, initial: State, step: Step | undefined): Finding | undefined {
  if (subject.kind !== "property" && subject.kind !== "definedness") return undefined;
  const about: Property | Expr = subject.kind === "property" ? subject.property : subject.of;
  const [state, old] = step ? [step.target, initial] : [initial, undefined];
  const property = "formula" in about ? about : undefined;
  const result = property ? machine.property(property, state, old) : machine.evaluate(about as Expr, state);
  const trace = { model: machine.model, initial, steps: step ? [step] : [] };
  if ("failure" in result) return { kind: "error", failure: result.failure, property, trace };
  return result.value || subject.kind !== "property"
    ? undefined
    : { kind: "violated", property: subject.property, trace };
}

/** Drops messages, and restores the values of `start`, as long as `isConfirmed` holds. */
export function shrunk(
  machine: Machine,
  found: StateParts,
  start: State | undefined,
  isConfirmed: (parts: StateParts) => boolean,
): StateParts {
  let parts = found;
  const attempt = (next: StateParts) => {
    if (isConfirmed(next)) parts = next;
  };
  for (let pass = 0; pass < 2; pass++) {
    for (const network of parts.envelopes.keys()) {
      // Most messages are irrelevant, so try to drop many at once.
      for (let count = parts.envelopes[network]!.length; count > 0; count >>= 1)
        for (let at = parts.envelopes[network]!.length - count; at >= 0; at -= count)
          attempt({
            ...parts,
            envelopes: parts.envelopes.with(network, parts.envelopes[network]!.toSpliced(at, count)),
          });
    }
    for (const [at, variable] of start ? machine.model.variables.entries() : [])
      for (const [copy, owner] of (variable.process?.members ?? [undefined]).entries())
        attempt({ ...parts, values: parts.values.with(at, parts.values[at]!.with(copy, start!.get(variable, owner))) });
  }
  return parts;
}
