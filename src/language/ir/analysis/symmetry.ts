/**
 * Finds the process types and symmetric types whose members are interchangeable, so that states that differ only by a
 * permutation of them are equivalent. For the other types, it gives the reason.
 *
 * Code is independent of member names, except where it names a member, builds a sequence from a set, or iterates over a
 * set in an order that may matter. (The language already rejects indices, orders, and `choose` between two members.)
 * The analysis searches for these three in the initial states, the steps and the checked properties. If there are none,
 * renaming maps behaviours to behaviours and preserves the truth of each property.
 *
 * For the same reason, `overflow drop` explores every choice of the messages that survive a broadcast. Dropping the
 * last ones would depend on the order of the receivers.
 */

import type { Span } from "../../../base/source/index.ts";
import type { Action, Binder, Expr, Model, Property } from "../model/model.ts";
import { reachableFrom, symmetricTypesIn } from "../model/nodes.ts";
import { allCodeIn, type Code, type CodeHolder } from "../model/traversal.ts";
import type { ProcessKind, SymmetricType, Type } from "../model/types.ts";
import type { Loop } from "./independence.ts";
import { type NamedOrder, namedOrderOf } from "./loop-order.ts";

/** A set of members that may be permuted. */
export interface Sort {
  /** For messages only. Several types can have one name, and so can members that are declared in different units. */
  readonly name: string;
  readonly members: readonly string[];
  /** Undefined for a symmetric type. */
  readonly process?: ProcessKind;
  /** Undefined for a process type. */
  readonly type?: SymmetricType;
  /** The number of leading members that keep their identity, because a temporal formula tracks them. */
  readonly followed?: number;
}

/** Whether the members of `sort` are values of `type`. */
export const isSortOf = (sort: Sort, type: Type): boolean =>
  type.kind === "process" ? type.kinds.some((kind) => kind === sort.process) : type === sort.type;

/** The reason why the members of a type are not interchangeable. If `type` is absent, it applies to all types. */
export interface Asymmetry {
  readonly type?: string;
  readonly reason: string;
  readonly span?: Span;
}

interface Symmetry {
  readonly sorts: readonly Sort[];
  readonly refused: readonly Asymmetry[];
}

/** Analyzes the symmetry of `model`. `properties` are the properties to be checked. */
export function symmetryOf(model: Model, properties: readonly Property[] = model.properties): Symmetry {
  const refused: Asymmetry[] = [];
  const kept = sortsOf(model).filter((sort) => {
    const reason = asymmetryOf(sort, model, properties);
    if (reason) refused.push(reason);
    return !reason;
  });
  return { sorts: kept, refused };
}

/**
 * The unordered types with more than one member: process types first, then symmetric types, each in declaration order.
 */
export function sortsOf(model: Model): readonly Sort[] {
  const kinds = model.processes
    .filter(({ ordered, members }) => !ordered && members.length > 1)
    .map((process): Sort => ({ name: process.name, members: process.members, process }));
  const parts = [model.variables, model.messages, model.actions, model.properties];
  const types = symmetricTypesIn(parts)
    .filter(({ ordered, members }) => !ordered && members.length > 1)
    .map((type): Sort => ({ name: type.name, members: type.members, type }));
  return [...kinds, ...types];
}

interface Part {
  readonly name: string;
  readonly content: CodeHolder;
  /** The model whose steps this part belongs to, if any. */
  readonly steps?: Model;
}

/**
 * The parts of the model to search. For a refinement these include the abstract model's initial states and steps, which
 * must be symmetric too.
 */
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

/** A refinement mapping applies the same definition to every member, so only that definition needs to be searched. */
function mappingOf(formula: Expr): CodeHolder {
  if (formula.kind !== "tuple") return formula;
  return formula.items.map((item) =>
    item.kind === "apply" && item.self?.kind === "member" && item.arguments.length === 0 ? item.define.body : item,
  );
}

const stepParts = (model: Model): readonly Part[] => [
  ...model.variables.map(({ name, initial }) => ({ name: `the initial value of ${name}`, content: initial.value })),
  ...model.initially.map((content) => ({ name: "`initially`", content })),
  ...model.actions.map((action) => ({
    name: action.process ? `${action.process.name}.${action.name}` : action.name,
    content: action,
    steps: model,
  })),
  ...model.constraints.map((content) => ({ name: "the constraint", content })),
];

/** The loops and rounds that run in name order although their members are unordered. */
export function namedOrders(model: Model): readonly NamedOrder[] {
  return [...new Set(model.actions.flatMap(nodesOf))]
    .filter(hasOrder)
    .flatMap((node) => namedOrderOf(node, model) ?? []);
}

/** The code in `content`, after the action itself if it is one, since a round has an order too. */
const nodesOf = (content: CodeHolder): readonly (Action | Code)[] =>
  content && isAction(content) ? [content, ...allCodeIn(content)] : allCodeIn(content);

const isLoop = (node: object): node is Loop => "binders" in node && "unordered" in node;
const isAction = (node: object): node is Action => "rounds" in node && "parameters" in node;

const hasOrder = (node: Action | Code): node is Action | Loop => isLoop(node) || isAction(node);

/** Whether a loop or round iterates over members of `sort` in name order. */
function iteratesOver(node: Action | Loop, sort: Sort): boolean {
  if (!isAction(node)) return bindsUnordered(node, sort);
  return (node.rounds ?? []).some(({ process }) => process === sort.process);
}

/** The first construct that distinguishes the members of the sort, if there is one. */
export function asymmetryOf(sort: Sort, model: Model, properties: readonly Property[]): Asymmetry | undefined {
  const { name, members } = sort;
  for (const part of partsOf(model, properties)) {
    for (const node of nodesOf(part.content)) {
      const { span } = node;
      if (node.kind === "member" && isSortOf(sort, node.type) && members.includes(node.name))
        return { type: name, reason: `${part.name} refers to ${node.name} by name`, span };
      if (node.kind === "sequenceOf" && bindsUnordered(node, sort))
        return { type: name, reason: `${part.name} builds a sequence from a set of members`, span };
      if (!part.steps || !hasOrder(node)) continue;
      const namedOrder = namedOrderOf(node, part.steps);
      if (namedOrder && iteratesOver(node, sort))
        return { type: name, reason: `${namedOrder.what} in ${part.name} runs in name order`, span };
    }
  }
  return undefined;
}

/** Whether a sequence comprehension or loop iterates over an unordered collection that involves `sort`. */
function bindsUnordered({ binders }: { readonly binders: readonly Binder[] }, sort: Sort): boolean {
  return binders.some(
    ({ domain, local }) =>
      domain.type.kind !== "seq" && new Set<unknown>(reachableFrom(local.type)).has(sort.process ?? sort.type),
  );
}
