/**
 * Reduces an action to the part that can run while some variables and parameters are unknown. The part allows every step
 * that the action allows, so an event that it refuses is impossible whatever the unknown values are.
 */
import {
  type Action,
  allCodeIn,
  type CodeHolder,
  conjunctsOf,
  type Expr,
  eachStatement,
  type Stmt,
  type Variable,
} from "../../../language/ir/index.ts";
import { readsBeyondVariables, variablesOf } from "../../matching/index.ts";
import { requiredValuesOf } from "./required-values.ts";

export interface KnownPart {
  /** An action without choices or messages, whose parameters are all given. */
  readonly action: Action;
  /** The variables that are unknown after it. */
  readonly unknown: ReadonlySet<Variable>;
}

/** Whether an expression or statement reads one of these variables, or the messages, which are never known. */
export const readsUnknown = (part: CodeHolder, unknown: ReadonlySet<Variable>): boolean =>
  readsBeyondVariables(part) || [...variablesOf(part)].some((variable) => unknown.has(variable));

/** Whether a variable has one value, and not one for each of several processes. */
export const hasOneSlot = ({ process }: Variable): boolean => (process?.members.length ?? 1) === 1;

/**
 * `given` names the parameters that have a value. With `total` unknown, `pay(cents) when status = Pending and cents = total`
 * keeps only its first condition. An assignment makes its variable known or unknown, like its value. If `status` is
 * unknown too, the guard shows that it is `Pending`.
 */
export function knownPartOf(action: Action, before: ReadonlySet<Variable>, given: readonly string[]): KnownPart {
  const unknown = new Set(before);
  const unknownLocals = new Set(action.receives ? [action.receives.sender.id, action.receives.content.id] : []);
  const isKnown = (part: CodeHolder): boolean =>
    !readsUnknown(part, unknown) &&
    !allCodeIn(part).some((code) => "local" in code && unknownLocals.has(code.local.id));
  const knownConjuncts = (condition: Expr | undefined) => conjunctsOf(condition).filter(isKnown);

  const canRun = (statement: Stmt): boolean =>
    isKnown(statement) &&
    nestedIn([statement]).every((one) => {
      if (one.kind !== "assign") return !["pick", "send", "discard", "leave"].includes(one.kind);
      const { variable } = one.place.root;
      const replacesValue = one === statement && one.place.path.length === 0 && hasOneSlot(variable);
      return replacesValue || !unknown.has(variable);
    });
  const skip = (statements: readonly Stmt[]): void => {
    for (const one of nestedIn(statements)) {
      if (one.kind === "assign") unknown.add(one.place.root.variable);
      if (one.kind === "let" || one.kind === "setLocal") unknownLocals.add(one.local.id);
    }
  };
  const body: Stmt[] = [];
  let mayHaveLeft = false;
  const add = (statement: Stmt): void => {
    if (mayHaveLeft) skip([statement]);
    else if (statement.kind === "require") {
      if (!statement.cuts)
        body.push(...knownConjuncts(statement.condition).map((condition) => ({ ...statement, condition })));
    } else if (statement.kind === "pick") {
      for (const { local } of statement.binders) unknownLocals.add(local.id);
      statement.body.forEach(add);
    } else if (canRun(statement)) {
      body.push(statement);
      if (statement.kind === "assign") unknown.delete(statement.place.root.variable);
    } else {
      skip([statement]);
      mayHaveLeft = nestedIn([statement]).some(({ kind }) => kind === "leave");
    }
  };

  for (const { local, domain } of action.parameters)
    if (!given.includes(local.name) || !isKnown(domain)) unknownLocals.add(local.id);
  const parameters = action.parameters.filter(({ local }) => !unknownLocals.has(local.id));
  const conditions = action.conditions.filter(isKnown);
  const operands = knownConjuncts(action.guard);
  const guard = operands.length > 1 ? ({ ...action.guard, operands } as Expr) : operands[0];
  for (const { read, value } of requiredValuesOf(action)) {
    const { variable, type, span } = read;
    // A number may lie beyond the variable's type.
    if (unknown.has(variable) && type.kind !== "int")
      add({ kind: "assign", place: { root: { variable }, path: [], type, span }, value, span });
  }
  skip(action.rounds?.flatMap((handler) => handler.body) ?? []);
  action.body.forEach(add);
  const { receives, rounds, affectedMessages, ...rest } = action;
  return { action: { ...rest, kind: "action", parameters, conditions, guard, body }, unknown };
}

function nestedIn(statements: readonly Stmt[]): readonly Stmt[] {
  const all: Stmt[] = [];
  eachStatement(statements, (one) => all.push(one));
  return all;
}
