/** Compares two configurations of a model by the sizes that determine the cost of compiling it and of each state. */
import { spanKey } from "../../../base/source/index.ts";
import { allCodeIn, cardinality, defaultSampleAbove, type Model } from "../../../language/ir/index.ts";

/** By declaration or by position in the source. */
export type StaticSizes = ReadonlyMap<string, number>;

export function staticSizesOf(model: Model): StaticSizes {
  const { processes, variables, messages, networks, actions, properties, initially, terminal, constraints } = model;
  const sizes = new Map<string, number>();
  const add = (key: string, size: number) => sizes.set(key, Math.max(size, sizes.get(key) ?? 0));
  for (const { name, members } of processes) add(`process ${name}`, members.length);
  for (const { process, name, type } of variables) add(`variable ${process?.name} ${name}`, cardinality(type));
  for (const { name, fields } of messages)
    for (const field of fields) add(`message ${name} ${field.name}`, cardinality(field.type));
  for (const { id, capacity = 0, rounds = 0 } of networks) {
    add(`capacity ${id}`, capacity);
    add(`rounds ${id}`, rounds);
  }
  const formulas = [properties.map(({ formula }) => formula), initially, terminal, constraints];
  // Initial choices, parameters, picks, loops and quantifiers all range over sets.
  for (const code of allCodeIn([actions, formulas, variables.map(({ initial }) => initial.value)]))
    if ("type" in code && code.type.kind === "set")
      add(`set ${spanKey(code.span)} ${code.span.component?.name}`, cardinality(code.type.item));
  return sizes;
}

/** Whether any size exceeds its counterpart in `others`. A size without one must be small enough to enumerate. */
export const isLarger = (sizes: StaticSizes, others: StaticSizes): boolean =>
  [...sizes].some(([key, size]) => size > (others.get(key) ?? defaultSampleAbove));
