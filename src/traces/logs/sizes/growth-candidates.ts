/** Finds the parameters that may only keep a model small. They are offered for `grow`, and never make a run pass. */
import { cached } from "../../../base/support/index.ts";
import { allCodeIn, importedParameters, usedImports } from "../../../language/ir/index.ts";
import { type Declaration, type Name, namesIn, nodesIn, type Unit } from "../../../language/syntax/index.ts";
import type { ModelSource } from "../witness/instance.ts";
import { allChoiceDomainsOf, namesOf, variesWith } from "./dimensions.ts";
import { growProblem } from "./grow.ts";
import { isSizedBy, sizedTypesIn } from "./sized-types.ts";

const knownCandidates = new WeakMap<ModelSource, readonly string[]>();

/**
 * The parameters that a run may outgrow: `grow` can list them, and they size a variable or a range of choices, or no behaviour
 * reads them. That leaves out the size of a batch, which the sender reads and only a message stores.
 */
export const growthCandidates = (source: ModelSource): readonly string[] =>
  cached(knownCandidates, source, () => {
    const { unit, written } = source;
    const bounding = boundingParameters(unit);
    const types = written.variables.flatMap(({ type }) => sizedTypesIn(type));
    const choices = allCodeIn(allChoiceDomainsOf(written).filter(({ kind }) => kind === "range" || kind === "domain"));
    const isSize = (name: string): boolean =>
      types.some((type) => isSizedBy(type, namesOf(source, name)) || isSizedBy(type, namesOf(source, name), "low")) ||
      choices.some((code) => variesWith(source, code, { name }));
    return written.parameters
      .filter(({ boundTo }) => !boundTo?.length)
      .map(({ name }) => name)
      .filter((name) => growProblem([name], written, source) === undefined)
      .filter((name) => isSize(name) || (bounding.has(name) && !isOnlyInProperties(unit, name)));
  });

/** The parameters that occur in types, bounds, capacities, budgets and properties, but never in process behaviour. */
export function boundingParameters(unit: Unit): ReadonlySet<string> {
  const own = unit.declarations.filter((node) => node.kind === "param").map((node) => ({ name: node.name.text, node }));
  const imported = importedParameters(unit);
  const parameters = [...own, ...imported];
  // A parameter that only its qualified name can set always belongs to the system.
  const bounding = new Set(parameters.flatMap(({ name, node }) => (name === node.name.text ? name : [])));
  const uses = (part: unknown, name: string) =>
    mentions(part, name) || imported.some((one) => one.name === name && mentions(part, one.qualifiedName));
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
const isOnlyInProperties = ({ declarations }: Unit, name: string): boolean =>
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
function mentions(part: unknown, name: string): boolean {
  if (Array.isArray(part)) return part.some((item) => mentions(item, name));
  if (typeof part !== "object" || part === null || "text" in part) return false;
  if ("kind" in part && typeof part.kind === "string") {
    if (part.kind === "name" && "name" in part) return part.name === name;
    if (part.kind === "field" && "field" in part && `${namesIn(part)[0]}.${(part.field as Name).text}` === name)
      return true;
    if (part.kind.endsWith("Type")) return false;
  }
  return Object.values(part).some((inner) => mentions(inner, name));
}
