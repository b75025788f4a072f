/** Relates the model with its ghosts to the model without them, which lock-step uses. */
import { type Finding, lastState } from "../../../checker/counterexample/index.ts";
import {
  createMachine,
  type Failure,
  isEvaluatorLimit,
  type Machine,
  type State,
  storedEnvelopes,
} from "../../../checker/interpreter/index.ts";
import { withoutGhosts } from "../../../traces/logs/index.ts";
import { retake } from "./retake.ts";

/** Converts a state with ghosts to a state of `lean`. */
export function leanStateOf(lean: Machine, state: State): State {
  const { variables, networks } = lean.model;
  const values = variables.map((variable) =>
    (variable.process?.members ?? [undefined]).map((member) => state.get(variable, member)),
  );
  const envelopes = networks.map(({ id }) => storedEnvelopes(state, id));
  return lean.stateWith(values, envelopes);
}

const sizeRules: readonly Failure["rule"][] = ["range", "capacity", "overflow"];

/** Whether a finding is a step that outgrows a type or a network even without the ghosts. Lock-step cuts such a step. */
export function isCutStep(finding: Finding): boolean {
  if (finding.kind !== "error") return false;
  const { failure, label, trace } = finding;
  if (!label || !trace || !sizeRules.includes(failure.rule) || isEvaluatorLimit(failure)) return false;
  const lean = createMachine(withoutGhosts(trace.model));
  return retake(lean, leanStateOf(lean, lastState(trace)), label).refusals.some((one) => one.failure !== undefined);
}
