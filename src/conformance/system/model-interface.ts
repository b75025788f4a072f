/** What a model asks of a real system, whatever its definition says: the actions to handle, and the variables to show. */
import type { Diagnostic, Span } from "../../base/source/index.ts";
import type { Slot } from "../../checker/interpreter/index.ts";
import { type Action, allCodeIn, isFixed, type Model, type Variable } from "../../language/ir/index.ts";

/** Returns an error for the first construct that handlers cannot drive, if there is one. */
export function undrivableConstruct({ messages, actions, faults }: Model): Diagnostic | undefined {
  const refusal = (span: Span, what: string, hint: string): Diagnostic => ({
    rule: "protocol",
    span,
    message: `\`system\` cannot drive ${what}`,
    hint,
  });
  const useProcesses = "model each request as an action, or implement the model with `processes`";
  const [message] = messages;
  if (message) return refusal(message.span, `the message ${message.name}`, useProcesses);
  const round = actions.find(({ kind }) => kind === "round");
  if (round) return refusal(round.span, "synchronous rounds", useProcesses);
  const step = actions.find(({ kind }) => kind === "step");
  if (step)
    return refusal(step.span, "a task", "write its steps as actions, and mark those that need no call as `urgent`");
  const fault = faults.find(({ kind }) => kind === "byzantine" || kind === "attacker");
  return fault && refusal(fault.span, `\`fault ${fault.kind}\``, "model the hostile requests as actions");
}

/** Whether an action is a fault whose handler `server` can supply. */
export const isProcessFault = ({ kind, name }: Action): boolean =>
  kind !== "action" && ["crash", "restart", "pause", "resume"].includes(name);

/** The variables that the user has declared, including ghosts. */
export const declaredVariables = ({ variables }: Model): readonly Variable[] =>
  variables.filter(({ role }) => role === "field");

export const qualifiedName = ({ name, process }: Action | Variable): string =>
  process ? `${process.name}.${name}` : name;

/** The name, qualified only if another process has it too. */
export const shortestName = <T extends Action | Variable>(item: T, all: readonly T[]): string =>
  all.some(({ name, process }) => name === item.name && process !== item.process) ? qualifiedName(item) : item.name;

/** Whether a name alone does not identify the process. A handler then gets `self`, and `shows` nests the variable. */
export const needsOwner = <T extends Action | Variable>({ name, process }: T, all: readonly T[]): boolean =>
  process !== undefined && (!process.single || all.some((one) => one.name === name && one.process !== process));

export const slotName = ({ variable, owner }: Slot, model: Model): string =>
  owner !== undefined && needsOwner(variable, declaredVariables(model)) ? `${owner}.${variable.name}` : variable.name;

export const canHoldEvents = ({ storage, process, type }: Variable): boolean =>
  storage === "ghost" && !process && (type.kind === "seq" || type.kind === "set");

export const assigns = ({ body }: Action, variable: Variable): boolean =>
  allCodeIn(body).some((code) => code.kind === "assign" && code.place.root.variable === variable);

/** The first place where an action or a constraint reads a variable. Only properties may read an answer. */
export const readOf = (variable: Variable, { actions, constraints }: Model) =>
  allCodeIn([actions, constraints]).find((one) => one.kind === "read" && one.variable === variable);

/** The first place where a process assigns the variable of another one, which therefore holds no answer. */
export const foreignWriteOf = (variable: Variable, { actions }: Model) =>
  variable.process && !variable.process.single
    ? allCodeIn(actions).find(
        (one) => one.kind === "assign" && one.place.root.variable === variable && one.place.root.owner?.kind !== "self",
      )
    : undefined;

/**
 * Whether a variable could be the answer of one of these actions: a ghost with a constant initial value, which no other
 * action assigns. A ghost that the model reads, as in `total += 1`, is history instead.
 */
export function looksLikeAnswer(variable: Variable, called: readonly Action[], model: Model): boolean {
  const { storage, initial } = variable;
  if (storage !== "ghost" || initial.mode !== "value" || !isFixed(initial.value)) return false;
  const writers = model.actions.filter((action) => action.kind === "action" && assigns(action, variable));
  const isAssignedByCalls = writers.length > 0 && writers.every((action) => called.includes(action));
  return isAssignedByCalls && !readOf(variable, model) && !foreignWriteOf(variable, model);
}

/** An action has one answer, so this leaves out each ghost that an action assigns along with an earlier one. */
export function compatibleAnswers(ghosts: readonly Variable[], actions: readonly Action[]): readonly Variable[] {
  const kept: Variable[] = [];
  for (const ghost of ghosts) {
    const writers = actions.filter((action) => action.kind === "action" && assigns(action, ghost));
    if (!writers.some((action) => kept.some((one) => assigns(action, one)))) kept.push(ghost);
  }
  return kept;
}
