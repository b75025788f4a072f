/**
 * Simplifies a model for log validation, by removing state that no step depends on: ghosts, and global variables that
 * are read only to update themselves. The enabled steps are unchanged. Properties are checked afterwards in the full
 * model, along the path that was found.
 */
import {
  type Action,
  eachStatement,
  expressionsOf,
  type Model,
  type Place,
  type Stmt,
  type Variable,
  withoutStatements,
} from "../../../language/ir/index.ts";
import { eachRead, readsBeyondVariables, variablesOf } from "../../matching/index.ts";

/**
 * Removes the variables that no step depends on, except the global ones that are `logged`. `model` must already be
 * without bounds.
 */
export const leanModel = (model: Model, logged: ReadonlySet<string> = new Set()): Model =>
  without(model, unneeded(model, logged));

/** Returns the actions of `lean` from which nothing was removed. They have the same effect in `model`. */
export function unchangedActions(model: Model, lean: Model): ReadonlySet<Action> {
  const sizeOf = ({ body }: Action) => {
    let size = 0;
    eachStatement(body, () => size++);
    return size;
  };
  return new Set(lean.actions.filter((action, at) => !action.rounds && sizeOf(action) === sizeOf(model.actions[at]!)));
}

/**
 * Over-approximates message duplication by turning unordered networks into sets, on which a message can be delivered
 * any number of times. Returns undefined if that would not be an over-approximation for this model.
 */
export function withRetainedMessages(model: Model): Model | undefined {
  const isInOrder = model.networks.some(({ discipline }) => discipline === "fifo");
  if (isInOrder || model.actions.some((action) => readsBeyondVariables(behaviouralParts(action)))) return undefined;
  const networks = model.networks.map((network) =>
    network.discipline === "unordered" ? { ...network, discipline: "set" as const } : network,
  );
  return { ...model, networks };
}

const behaviouralParts = ({ conditions, guard, parameters, body }: Action) => [conditions, guard, parameters, body];

/** Removes the ghosts, unless a constraint or an `initially` reads one of them, or a message has a ghost field. */
export function withoutGhosts(model: Model): Model {
  if (model.messages.some(({ fields }) => fields.some((field) => field.isGhost))) return model;
  const ghosts = new Set(model.variables.filter(isGhost));
  const isRead = [...variablesOf([model.constraints, model.initially])].some((variable) => ghosts.has(variable));
  return isRead ? model : without(model, ghosts);
}

/** Removes the counters of faults, which no step reads once the bounds are gone. The properties, assertions and ghosts stay. */
export function withoutFaultCounters(model: Model): Model {
  const { properties, terminal } = model;
  const read = variablesOf([properties.map(({ formula }) => formula), terminal]);
  const counters = model.variables.filter((variable) => variable.role === "budget" && !read.has(variable));
  return counters.length === 0 ? model : { ...dropping(model, new Set(counters), () => false), properties, terminal };
}

/** Removes these variables, and also the tracking of pending requests if no remaining step depends on it. */
function without(model: Model, dropped: ReadonlySet<Variable>): Model {
  const pending = model.variables.filter(({ role }) => role === "pending");
  const lean = dropping(model, new Set([...dropped, ...pending]));
  if (pending.length === 0) return lean;
  const read = variablesOf([
    lean.actions,
    lean.constraints,
    lean.initially,
    lean.variables.map(({ initial }) => initial.value),
  ]);
  return pending.some((variable) => read.has(variable)) ? dropping(model, dropped) : lean;
}

/** Removes these variables, the properties, and the statements for which `isOmitted` holds. */
function dropping(model: Model, dropped: ReadonlySet<Variable>, isOmitted = isObservation): Model {
  const kept = (variable: Variable) => !dropped.has(variable);
  return {
    ...withoutStatements(model, isOmitted, dropped),
    variables: model.variables.filter(kept),
    initializationOrder: model.initializationOrder.filter(kept),
    properties: [],
    terminal: [],
    histories: [],
    runs: [],
  };
}

/**
 * Finds the variables that no step depends on: ghosts, budgets, and global variables that are read only by their own
 * updates, by bounds, or by other such variables. Process fields are kept because the log may mention them.
 */
function unneeded(model: Model, logged: ReadonlySet<string>): ReadonlySet<Variable> {
  const dropped = new Set(
    model.variables.filter(
      ({ name, storage, role, process }) =>
        storage === "ghost" || role === "budget" || (!process && role === "field" && !logged.has(name)),
    ),
  );
  const restricted = [...variablesOf(model.initially)];
  // If `initially` reads a ghost, the ghosts stay for their initial values. No step updates them.
  const ghosts = restricted.some(isGhost) ? model.variables.filter(isGhost) : [];
  for (const variable of [...restricted, ...ghosts]) dropped.delete(variable);
  for (let before = -1; before !== dropped.size; ) {
    before = dropped.size;
    const read = {
      read: (variable: Variable) => {
        if (variable.storage !== "ghost") dropped.delete(variable);
      },
      peek: () => {},
    };
    for (const action of model.actions) {
      eachRead([action.conditions, action.guard, action.parameters], read);
      const bodies = [action.body, ...(action.rounds ?? []).map(({ body }) => body)];
      for (const round of action.rounds ?? []) eachRead([round.conditions, round.guard, round.index], read);
      for (const body of bodies)
        eachStatement(body, (statement) => {
          const place = placeOf(statement);
          if (place && isDropped(place, dropped)) return;
          if (!isObservation(statement)) eachRead(expressionsOf(statement), read);
        });
    }
    eachRead(
      model.initializationOrder.filter((variable) => !dropped.has(variable)).map(({ initial }) => initial.value),
      read,
    );
  }
  return dropped;
}

/** Whether no behaviour depends on `statement`, whichever variables are dropped. */
export const isObservation = (statement: Stmt): boolean =>
  statement.kind === "assert" ||
  (statement.kind === "assign" && isGhost(statement.place.root.variable)) ||
  !!(statement.isGhost || statement.isObserver);

const isGhost = ({ storage }: Variable): boolean => storage === "ghost";

const isDropped = ({ root }: Place, dropped: ReadonlySet<Variable>): boolean => dropped.has(root.variable);

const placeOf = (statement: Stmt): Place | undefined => (statement.kind === "assign" ? statement.place : undefined);
