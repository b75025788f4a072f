/** The names that a `system` can use for a model, arranged for the generated types and the skeleton. */
import {
  type Action,
  allCodeIn,
  type Field,
  isFixed,
  type Model,
  type ProcessKind,
  type Variable,
} from "../../language/ir/index.ts";
import { handlersOfFaults } from "./binding.ts";
import { assigns, declaredVariables, needsOwner, qualifiedName } from "./model-interface.ts";

export interface Outline {
  /** The variables at the top level of the result of `shows`. */
  readonly flat: readonly Variable[];
  /** The variables that it has under each member of a process. */
  readonly nested: readonly { readonly process: ProcessKind; readonly variables: readonly Variable[] }[];
  /** The variables that can hold an answer. */
  readonly answers: readonly Variable[];
  /** The handlers of the faults that a budget of 0 has removed. */
  readonly unusedHandlers: readonly string[];
}

export function outlineOf(model: Model, declaredFaults: readonly string[]): Outline {
  const all = declaredVariables(model);
  const shown = all.filter(({ storage }) => storage !== "ghost");
  const code = allCodeIn([model.actions, model.constraints]);
  const read = new Set(code.flatMap((one) => (one.kind === "read" ? one.variable : [])));
  const ofFaults = new Set(declaredFaults.flatMap((kind) => handlersOfFaults[kind] ?? kind));
  return {
    flat: shown.filter((one) => !needsOwner(one, all)),
    nested: model.processes
      .map((process) => ({
        process,
        variables: shown.filter((one) => one.process === process && needsOwner(one, all)),
      }))
      .filter(({ variables }) => variables.length > 0),
    answers: all
      .filter((one) => !read.has(one) && one.initial.mode === "value" && isFixed(one.initial.value))
      .filter((one) => canAnswer(model.actions, one)),
    unusedHandlers: [...ofFaults].filter((name) => !model.actions.some((one) => one.name === name)),
  };
}

export const canAnswer = (actions: readonly Action[], variable: Variable): boolean =>
  actions.some((action) => action.kind === "action" && assigns(action, variable));

/** The actions that a key of `actions` stands for. */
export function actionsOfKey(key: string, { actions }: Model): readonly Action[] {
  const exact = actions.filter((action) => qualifiedName(action) === key);
  return exact.length > 0 ? exact : actions.filter(({ name }) => name === key);
}

/** The fields of a handler's second argument. */
export function argumentFields(action: Action, { actions }: Model): readonly Field[] {
  const fields = action.parameters.map(({ local }) => local);
  return needsOwner(action, actions)
    ? [{ name: "self", type: { kind: "process", kinds: [action.process!] } }, ...fields]
    : fields;
}
