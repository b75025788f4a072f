/** The notation of the option `sequences`, which declares the model actions that one step of code may stand for. */
import { closest } from "../../base/source/index.ts";
import type { Action, Model } from "../../language/ir/index.ts";

/** Each entry lists action names, in which `name+` stands for one or more. */
export type Sequences = readonly (readonly string[])[];

const actionName = ({ name, process }: Action): string => (process ? `${process.name}.${name}` : name);

const withoutPlus = (item: string): string => item.replace(/\+$/, "");

export const isNamedBy = (item: string | undefined, action: Action): boolean =>
  item !== undefined && [action.name, actionName(action)].includes(withoutPlus(item));

/** Returns the numbers of items that may have been matched after a further action. A hidden action may be skipped. */
export function nextInSequence(items: readonly string[], count: number, action: Action, isVisible: boolean): number[] {
  const previous = items[count - 1];
  const stays = !isVisible || (previous?.endsWith("+") && isNamedBy(previous, action));
  return [...(isNamedBy(items[count], action) ? [count + 1] : []), ...(stays ? [count] : [])];
}

const maxListedRepetitions = 3;

/** Writes actions as an entry of `sequences`. A run of more than `maxListed` equal actions becomes `name+`. */
export function declarationOf(
  actions: readonly Action[],
  nameOf: (action: Action) => string = actionName,
  maxListed: number = maxListedRepetitions,
): readonly string[] {
  const runs: string[][] = [];
  for (const name of actions.map(nameOf))
    if (runs.at(-1)?.[0] === name) runs.at(-1)!.push(name);
    else runs.push([name]);
  return runs.flatMap((run) => (run.length > maxListed ? `${run[0]}+` : run));
}

export const sequenceText = (items: readonly string[]): string =>
  `[${items.map((item) => JSON.stringify(item)).join(", ")}]`;

/** Whether an entry begins with a label such as `retry:`, which limits it to the inputs of that type. */
const hasLabel = (items: readonly string[]): boolean => items.length > 1 && items[0]!.endsWith(":");

export const labelsOf = (sequences: Sequences): readonly string[] =>
  sequences.filter(hasLabel).map(([label]) => label!.slice(0, -1));

export const withoutLabels = (sequences: Sequences): Sequences =>
  sequences.map((items) => (hasLabel(items) ? items.slice(1) : items));

/** Returns the actions of the entries that apply to an input. */
export const sequencesFor = (sequences: Sequences, input: string): Sequences =>
  withoutLabels(sequences.filter((items) => !hasLabel(items) || items[0] === `${input}:`));

/** Describes the first item of `sequences` that names no action. */
export function sequencesProblem(sequences: Sequences, model: Model): string | undefined {
  const unknown = sequences.flat().find((item) => !model.actions.some((action) => isNamedBy(item, action)));
  if (unknown === undefined) return undefined;
  const names = [...new Set(model.actions.map(({ name }) => name))];
  const suggestion = closest(withoutPlus(unknown), names);
  const hint = suggestion === undefined ? `it has ${names.join(", ")}` : `did you mean \`${suggestion}\`?`;
  return `\`sequences\` names \`${unknown}\`, which is not an action of ${model.name}; ${hint}`;
}
