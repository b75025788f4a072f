/**
 * Finds the names in a definition that refer to nothing, without running its code. They are not errors, because an
 * object may have helpers of its own, and one implementation may serve several models.
 */
import { type Model, symmetricTypesIn } from "../../../language/ir/index.ts";
import { byzantineCodeOf, type Processes, type Protocol, processProperties } from "../../protocol/definition/index.ts";
import { isRecord } from "../../protocol/runtime/index.ts";
import { comparedVariables } from "../code/compared-fields.ts";
import { ignoredKeys, ignoredName, type NameWarning } from "./ignored-name.ts";

type Definition = Omit<Protocol, "model"> & Partial<Pick<Protocol, "model">>;

export function unknownNameWarnings(model: Model, protocol: Definition): readonly NameWarning[] {
  const { processes, goal, membership, values, model: reference } = protocol;
  const types = values ? [...new Set(symmetricTypesIn(model).map(({ name }) => name))] : [];
  return [
    ...(isRecord(reference) && "file" in reference
      ? ignoredKeys(reference, ["file", "config", "kinds"], "`model`")
      : []),
    ...Object.entries(processes).flatMap(([name, process]) => showsWarnings(model, name, process)),
    ...Object.entries(byzantineCodeOf(protocol) ?? {}).flatMap(([name, process]) =>
      ignoredKeys(process, processProperties, `the Byzantine code of ${name}`),
    ),
    ...ignoredKeys(values, types, "`values`", `a symmetric type that ${model.name} uses`),
    ...ignoredKeys(goal, ["requests", "isAnswer", "maxSteps", "missing"], "`goal`"),
    ...recipientWarnings(model, goal),
    ...ignoredKeys(membership, ["join", "leave", "initial", "simulate"], "`membership`"),
  ];
}

function showsWarnings(model: Model, name: string, { shows, also = [] }: Processes[string]): readonly NameWarning[] {
  const where = `the \`shows\` of ${name}`;
  if (typeof shows === "function") {
    const remedy = "give a function for each variable, as in `shows: { holder: (state) => state.owner }`";
    return [ignoredName("shows", `${where} is ignored, because it is a function`, [], remedy)];
  }
  const isQualified = Object.keys(shows ?? {}).some((key) => key.includes("."));
  const known = [name, ...also].flatMap((kind) =>
    comparedVariables(model, kind).flatMap((one) => (isQualified ? [one.name, `${kind}.${one.name}`] : one.name)),
  );
  return ignoredKeys(shows, known, where, "a durable or volatile variable of that process");
}

function recipientWarnings(model: Model, goal: Protocol["goal"]): readonly NameWarning[] {
  const known = model.processes.flatMap(({ name, members }) => [name, ...members]);
  return (goal?.requests ?? []).flatMap(({ type, to }) => {
    if (to === undefined || known.includes(to)) return [];
    const message = `the goal's request \`${type}\` is never sent, because \`${to}\` is not a node or a process type`;
    return ignoredName(String(to), message, known, `set \`to\` to one of ${known.join(", ")}`);
  });
}
