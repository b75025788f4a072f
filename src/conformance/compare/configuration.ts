/**
 * Validates that an implementation can be checked against a model. Anything that would not be compared is rejected
 * rather than silently skipped.
 */

import { closest } from "../../base/source/index.ts";
import { droppedRepliesError, type Fault, type Model } from "../../language/ir/index.ts";
import type { Goal, Processes, Protocol } from "../protocol/definition/index.ts";
import { processProperties } from "../protocol/definition/index.ts";
import { comparedVariables } from "./code/compared-fields.ts";
import { validateReadings } from "./code/validate-readings.ts";
import { isListed } from "./model/uncompared.ts";

/** The faults that affect a whole node, and so all of its processes at once. */
const nodeFaults: ReadonlySet<Fault["kind"]> = new Set(["crash", "restart", "pause", "byzantine"]);

/** Returns an error message if the implementation cannot be compared with the model. */
export function validateComparison(model: Model, processes: Processes, goal?: Goal): string | undefined {
  const problem = validateCode(model, processes);
  if (problem !== undefined) return problem;
  for (const [name, { also = [] }] of Object.entries(processes)) {
    const scarce = validateBudgets(model, [name, ...also]);
    if (scarce !== undefined) return scarce;
  }
  const implemented = new Set(Object.entries(processes).flatMap(([name, { also = [] }]) => [name, ...also]));
  const without = model.processes.find(({ name }) => !implemented.has(name))?.name;
  if (goal && without !== undefined)
    return `a \`goal\` needs code for every process, but ${without} has none: implement it, or remove the goal`;
  if (goal && model.networks.some(({ discipline }) => discipline === "synchronous"))
    return "a `goal` needs time to pass, but synchronous rounds have no time: remove the goal, and state in the model what must be reached";
  return undefined;
}

/**
 * Validates `messages`. A message can have more fields than in the model only between implemented nodes, and not in
 * synchronous rounds.
 */
export function validateMessages(model: Model, { processes, messages = {} }: Protocol): string | undefined {
  const implemented = Object.entries(processes).flatMap(([name, { also = [] }]) => [name, ...also]);
  const possible = model.messages.filter(
    ({ from, to, network }) =>
      [...from.kinds, ...to.kinds].every(({ name }) => implemented.includes(name)) &&
      model.networks[network]?.discipline !== "synchronous",
  );
  const names = possible.map(({ name }) => name);
  const unsupported = Object.keys(messages).find((type) => !names.includes(type));
  return (
    unsupported &&
    `\`messages\`: ${model.name} has no message ${unsupported} that is sent between implemented processes outside synchronous rounds${suggestion(unsupported, names)}`
  );
}

/** Returns an error message if this is not a valid implementation of the model's processes for any command. */
export function validateCode(model: Model, processes: Processes): string | undefined {
  if (model.networks.some(({ handshake }) => handshake))
    return `${model.name} has a network of \`capacity 0\`, but code takes the steps of one node at a time: give it a capacity of 1 or more`;
  const dropping = droppedRepliesError(model);
  if (dropping) return `${dropping.message}: ${dropping.hint}`;
  const kinds = model.processes.map(({ name }) => name);
  const names = Object.keys(processes);
  if (names.length === 0) return `no code was given: implement a process of ${model.name}, as in { ${kinds[0]}: … }`;
  const implemented = new Map<string, string>();
  for (const name of names) {
    const process = processes[name] as Partial<Processes[string]>;
    for (const kind of [name, ...(process?.also ?? [])]) {
      const near = closest(kind, kinds);
      if (!kinds.includes(kind))
        return `${model.name} has no process ${kind}; ${near ? `did you mean ${near}?` : `it has ${kinds.join(", ")}`}`;
      const other = implemented.get(kind);
      if (other !== undefined) return `${kind} is implemented twice, by the code of ${other} and of ${name}`;
      implemented.set(kind, name);
    }
    for (const part of ["recover", "step"] as const)
      if (typeof process?.[part] !== "function") return `the code of ${name} has no function \`${part}\``;
    const global = model.variables.filter((variable) => !variable.process && variable.role === "field");
    const unknown = process.uses?.find((used) => !global.some((variable) => variable.name === used));
    if (unknown !== undefined)
      return `the code of ${name} uses ${unknown}, which is not a global variable of the model (global variables: ${global.map((variable) => variable.name).join(", ") || "none"})`;
    const invalid = validateUncompared(model, name, process) ?? validateAssumeValid(model, name, process);
    if (invalid !== undefined) return invalid;
    const unsupported = Object.keys(process).find((part) => !processProperties.includes(part));
    if (unsupported !== undefined)
      return `the code of ${name} has \`${unsupported}\`, which is not supported${suggestion(unsupported, processProperties)}`;
    if (process.inputs !== undefined && typeof process.inputs !== "function")
      return `the \`inputs\` of ${name} must be a function that returns the list, as in \`inputs: () => [{ type: "put" }]\``;
    const [uncomputed] =
      Object.entries(process.shows ?? {}).find(
        ([key, show]) => show && typeof show !== "function" && model.variables.some((one) => isListed(one, [key])),
      ) ?? [];
    if (uncomputed !== undefined)
      return `\`${uncomputed}\` in the \`shows\` of ${name} must be a function of the state`;
    const { holds, maxHeld, matching } = process;
    if (matching !== undefined && matching !== "exact" && matching !== "inferred")
      return `\`matching\` of ${name} must be "exact", or "inferred" to let the code decline requests`;
    if (holds !== undefined && typeof holds !== "function")
      return `\`holds\` of ${name} must be a function that returns the messages that the node is working on`;
    if (maxHeld !== undefined && !(Number.isSafeInteger(maxHeld) && maxHeld > 0))
      return `\`maxHeld\` of ${name} must be a positive integer`;
  }
  return validateReadings(model, processes);
}

