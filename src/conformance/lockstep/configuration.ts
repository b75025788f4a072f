/** Whether code can be held against a model as it stands: what would not be compared is refused, and never passed over. */

import { closest } from "../../base/source/index.ts";
import type { Fault, Model } from "../../language/ir/index.ts";
import type { Goal, Processes, Protocol } from "../protocol/definition/index.ts";
import { optionalParts } from "../protocol/definition/index.ts";

/** What befalls a node, and so all of its processes. */
const together: ReadonlySet<Fault["kind"]> = new Set(["crash", "restart", "pause", "byzantine"]);

/** Why not, in one sentence; or nothing. */
export function problemWithPlay(model: Model, processes: Processes, goal?: Goal): string | undefined {
  const problem = problemWithCode(model, processes);
  if (problem !== undefined) return problem;
  for (const [name, { also = [] }] of Object.entries(processes)) {
    const scarce = problemWithBudgets(model, [name, ...also]);
    if (scarce !== undefined) return scarce;
  }
  const played = new Set(Object.entries(processes).flatMap(([name, { also = [] }]) => [name, ...also]));
  const without = model.processes.find(({ name }) => !played.has(name))?.name;
  if (goal && without !== undefined)
    return `only code can come to a \`goal\`, and ${without} has none: give it some, or leave the goal out`;
  if (goal && model.networks.some(({ discipline }) => discipline === "synchronous"))
    return "a `goal` is come to in time, and synchronous rounds have none: leave it out, and say in the model what must be reached";
  return undefined;
}

/** Only between nodes can a message hold more than the model's, and not in the inbox of a round. */
export function problemWithMessages(model: Model, { processes, messages = {} }: Protocol): string | undefined {
  const played = Object.entries(processes).flatMap(([name, { also = [] }]) => [name, ...also]);
  const possible = model.messages.filter(
    ({ from, to, network }) =>
      [...from.kinds, ...to.kinds].every(({ name }) => played.includes(name)) &&
      model.networks[network]?.discipline !== "synchronous",
  );
  const strange = Object.keys(messages).find((type) => !possible.some(({ name }) => name === type));
  return strange && `\`messages\`: ${model.name} has no message ${strange} from code to code, outside of rounds`;
}

/** Why this can't be the code of processes of the model, whatever is done with it. */
export function problemWithCode(model: Model, processes: Processes): string | undefined {
  if (model.networks.some(({ handshake }) => handshake))
    return `${model.name} has a network of \`capacity 0\`, and code takes the steps of one node at a time: give it a capacity of 1 or more`;
  const kinds = model.processes.map(({ name }) => name);
  const names = Object.keys(processes);
  if (names.length === 0) return `there is no code: name a process of ${model.name}, { ${kinds[0]}: … }`;
  const played = new Map<string, string>();
  for (const name of names) {
    const process = processes[name] as Partial<Processes[string]>;
    for (const kind of [name, ...(process?.also ?? [])]) {
      const near = closest(kind, kinds);
      if (!kinds.includes(kind))
        return `${model.name} has no process ${kind}; ${near ? `did you mean ${near}?` : `it has ${kinds.join(", ")}`}`;
      const other = played.get(kind);
      if (other !== undefined) return `${kind} has code twice: that of ${other}, and that of ${name}`;
      played.set(kind, name);
    }
    for (const part of ["recover", "step"] as const)
      if (typeof process?.[part] !== "function") return `the code of ${name} has no function \`${part}\``;
    const global = model.variables.filter((variable) => !variable.process && variable.role === "field");
    const unknown = process.uses?.find((used) => !global.some((variable) => variable.name === used));
    if (unknown !== undefined)
      return `the code of ${name} uses ${unknown}, which is no variable of the whole model; there are ${global.map((variable) => variable.name).join(", ") || "none"}`;
    const strange = Object.keys(process).find(
      (part) => part !== "recover" && part !== "step" && !optionalParts.includes(part),
    );
    if (strange !== undefined) return `the code of ${name} has \`${strange}\`, which is not supported`;
  }
  return undefined;
}

/**
 * A crash of a node is one of each of its processes, and so is a pause: where the model allows fewer, there would be none, and
 * nobody would notice that nothing has been looked at.
 */
function problemWithBudgets(model: Model, all: readonly string[]): string | undefined {
  if (all.length === 1) return undefined;
  const node = `${all.join(", ")} are one node`;
  for (const { kind, of, total = Infinity, atOnce = Infinity } of model.faults) {
    // A node has one clock, whichever of its processes look at it.
    const kinds = kind === "drift" ? all.filter((name) => hasTimer(model, name)) : together.has(kind) ? all : [];
    const spared = kinds.filter((name) => !of.includes(name));
    if (spared.length === kinds.length) continue;
    const without = `leave it out with { set: { "${kind}.${kind === "byzantine" ? "atOnce" : "total"}": 0 } }`;
    if (spared.length > 0)
      return `${node}, and \`fault ${kind}\` does not befall ${spared.join(", ")}: let it befall all of them, or ${without}`;
    const scarce = total < kinds.length ? "total" : atOnce < kinds.length ? "atOnce" : undefined;
    if (scarce)
      return `${node}: \`fault ${kind}\` befalls all of its processes together, and takes \`${kind}.${scarce}\` of ${kinds.length} or more; say { set: { "${kind}.${scarce}": ${kinds.length} } }, or ${without}`;
  }
  const twice = model.messages.find(
    ({ network, to }) =>
      model.networks[network]?.discipline === "synchronous" &&
      to.kinds.filter(({ name }) => all.includes(name)).length > 1,
  );
  return twice && `${node}, and would have two inboxes for ${twice.name}: let only one of them receive it`;
}

const hasTimer = ({ variables }: Model, kind: string): boolean =>
  variables.some(({ role, process }) => role === "timer" && process?.name === kind);
