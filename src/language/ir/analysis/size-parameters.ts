/** Finds the parameters that set the size of a model, as opposed to switches and constants of the protocol. */
import type { Span } from "../../../base/source/index.ts";
import { declaredSizeOf } from "../model/declared-sizes.ts";
import type { Model, Parameter } from "../model/model.ts";
import { innerTypesOf } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import { namesWrittenAt } from "../program/component-names.ts";
import { cuttingBoundsOf } from "./cutting-bounds.ts";
import { sizeSpansIn } from "./limit-spans.ts";

/**
 * The names of the parameters that occur in a process's range, a stored type's size, a network, a fault, a bound, or
 * the range of an initial choice or of an action's parameter, either directly or through definitions and other
 * parameters.
 */
export function sizeParametersOf(model: Model): ReadonlySet<string> {
  const { processes, variables, messages, networks, faults, actions, constraints } = model;
  const types = new Set<Type>([...variables, ...messages.flatMap(({ fields }) => fields)].map(({ type }) => type));
  for (const type of types) for (const inner of innerTypesOf(type)) types.add(inner);
  const choices = [
    ...variables.flatMap(({ initial }) => (initial.mode === "value" ? [] : initial.value)),
    ...actions.flatMap((action) => action.parameters.map(({ domain }) => domain)),
  ].filter(({ kind }) => kind === "domain" || kind === "range");
  const limits = [...choices, ...constraints, ...actions.flatMap(({ bound }) => bound ?? [])];
  const spans = [
    ...[...processes, ...types].flatMap((sized) => declaredSizeOf(sized)?.size ?? []),
    ...[...networks, ...faults].map(({ span }) => span),
    ...limits.flatMap(sizeSpansIn),
  ];
  const named = cuttingBoundsOf(model).bounds.flatMap(({ settings }) => settings.map(({ name }) => name));
  return parametersBehind(model, spans, named);
}

/** The names of the parameters that decide how many processes there are. */
export const processCountParametersOf = (model: Model): ReadonlySet<string> =>
  parametersBehind(
    model,
    model.processes.flatMap((kind) => declaredSizeOf(kind)?.size ?? []),
  );

/** The parameters that occur in `spans` or `names`, or that those are computed from. */
function parametersBehind(
  { parameters, namesUsedBy }: Model,
  spans: readonly Span[],
  names: readonly string[] = [],
): ReadonlySet<string> {
  const words = new Set([...spans.flatMap((span) => namesWrittenAt(span, parameters)), ...names]);
  for (const word of words) for (const used of namesUsedBy?.(word) ?? []) words.add(used);
  // After `with { Slots = MaxEpoch }`, the size is `MaxEpoch`.
  const isDerived = ({ boundTo }: Parameter): boolean => parameters.some(({ name }) => boundTo?.includes(name));
  return new Set(parameters.flatMap((one) => (words.has(one.name) && !isDerived(one) ? one.name : [])));
}
