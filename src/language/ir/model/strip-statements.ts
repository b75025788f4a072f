/** Removes statements from the actions of a model, and from the procedures that they call. */
import type { Model, Procedure, Stmt, Variable } from "./model.ts";

/** Removes the statements for which `isOmitted` holds, and the assignments to the `dropped` variables. */
export function withoutStatements(
  model: Model,
  isOmitted: (statement: Stmt) => boolean,
  dropped: ReadonlySet<Variable> = new Set(),
): Model {
  const strip = stripper(dropped, isOmitted);
  const actions = model.actions.map((action) => ({
    ...action,
    body: strip(action.body),
    ...(action.rounds ? { rounds: action.rounds.map((round) => ({ ...round, body: strip(round.body) })) } : {}),
  }));
  return { ...model, actions };
}

function stripper(
  dropped: ReadonlySet<Variable>,
  isOmitted: (statement: Stmt) => boolean,
): (statements: readonly Stmt[]) => readonly Stmt[] {
  const procedures = new Map<Procedure, Procedure>();
  const stripProcedure = (procedure: Procedure): Procedure => {
    let stripped = procedures.get(procedure);
    if (!stripped) {
      stripped = { ...procedure, body: strip(procedure.body) };
      procedures.set(procedure, stripped);
    }
    return stripped;
  };
  const strip = (statements: readonly Stmt[]): readonly Stmt[] =>
    statements.flatMap((statement): readonly Stmt[] => {
      if (isOmitted(statement)) return [];
      switch (statement.kind) {
        case "assign":
          return dropped.has(statement.place.root.variable) ? [] : [statement];
        case "if": {
          const [then, otherwise] = [strip(statement.then), strip(statement.otherwise)];
          return then.length + otherwise.length === 0 ? [] : [{ ...statement, then, otherwise }];
        }
        case "match": {
          const arms = statement.arms.map((arm) => ({ ...arm, body: strip(arm.body) }));
          return arms.every(({ body }) => body.length === 0) ? [] : [{ ...statement, arms }];
        }
        case "for": {
          const body = strip(statement.body);
          return body.length === 0 ? [] : [{ ...statement, body }];
        }
        case "pick":
          return [{ ...statement, body: strip(statement.body) }];
        case "call": {
          const procedure = stripProcedure(statement.procedure);
          return procedure.body.length === 0 ? [] : [{ ...statement, procedure }];
        }
        default:
          // These statements contain no others, and assign to no variable.
          return [statement];
      }
    });
  return strip;
}
