/**
 * Enumerates the inputs that a node may receive at any time: the model's actions other than handlers, with every value
 * of their parameters.
 */

import { cached } from "../../../base/support/index.ts";
import type { Machine, State, Value } from "../../../checker/interpreter/index.ts";
import { type Action, conjunctsOf, type Expr, isFixed, mentions, type Type } from "../../../language/ir/index.ts";
import { ConversionError, type RequestedAction } from "../../../traces/logs/index.ts";
import { canonicalText, type TypedData } from "../../protocol/runtime/index.ts";
import type { Actor } from "../model/adversary.ts";
import { inputValues } from "../model/input-domains.ts";
import { readsOnlyEnvironment, rolesIn } from "./environment-reads.ts";
import { type DomainScope, excludedArguments } from "./excluded-arguments.ts";
import type { Values } from "./values.ts";

interface InputContext {
  readonly machine: Machine;
  readonly actionsOf: (kind: { readonly name: string }, what: Action["kind"]) => readonly Action[];
}

interface Recipient extends Pick<Actor, "parts"> {
  /** Whether to offer requests that the action's domains exclude. It is called only if there are some. */
  checksArgumentsOf(action: Action): boolean;
}

/** The arguments of a request, by the ids of the parameters. */
interface Row {
  readonly locals: ReadonlyMap<number, Value>;
  readonly isExcluded: boolean;
}

const excludedRequests = new WeakSet<object>();

/** Whether an input from `actionInputs` has an argument outside its domain. */
export const isExcludedRequest = (input: object): boolean => excludedRequests.has(input);

/** With `needsAll`, it throws if a parameter has too many values to enumerate. Otherwise that action is omitted. */
export function actionInputs(
  { machine, actionsOf }: InputContext,
  state: State,
  node: Recipient,
  values: Values,
  needsAll = false,
): readonly { readonly type: string }[] {
  const own = node.parts.flatMap(({ name, kind }) =>
    actionsOf(kind, "action").map((action) => ({ action, self: name })),
  );
  return own.flatMap(({ action, self }) => {
    const { name: type, parameters } = action;
    let rows: readonly Row[] = [{ locals: new Map(), isExcluded: false }];
    for (const parameter of parameters)
      rows = rows.flatMap(({ locals, isExcluded }) => {
        const scope = { machine, state, self, locals };
        const included =
          needsAll && !isExcluded
            ? inputValues(
                parameter.domain,
                scope,
                `request ${type}`,
                "use a smaller domain, or list the requests in `inputs`",
              )
            : (machine.items(parameter.domain, state, undefined, locals, self) ?? []);
        const excluded = excludedArguments(action, parameter, included, scope);
        const items = excluded.length > 0 && node.checksArgumentsOf(action) ? [...included, ...excluded] : included;
        return items.map((item, at) => ({
          locals: new Map(locals).set(parameter.local.id, item),
          isExcluded: isExcluded || at >= included.length,
        }));
      });
    const outside = environmentConditionsOf(action);
    const fields = parameters.map(({ local }) => local);
    return rows
      .filter(({ locals }) => outside.every((condition) => isOffered(condition, { machine, state, self, locals })))
      .map(({ locals, isExcluded }) => {
        const input = { type, from: "client", ...values.writeFields(fields, locals.values()) };
        if (isExcluded) excludedRequests.add(input);
        return input;
      });
  });
}

/** Like `actionInputs`, for a set of model states that the implementation cannot distinguish. */
export function inputsInAny(
  context: InputContext,
  states: readonly State[],
  node: Recipient,
  values: Values,
): readonly { readonly type: string }[] {
  const all = states.flatMap((state) => actionInputs(context, state, node, values, true));
  if (states.length === 1) return all;
  const distinct = new Map<string, { readonly type: string }>();
  for (const input of all) {
    const text = canonicalText(input, "an input");
    if (!distinct.has(text) || !isExcludedRequest(input)) distinct.set(text, input);
  }
  return [...distinct.values()];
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
  return cached(known, action, () => conjunctsOf(action.guard).filter(isEnvironmentCondition));
}

const isEnvironmentCondition = (part: Expr): boolean => isFixed(part) || readsOnlyEnvironment(part);

/** Evaluates such a conjunct. The body of a definition or a quantifier may have further conjuncts, which the code must check itself. */
function isOffered(condition: Expr, scope: DomainScope): boolean {
  const { machine, state, self, locals } = scope;
  const evaluate = (expr: Expr): Value | undefined => machine.value(expr, state, undefined, locals, self);
  if (evaluate(condition)) return true;
  if (condition.kind === "quantifier" && condition.body.kind === "logic" && condition.body.operator === "and") {
    const bound = new Set(condition.binders.map(({ local }) => local.id));
    const operands = conjunctsOf(condition.body).filter(
      (part) => isEnvironmentCondition(part) || mentions(part, bound),
    );
    return operands.length > 0 && Boolean(evaluate({ ...condition, body: { ...condition.body, operands } }));
  }
  if (condition.kind !== "apply" || (condition.self && condition.self.kind !== "self")) return false;
  const passed = condition.arguments.map((one) => (rolesIn(one).length === 0 ? evaluate(one) : undefined));
  if (isFixed(condition) || passed.includes(undefined)) return false;
  const { parameters, body } = condition.define;
  const inner = { ...scope, locals: new Map(parameters.map(({ id }, at) => [id, passed[at]!])) };
  return conjunctsOf(body).every((part) => !isEnvironmentCondition(part) || isOffered(part, inner));
}
