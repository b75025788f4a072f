/**
 * Guesses which parameters may grow, if `grow` does not say. Such a parameter occurs in types, bounds, capacities,
 * budgets and properties, but never in process behaviour. All other parameters belong to the system and appear in a
 * log's header. The guess gains no further cases: the answer to an ambiguous model is `grow`.
 */
import { importedParameters, usedImports } from "../../../language/ir/index.ts";
import {
  type Binder,
  type Declaration,
  type Name,
  namesIn,
  nodesIn,
  type Unit,
} from "../../../language/syntax/index.ts";

export interface FittedParameters {
  /** The parameters that are raised to fit observed values. */
  readonly raised: ReadonlySet<string>;
  /** Those, and the parameters that may be either a bound or a rule. A value beyond one of the latter is inconclusive. */
  readonly limiting: ReadonlySet<string>;
}

/**
 * Extends `boundingParameters` by those that end the range of a choice. `MaxId` in `pick id in 1..MaxId where id notin
 * used` is raised if it also sizes a type. `Limit` in `withdraw(cents in 1..Limit)` may be a rule if it does not, and
 * `Sides` in `pick face in 1..Sides`, which has no condition, even if it does.
 */
export function fittedParameters(unit: Unit): FittedParameters {
  const nodes = unit.declarations.flatMap(nodesIn);
  const endsOf = (choices: typeof nodes) =>
    choices
      .flatMap(({ binders = [], initial }) => [
        ...(binders as readonly Binder[]).map(({ domain }) => domain),
        (initial as { readonly value?: Binder["domain"] } | undefined)?.value,
      ])
      .flatMap((one) =>
        one?.kind === "binary" && one.operator === ".." && one.right.kind === "name" ? one.right : [],
      );
  const isChoice = ({ kind, where, initial }: (typeof nodes)[number]): boolean =>
    kind === "action" ||
    (kind === "pick" && where !== undefined) ||
    (kind === "field" && Object(initial).mode === "in");
  const sizes = nodes.filter(({ kind }) => kind === "rangeType").flatMap(namesIn);
  const isSize = ({ name }: { readonly name: string }): boolean => sizes.includes(name);
  const [ends, pickEnds] = [endsOf(nodes.filter(isChoice)), endsOf(nodes.filter(({ kind }) => kind === "pick"))];
  return {
    raised: boundingParameters(unit, new Set(ends.filter(isSize))),
    limiting: boundingParameters(unit, new Set([...ends, ...pickEnds.filter(isSize)])),
  };
}

/** `ignored` has syntax nodes that do not count as behaviour. */
export function boundingParameters(unit: Unit, ignored: ReadonlySet<unknown> = new Set()): ReadonlySet<string> {
  const own = unit.declarations.filter((node) => node.kind === "param").map((node) => ({ name: node.name.text, node }));
  const imported = importedParameters(unit);
  const parameters = [...own, ...imported];
  // A parameter that only its qualified name can set always belongs to the system.
  const bounding = new Set(parameters.flatMap(({ name, node }) => (name === node.name.text ? name : [])));
  const uses = (part: unknown, name: string) =>
    mentions(part, name, ignored) ||
    imported.some((one) => one.name === name && mentions(part, one.qualifiedName, ignored));
  const lengths = lengthsOfTimers(unit.declarations);
  for (const name of bounding)
    if (
      lengths.some((type) => namesIn(type).includes(name)) ||
      unit.declarations.some((node) => uses(behaviourOf(node), name))
    )
      bounding.delete(name);
  for (const { name } of imported)
    if ([...usedImports(unit).keys()].some((node) => uses(behaviourOf(node), name))) bounding.delete(name);
  // A parameter from which a system parameter is computed is a system parameter too.
  for (let before = -1; before !== bounding.size; ) {
    before = bounding.size;
    for (const { name, node } of parameters)
      if (!bounding.has(name)) for (const other of bounding) if (uses(node.value, other)) bounding.delete(other);
  }
  return bounding;
}

/** Whether the model declares a parameter, and only its properties read it. No run can outgrow such a parameter. */
export const isOnlyInProperties = ({ declarations }: Unit, name: string): boolean =>
  declarations.some((node) => node.kind === "param" && node.name.text === name) &&
  declarations.every((node) => node.kind === "property" || !namesIn(node).includes(name));

/** The parts of a declaration that define behaviour. */
function behaviourOf(node: Declaration): unknown {
  switch (node.kind) {
    case "process":
      return [node.range, node.body.map(behaviourOf)];
    case "field":
      return node.storage !== "ghost" && node.initial;
    case "initially":
      return node.condition;
    case "handler":
      return [node.event, node.guard, node.body];
    case "action":
      return [node.binders, node.guard, node.body];
    case "task":
      return node.steps.map(({ guard, body }) => [guard, body]);
    case "procedure":
      return node.body;
    case "define":
      return node.value;
    default:
      return undefined;
  }
}

/** Returns the types of timers that are started without a duration, and so run for the type's largest value. */
function lengthsOfTimers(declarations: readonly Declaration[]): readonly unknown[] {
  const nodes = declarations.flatMap(nodesIn);
  const started = new Set(
    nodes.flatMap((node) => (node.kind === "start" && node.at === undefined ? [(node.timer as Name).text] : [])),
  );
  return nodes.flatMap((node) =>
    node.kind === "field" && node.timer === true && started.has((node.name as Name).text) ? [node.type] : [],
  );
}

/** Whether an expression mentions the name, which may be qualified. Occurrences in types do not count. */
function mentions(part: unknown, name: string, ignored: ReadonlySet<unknown>): boolean {
  if (Array.isArray(part)) return part.some((item) => mentions(item, name, ignored));
  if (typeof part !== "object" || part === null || "text" in part || ignored.has(part)) return false;
  if ("kind" in part && typeof part.kind === "string") {
    if (part.kind === "name" && "name" in part) return part.name === name;
    if (part.kind === "field" && "field" in part && `${namesIn(part)[0]}.${(part.field as Name).text}` === name)
      return true;
    if (part.kind.endsWith("Type")) return false;
  }
  return Object.values(part).some((inner) => mentions(inner, name, ignored));
}
