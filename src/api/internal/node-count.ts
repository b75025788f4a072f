/** `--nodes N` in the words of a model: the values of its parameters with which it has so many. */

import { type Diagnostic, mistakesOfSize, type RuleId } from "../../base/source/index.ts";
import type { Protocol } from "../../conformance/protocol/definition/index.ts";
import { type Model, settingName } from "../../language/ir/index.ts";
import { namesIn, type Unit } from "../../language/syntax/index.ts";
import { parseSettings } from "./settings.ts";

/** By kind of process: the parameters by which the model has so many of it. */
export type Sizes = ReadonlyMap<string, readonly string[]>;

interface Refusal {
  readonly diagnostics: readonly Diagnostic[];
}

export interface Resizable {
  /** In any size. */
  readonly usual: Model;
  readonly sizes: Sizes;
  readonly processes: Protocol["processes"];
  /** As behind `--set`: these stay as they are. */
  readonly given: readonly string[];
  lowered(settings: readonly string[]): Model | Refusal;
}

interface Resized {
  readonly settings: readonly string[];
  readonly model: Model;
}

const ofSizes: readonly RuleId[] = ["assumption", ...mistakesOfSize];
/** Each value costs a lowering, and nobody runs more nodes than this gives. */
const highestTried = 100;

export function sizesIn(unit: Unit, { parameters }: Model): Sizes {
  const names = new Set(parameters.map(({ name }) => name));
  const sized = unit.declarations.flatMap((node) =>
    node.kind === "process" ? [[node.name.text, namesIn(node.range).filter((name) => names.has(name))] as const] : [],
  );
  return new Map(sized);
}

/**
 * The model with so many numbered nodes, each in all of its roles. `told`: the number as somebody has said it, who may have counted
 * single processes, too.
 */
export function resized(system: Resizable, nodes: number, told = nodes): Resized | Refusal {
  const { usual, sizes, given, lowered } = system;
  const kinds = numberedKinds(system);
  if (kinds.length === 0) {
    const known = usual.parameters.map(({ name }) => name).join(", ") || "none";
    const message = `${usual.name} has no single parameter that says how many nodes there are`;
    return refusal(message, `\`--set NAME=${nodes}\`; its parameters are ${known}`);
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
  // No number of nodes mends a misspelt name.
  if ("diagnostics" in plain && !plain.diagnostics.some(({ rule }) => ofSizes.includes(rule))) return plain;
  const impossible = (hint?: string) => refusal(`${usual.name} can't have ${told} node${told === 1 ? "" : "s"}`, hint);
  if (free.length === 0) return impossible(`\`--set\` says otherwise: leave out ${all.join(", ")}`);

  // The parameter may be another number than that of the nodes, as in `r[0..3*F]`.
  const nearest: Resized[] = [];
  for (let value = 0; value <= Math.min(nodes + 1, highestTried); value++) {
    const found = tried(value);
    if (!("model" in found)) continue;
    if (countIn(found.model) === nodes) return found;
    nearest.push(found);
    if (countIn(found.model) > nodes) break;
  }
  if ("diagnostics" in plain) return impossible(plain.diagnostics[0]?.message);
  const others = nearest.slice(-2).map(({ settings, model }) => `${countIn(model) + told - nodes} with ${settings}`);
  return impossible(`it has ${others.join(", and ")}`);
}

/** The roles of the nodes that the model numbers; none where it numbers several sorts of them apart. */
function numberedKinds({ sizes, processes }: Resizable): readonly string[] {
  const parametersOf = (kind: string) => sizes.get(kind) ?? [];
  const sorts = Object.entries(processes)
    .map(([kind, { also = [] }]) => [kind, ...also].filter((role) => parametersOf(role).length > 0))
    .filter((roles) => roles.length > 0);
  const kinds = sorts.flat();
  const isOneNumber = new Set(sorts.flatMap(([first]) => parametersOf(first!))).size === 1;
  return isOneNumber && kinds.every((kind) => new Set(parametersOf(kind)).size === 1) ? kinds : [];
}

const refusal = (message: string, hint?: string): Refusal => ({ diagnostics: [{ rule: "usage", message, hint }] });
