/**
 * Which members of a model nothing but their names tells apart, so that states which differ only in who is who may stand
 * for each other. What comes out: those kinds and types, and for each of the others why not.
 *
 * Code is made of operations that do not know how members are called, except where it names one, makes a sequence of a set,
 * or goes through one in an order that may count. Numbers, orders and `choose` between two members are refused by the
 * language. So those three are looked for, in everything that initial states and steps are made of and in the properties
 * that are looked at. Then renaming turns behaviours into behaviours, and a property is as true of a state as of its images.
 */

import type { Span } from "../../../base/source/index.ts";
import type { Action, Expr, Model, Property } from "../model/model.ts";
import { type ModelNode, reachableFrom } from "../model/nodes.ts";
import type { ProcessKind } from "../model/types.ts";
import type { Loop } from "./independence.ts";
import { type NamedOrder, namedOrderOf } from "./row-order.ts";

/** Members that may be renamed among themselves. */
export interface Sort {
  readonly name: string;
  readonly members: readonly string[];
  /** Undefined for a symmetric type. */
  readonly process?: ProcessKind;
  /** So many of the first members keep their names, because a formula follows them through a behaviour. */
  readonly followed?: number;
}

/** Why the members of a type (of all types without one) must keep their names. */
export interface Asymmetry {
  readonly type?: string;
  readonly reason: string;
  readonly span?: Span;
}

interface Symmetry {
  readonly sorts: readonly Sort[];
  readonly refused: readonly Asymmetry[];
}

/** `properties`: those that are looked at. */
export function symmetryOf(model: Model, properties: readonly Property[] = model.properties): Symmetry {
  const refused: Asymmetry[] = [];
  const kept = sortsOf(model).filter((sort) => {
    const reason = asymmetryOf(sort, model, properties);
    if (reason) refused.push(reason);
    return !reason;
  });
  return { sorts: kept, refused };
}

/** Unordered kinds and types of more than one member, in the order of their declarations: kinds first. */
export function sortsOf(model: Model): readonly Sort[] {
  const kinds = model.processes
    .filter(({ ordered, members }) => !ordered && members.length > 1)
    .map((process): Sort => ({ name: process.name, members: process.members, process }));
  const types = new Map<string, Sort>();
  for (const node of reachableFrom([model.variables, model.messages, model.actions, model.properties])) {
    if (node.kind !== "symmetric" || node.ordered !== false) continue;
    const members = node.members as readonly string[];
    if (members.length > 1) types.set(String(node.name), { name: String(node.name), members });
  }
  return [...kinds, ...types.values()];
}

interface Part {
  readonly name: string;
  readonly content: unknown;
  /** Whose steps it is a part of, if it is. */
  readonly steps?: Model;
}

/** Of a refinement, what initial states and steps of the abstract model are made of as well: its images have to be its steps. */
function partsOf(model: Model, properties: readonly Property[]): readonly Part[] {
  const abstractions = properties.flatMap(({ abstraction }) => (abstraction ? [abstraction.model] : []));
  return [
    ...stepParts(model),
    ...model.terminal.map((content) => ({ name: "`terminal`", content })),
    ...properties.map((property) => ({
      name: property.name,
      content: property.kind === "refinement" ? mappingOf(property.formula) : property.formula,
    })),
    ...abstractions.flatMap((abstract) =>
      stepParts(abstract).map((part) => ({ ...part, name: `${abstract.name}: ${part.name}` })),
    ),
  ];
}

/** A mapping says once for each member what a variable of it is, in the same words for all. */
function mappingOf(formula: Expr): unknown {
  if (formula.kind !== "tuple") return formula;
  return formula.items.map((item) =>
    item.kind === "apply" && item.self?.kind === "member" && item.arguments.length === 0 ? item.define : item,
  );
}

const stepParts = (model: Model): readonly Part[] => [
  ...model.variables.map(({ name, initial }) => ({ name: `the initial value of ${name}`, content: initial })),
  ...model.initially.map((content) => ({ name: "`initially`", content })),
  ...model.actions.map((action) => ({
    name: action.process ? `${action.process.name}.${action.name}` : action.name,
    content: action,
    steps: model,
  })),
  ...model.constraints.map((content) => ({ name: "the constraint", content })),
];

/** The loops and rounds of a model that run in the order of names, although these should mean nothing. */
export function namedOrders(model: Model): readonly NamedOrder[] {
  return [...reachableFrom(model.actions)].flatMap((node) => rowsIn(node, model) ?? []);
}

const isLoop = (node: object): node is Loop => "binders" in node && "unordered" in node;
const isAction = (node: object): node is Action => "rounds" in node && "parameters" in node;

const rowsIn = (node: object, model: Model): NamedOrder | undefined =>
  isLoop(node) || isAction(node) ? namedOrderOf(node, model) : undefined;

/** Whether these are among the members that a loop or a round goes through in an order that only names give. */
function goesThrough(node: ModelNode, members: readonly string[]): boolean {
  if (!isAction(node)) return bindsUnordered(node, members);
  return (node.rounds ?? []).some(({ process }) => process.members.some((one) => members.includes(one)));
}

/** The first thing that tells the members apart. */
export function asymmetryOf(
  { name, members }: Sort,
  model: Model,
  properties: readonly Property[],
): Asymmetry | undefined {
  for (const part of partsOf(model, properties)) {
    for (const node of reachableFrom(part.content)) {
      const span = node.span as Span | undefined;
      if (node.kind === "member" && members.includes(String(node.name)))
        return { type: name, reason: `${part.name} names ${String(node.name)}`, span };
      if (node.kind === "sequenceOf" && bindsUnordered(node, members))
        return { type: name, reason: `${part.name} puts members of a set into a sequence`, span };
      const rows = part.steps && rowsIn(node, part.steps);
      if (rows && goesThrough(node, members))
        return { type: name, reason: `${rows.what} in ${part.name} runs in the order of names`, span };
    }
  }
  return undefined;
}

/** Whether a sequence or a loop goes through something in an order that only names give. */
function bindsUnordered(node: ModelNode, members: readonly string[]): boolean {
  const { binders } = node as unknown as Extract<Expr, { kind: "sequenceOf" }>;
  return binders.some(
    ({ domain, local }) =>
      domain.type.kind !== "seq" &&
      [...reachableFrom(local.type)].some(
        (type) =>
          Array.isArray(type.members) && (type.members as readonly string[]).some((one) => members.includes(one)),
      ),
  );
}
