/**
 * Enumerates the inputs that a node may receive at any time: the model's actions other than handlers, with every value
 * of their parameters.
 */

import { cached } from "../../../base/support/index.ts";
import type { Machine, State, Value } from "../../../checker/interpreter/index.ts";
import {
  type Action,
  conjunctsOf,
  type Expr,
  isFixed,
  partsOf,
  type Type,
  type Variable,
} from "../../../language/ir/index.ts";
import { ConversionError, type RequestedAction } from "../../../traces/logs/index.ts";
import { canonicalText, type TypedData } from "../../protocol/runtime/index.ts";
import type { Actor } from "../model/adversary.ts";
import type { Values } from "./values.ts";

interface InputContext {
  readonly machine: Machine;
  readonly actionsOf: (kind: { readonly name: string }, what: Action["kind"]) => readonly Action[];
}

export function actionInputs(
  { machine, actionsOf }: InputContext,
  state: State,
  { parts }: Pick<Actor, "parts">,
  values: Values,
): readonly { readonly type: string }[] {
  const own = parts.flatMap(({ name, kind }) => actionsOf(kind, "action").map((action) => ({ action, self: name })));
  return own.flatMap(({ action, self }) => {
    const { name: type, parameters } = action;
    let rows: readonly ReadonlyMap<number, Value>[] = [new Map()];
    for (const { local, domain } of parameters)
      rows = rows.flatMap((row) =>
        (machine.items(domain, state, undefined, row, self) ?? []).map((item) => new Map([...row, [local.id, item]])),
      );
    const outside = environmentConditionsOf(action);
    return rows
      .filter((row) => outside.every((condition) => machine.value(condition, state, undefined, row, self)))
      .map((row) => ({
        type,
        from: "client",
        ...values.writeFields(
          parameters.map(({ local }) => local),
          row.values(),
        ),
      }));
  });
}

/** Like `actionInputs`, for a set of model states that the implementation cannot distinguish. */
export function inputsInAny(
  context: InputContext,
  states: readonly State[],
  node: Pick<Actor, "parts">,
  values: Values,
): readonly { readonly type: string }[] {
  const all = states.flatMap((state) => actionInputs(context, state, node, values));
  return states.length === 1
    ? all
    : [...new Map(all.map((input) => [canonicalText(input, "an input"), input])).values()];
}

/** Returns the model action that an input requests, if the input is named after an action with parameters. */
export function requestedActionOf(
  given: TypedData,
  actions: readonly Action[],
  values: Values,
): RequestedAction | undefined {
  const { type } = given;
  const action = actions.find(
    ({ name, kind, parameters }) => name === type && kind === "action" && parameters.length > 0,
  );
  const asked = action?.parameters.flatMap(({ local }) => {
    const value = tryRead(local.type, given[local.name], values);
    return value === undefined ? [] : [[local.name, value] as const];
  });
  return asked && { name: type, parameters: new Map(asked) };
}

/**
 * Whether this input is available in every state as one of these actions, in which case a timer for it need not be
 * tracked.
 */
export const isAlwaysAvailable = ({ type, ...given }: TypedData, actions: readonly Action[], values: Values): boolean =>
  actions.some((action) => {
    if (action.name !== type || action.kind !== "action" || environmentConditionsOf(action).length > 0) return false;
    const fields = Object.entries(given).filter(([, value]) => value !== undefined);
    return (
      fields.length === action.parameters.length &&
      action.parameters.every(({ local, domain }) => {
        const [, value] = fields.find(([name]) => name === local.name) ?? [];
        return domain.kind === "domain" && tryRead(domain.of, value, values) !== undefined;
      })
    );
  });

/** Reads a value of the type. Returns undefined if it is missing or invalid. */
function tryRead(type: Type, value: unknown, values: Values): Value | undefined {
  if (value === undefined) return undefined;
  try {
    return values.read(type, value);
  } catch (problem) {
    if (problem instanceof ConversionError) return undefined;
    throw problem;
  }
}

const known = new WeakMap<Action, readonly Expr[]>();

/**
 * Returns the guard's conjuncts that depend only on the environment, such as which nodes are up or partitioned. An
 * implementation cannot know these, so they determine when the input is offered. The implementation must check
 * everything else itself.
 */
function environmentConditionsOf(action: Action): readonly Expr[] {
  return cached(known, action, () =>
    conjunctsOf(action.guard).filter((part) => isFixed(part) || readsOnlyEnvironment(part)),
  );
}

const outside: ReadonlySet<Variable["role"]> = new Set(["up", "paused", "side", "byzantine"]);

/** Whether an expression reads at least one variable, and only environment variables. */
function readsOnlyEnvironment(expr: Expr): boolean {
  const read = rolesIn(expr);
  return read.length > 0 && read.every((role) => outside.has(role as Variable["role"]));
}

/** Returns the roles of all variables that an expression reads, and the kinds of its other queries on the state. */
function rolesIn(expr: Expr): readonly string[] {
  const inside = [...partsOf(expr), ...(expr.kind === "apply" ? [expr.define.body] : [])].flatMap(rolesIn);
  if (expr.kind === "read") return [expr.variable.role, ...inside];
  return ["sent", "inbox", "enabled", "urgent"].includes(expr.kind) ? [expr.kind, ...inside] : inside;
}