function validateUncompared(
  model: Model,
  name: string,
  { uncompared = [], also = [] }: Partial<Processes[string]>,
): string | undefined {
  if (!Array.isArray(uncompared) || uncompared.some((one) => typeof one !== "string"))
    return `\`uncompared\` of ${name} must be a list of variable names`;
  const variables = [name, ...also].flatMap((kind) => comparedVariables(model, kind));
  const unknown = uncompared.find((one) => !variables.some((variable) => isListed(variable, [one])));
  if (unknown === undefined) return undefined;
  const names = variables.map((variable) => variable.name);
  const near = closest(unknown.replace(/.*\./, ""), names);
  return `${name} has no variable ${unknown} to leave uncompared; ${near ? `did you mean ${near}?` : `it has ${names.join(", ") || "none"}`}`;
}

function validateAssumeValid(
  model: Model,
  name: string,
  { also = [], assumeValid = [], inputs }: Partial<Processes[string]>,
): string | undefined {
  if (!Array.isArray(assumeValid) || assumeValid.some((one) => typeof one !== "string"))
    return `\`assumeValid\` of ${name} must be a list of action names`;
  if (inputs && assumeValid.length > 0)
    return `\`assumeValid\` of ${name} has no effect, because \`inputs\` lists its requests; remove one of them`;
  const names = model.actions
    .filter(({ kind, process }) => kind === "action" && process && [name, ...also].includes(process.name))
    .map((action) => action.name);
  const unknown = assumeValid.find((one) => !names.includes(one));
  if (unknown === undefined) return undefined;
  const near = closest(unknown, names);
  return `${name} has no action ${unknown} to list in \`assumeValid\`; ${near ? `did you mean ${near}?` : `it has ${names.join(", ") || "none"}`}`;
}

/**
 * Validates the fault budgets for a node with several processes. A crash or pause of the node affects all of them, so
 * with a smaller budget the fault would silently never be explored.
 */
function validateBudgets(model: Model, all: readonly string[]): string | undefined {
  if (all.length === 1) return undefined;
  const node = `${all.join(", ")} form one node`;
  for (const { kind, of, total = Infinity, atOnce = Infinity } of model.faults) {
    // A node has one clock, shared by those of its processes that have timers.
    const kinds = kind === "drift" ? all.filter((name) => hasTimer(model, name)) : nodeFaults.has(kind) ? all : [];
    const unaffected = kinds.filter((name) => !of.includes(name));
    if (unaffected.length === kinds.length) continue;
    const without = `disable it with { set: { "${kind}.${kind === "byzantine" ? "atOnce" : "total"}": 0 } }`;
    if (unaffected.length > 0)
      return `${node}, but \`fault ${kind}\` does not apply to ${unaffected.join(", ")}: apply it to all of them, or ${without}`;
    const scarce = total < kinds.length ? "total" : atOnce < kinds.length ? "atOnce" : undefined;
    if (scarce)
      return `${node}, so \`fault ${kind}\` affects them together and needs \`${kind}.${scarce}\` of at least ${kinds.length}: use { set: { "${kind}.${scarce}": ${kinds.length} } }, or ${without}`;
  }
  const twice = model.messages.find(
    ({ network, to }) =>
      model.networks[network]?.discipline === "synchronous" &&
      to.kinds.filter(({ name }) => all.includes(name)).length > 1,
  );
  return twice && `${node}, which would have two inboxes for ${twice.name}: let only one of them receive it`;
}

function suggestion(name: string, known: readonly string[]): string {
  const near = closest(name, known);
  return near ? `; did you mean \`${near}\`?` : "";
}

const hasTimer = ({ variables }: Model, kind: string): boolean =>
  variables.some(({ role, process }) => role === "timer" && process?.name === kind);
