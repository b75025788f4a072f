/** Finds the parameters that set the size of a model, as opposed to switches and constants of the protocol. */
import { spanText, wordsOfText } from "../../../base/source/index.ts";
import { declaredSizeOf } from "../model/declared-sizes.ts";
import type { Model } from "../model/model.ts";
import { innerTypesOf } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import { cuttingBoundsOf } from "./cutting-bounds.ts";

/** The names of the parameters that occur in a process's range, a stored type's size, a network, a fault or a bound. */
export function sizeParametersOf(model: Model): ReadonlySet<string> {
  const { parameters, processes, variables, messages, networks, faults } = model;
  const types = new Set<Type>([...variables, ...messages.flatMap(({ fields }) => fields)].map(({ type }) => type));
  for (const type of types) for (const inner of innerTypesOf(type)) types.add(inner);
  const spans = [
    ...[...processes, ...types].flatMap((sized) => declaredSizeOf(sized)?.size ?? []),
    ...[...networks, ...faults].map(({ span }) => span),
  ];
  const words = new Set([
    ...spans.flatMap((span) => wordsOfText(spanText(span))),
    ...cuttingBoundsOf(model).bounds.flatMap(({ settings }) => settings.map(({ name }) => name)),
  ]);
  return new Set(parameters.map(({ name }) => name).filter((name) => words.has(name)));
}
