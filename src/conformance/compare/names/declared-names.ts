/**
 * Finds the names in a definition that refer to nothing, without running its code. They are not errors, because an
 * object may have helpers of its own, and one implementation may serve several models.
 */
import { isPlainObject } from "../../../base/support/index.ts";
import { type Model, symmetricTypesIn } from "../../../language/ir/index.ts";
import { type Processes, type Protocol, processProperties } from "../../protocol/definition/index.ts";
import { isRecord, type TypedData } from "../../protocol/runtime/index.ts";
import { comparedVariables } from "../code/compared-fields.ts";
import { nodesOf } from "../code/membership.ts";
import { codeReplacedBy } from "../program/program.ts";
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
    ...Object.keys(processes).flatMap((name) => replacementWarnings(model, name, processes)),
    ...Object.entries(protocol.byzantine ?? {}).flatMap(([name, process]) =>
      ignoredKeys(process, processProperties, `the Byzantine code of ${name}`),
    ),
    ...ignoredKeys(values, types, "`values`", `a symmetric type that ${model.name} uses`),
    ...ignoredKeys(goal, ["requests", "isAnswer", "maxSteps", "missing"], "`goal`"),
    ...recipientWarnings(model, goal),
    ...emptyCheckWarnings(protocol),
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

/** Warns if a program is checked with fewer roles or inputs than the code that it replaces. */
function replacementWarnings(model: Model, name: string, processes: Processes): readonly NameWarning[] {
  const process = processes[name]!;
  const original = codeReplacedBy(process);
  if (!original) return [];
  const warning = (property: string, consequence: string): NameWarning =>
    ignoredName(
      property,
      `\`${property}\` of ${name} is ignored, because a program replaces that code; ${consequence}`,
      [],
      `declare it for the program, as in \`{ ...program("./node"), ${property} }\``,
    );
  const roles = "also" in process ? [] : (original.also ?? []).filter((kind) => !processes[kind]);
  const nodes = "inputs" in process ? [] : nodesOf(model, { [name]: original });
  const inputs = nodes.flatMap(({ me }) => original.inputs?.(me) ?? []) as readonly TypedData[];
  const types = new Set(inputs.map(({ type }) => type));
  for (const action of model.actions) if (action.kind === "action") types.delete(action.name);
  return [
    ...(roles.length > 0 ? [warning("also", `the model runs ${roles.join(", ")} instead of the program`)] : []),
    ...(types.size > 0 ? [warning("inputs", `a search does not offer it ${[...types].join(", ")}`)] : []),
  ];
}

/** Checks are read from an object's own properties. A `Map`, a promise or a class with only methods has none. */
const emptyCheckWarnings = (protocol: Definition): readonly NameWarning[] =>
  (["contract", "output"] as const).flatMap((name) => {
    const checks: object | undefined = protocol[name];
    if (!checks || isPlainObject(checks) || Object.keys(checks).length > 0) return [];
    const message = `\`${name}\` checks nothing, because it is an instance of ${checks.constructor.name}`;
    return ignoredName(name, message, [], "use a plain object with one function per check");
  });

function recipientWarnings(model: Model, goal: Protocol["goal"]): readonly NameWarning[] {
  const known = model.processes.flatMap(({ name, members }) => [name, ...members]);
  return (goal?.requests ?? []).flatMap(({ type, to }) => {
    if (to === undefined || known.includes(to)) return [];
    const message = `the goal's request \`${type}\` is never sent, because \`${to}\` is not a node or a process type`;
    return ignoredName(String(to), message, known, `set \`to\` to one of ${known.join(", ")}`);
  });
}
