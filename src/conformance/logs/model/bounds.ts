/**
 * Finds the model parameters that only bound exploration. Such a parameter occurs in types, bounds, capacities, budgets
 * and properties, but never in process behaviour, so a larger value only adds states. A log is usually longer than the
 * runs that are model checked, so these parameters grow to fit it. All other parameters belong to the system and appear
 * in the log's header.
 */
import { type Declaration, type Name, namesIn, nodesIn, type Unit } from "../../../language/syntax/index.ts";

type CodeDeclaration = Extract<Declaration, { readonly kind: "handler" | "action" | "task" | "procedure" | "define" }>;

export function boundingParameters(unit: Unit): ReadonlySet<string> {
  const parameters = unit.declarations.flatMap((node) => (node.kind === "param" ? [node] : []));
  const bounding = new Set(parameters.map(({ name }) => name.text));
  const lengths = lengthsOfTimers(unit.declarations);
  for (const name of bounding)
    if (
      lengths.some((type) => namesIn(type).includes(name)) ||
      unit.declarations.some((node) => affectsBehaviour(node, name))
    )
      bounding.delete(name);
  // A parameter from which a system parameter is computed is a system parameter too.
  for (let before = -1; before !== bounding.size; ) {
    before = bounding.size;
    for (const { name, value } of parameters)
      if (!bounding.has(name.text)) for (const other of bounding) if (mentions(value, other)) bounding.delete(other);
  }
  return bounding;
}

/** Whether the behaviour defined by this declaration depends on the parameter. */
function affectsBehaviour(node: Declaration, name: string): boolean {
  switch (node.kind) {
    case "process":
      return mentions(node.range, name) || node.body.some((part) => affectsBehaviour(part, name));
    case "field":
      return node.storage !== "ghost" && mentions(node.initial, name);
    case "initially":
      return mentions(node.condition, name);
    case "handler":
    case "action":
    case "task":
    case "procedure":
    case "define":
      return affectsCode(node, name);
    default:
      return false;
  }
}

function affectsCode(node: CodeDeclaration, name: string): boolean {
  switch (node.kind) {
    case "handler":
      return mentions([node.event, node.guard, node.body], name);
    case "action":
      return mentions([node.binders, node.guard, node.body], name);
    case "task":
      return mentions(node.steps, name);
    case "procedure":
      return mentions(node.body, name);
    case "define":
      return mentions(node.value, name);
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

/** Whether an expression mentions the name. Occurrences in types do not count. */
function mentions(part: unknown, name: string): boolean {
  if (Array.isArray(part)) return part.some((item) => mentions(item, name));
  if (typeof part !== "object" || part === null || "text" in part) return false;
  if ("kind" in part && typeof part.kind === "string") {
    if (part.kind === "name" && "name" in part) return part.name === name;
    if (part.kind.endsWith("Type")) return false;
  }
  return Object.values(part).some((inner) => mentions(inner, name));
}
