/** Translates `--nodes N` into values for the model's parameters. */

import { type Diagnostic, type RuleId, typeSizeRules } from "../base/source/index.ts";
import { parseSettings } from "../checker/driver/index.ts";
import type { Protocol } from "../conformance/protocol/definition/index.ts";
import { type Model, settingName } from "../language/ir/index.ts";
import { namesIn, type Unit } from "../language/syntax/index.ts";

/** For each process type, the parameters that determine how many instances it has. */
export type Sizes = ReadonlyMap<string, readonly string[]>;

interface Failure {
  readonly diagnostics: readonly Diagnostic[];
}

export interface Resizable {
  /** The model at its default size. */
  readonly usual: Model;
  readonly sizes: Sizes;
  readonly processes: Protocol["processes"];
  /** The arguments of `--set`, which are never overridden. */
  readonly given: readonly string[];
  lowered(settings: readonly string[]): Model | Failure;
}

interface Resized {
  readonly settings: readonly string[];
  readonly model: Model;
}

const sizeRules: readonly RuleId[] = ["assumption", ...typeSizeRules];
/** Whether a different number of nodes might fix the error, unlike a misspelt name. */
export const isAboutSize = ({ rule }: Diagnostic): boolean => sizeRules.includes(rule);
/** The largest parameter value to try. Each attempt lowers the model again. */
const maxParameterValue = 100;

export function sizesIn(unit: Unit, { parameters }: Model): Sizes {
  const names = new Set(parameters.map(({ name }) => name));
  const sized = unit.declarations.flatMap((node) =>
    node.kind === "process" ? [[node.name.text, namesIn(node.range).filter((name) => names.has(name))] as const] : [],
  );
  return new Map(sized);
}

/**
 * Returns the model with `nodes` numbered nodes, each in all of its roles. `requested` is the number that the user
 * gave, which may also count singleton processes.
 */
export function resized(system: Resizable, nodes: number, requested = nodes): Resized | Failure {
  const { usual, sizes, given, lowered } = system;
  const kinds = numberedKinds(system);
  if (kinds.length === 0) {
    const known = usual.parameters.map(({ name }) => name).join(", ") || "none";
    const message = `${usual.name} has no single parameter for the number of nodes`;
    return usageError(message, `\`--set NAME=${nodes}\`; its parameters are ${known}`);
  }
  const all = [...new Set(kinds.flatMap((kind) => sizes.get(kind)!))];
  const fixed = parseSettings(given, []).value?.map(settingName) ?? [];
  const free = all.filter((name) => !fixed.includes(name));
  const countIn = ({ processes }: Model) =>
    Math.max(...processes.flatMap(({ name, members }) => (kinds.includes(name) ? members.length : [])));
  const tried = (value: number) => {
    const settings = free.map((name) => `${name}=${value}`);
    const model = lowered(settings);
    return "diagnostics" in model ? model : { settings, model };
  };
  const plain = tried(nodes);
  if ("model" in plain && countIn(plain.model) === nodes) return plain;
  if ("diagnostics" in plain && !plain.diagnostics.some(isAboutSize)) return plain;
  const impossible = (hint?: string) =>
    usageError(`${usual.name} cannot have ${requested} node${requested === 1 ? "" : "s"}`, hint);
  if (free.length === 0) return impossible(`this conflicts with \`--set\`; remove ${all.join(", ")} from it`);

  // The parameter may differ from the number of nodes, as in `r[0..3*F]`.
  const nearest: Resized[] = [];
  for (let value = 0; value <= Math.min(nodes + 1, maxParameterValue); value++) {
    const found = tried(value);
    if (!("model" in found)) continue;
    if (countIn(found.model) === nodes) return found;
    nearest.push(found);
    if (countIn(found.model) > nodes) break;
  }
  if ("diagnostics" in plain) return impossible(plain.diagnostics[0]?.message);
  const others = nearest
    .slice(-2)
    .map(({ settings, model }) => `${countIn(model) + requested - nodes} with ${settings}`);
  return impossible(`the closest ${others.length === 1 ? "size is" : "sizes are"} ${others.join(", and ")}`);
}

/** The roles of the model's numbered nodes. Empty if several groups of nodes are numbered independently. */
function numberedKinds({ sizes, processes }: Resizable): readonly string[] {
  const parametersOf = (kind: string) => sizes.get(kind) ?? [];
  const groups = Object.entries(processes)
    .map(([kind, { also = [] }]) => [kind, ...also].filter((role) => parametersOf(role).length > 0))
    .filter((roles) => roles.length > 0);
  const kinds = groups.flat();
  const isOneNumber = new Set(groups.flatMap(([first]) => parametersOf(first!))).size === 1;
  return isOneNumber && kinds.every((kind) => new Set(parametersOf(kind)).size === 1) ? kinds : [];
}

const usageError = (message: string, hint?: string): Failure => ({ diagnostics: [{ rule: "usage", message, hint }] });
