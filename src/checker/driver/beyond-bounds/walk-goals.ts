/** The goals of the walks beyond the bounds, which are the properties and assertions, and the model that has only some. */
import { cached } from "../../../base/support/index.ts";
import { allCodeIn, type Model, type Property, type Stmt } from "../../../language/ir/index.ts";
import { type Finding, failingProperties } from "../../counterexample/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import { isClaim } from "../selection/raised-job.ts";

const assertionGoal = (why: string): string => `the assertion "${why}"`;

/** The names of what a finite trace can violate. */
export const goalsOf = ({ properties, actions }: Model): readonly string[] => [
  ...properties.flatMap((one) => (isClaim(one) ? [] : one.name)),
  ...new Set(allCodeIn(actions).flatMap((code) => (code.kind === "assert" ? assertionGoal(code.why) : []))),
];

/** The goal that is violated, or that cannot be evaluated. Undefined for a model error in a step. */
export function goalOf(finding: Finding, machine: Machine): string | undefined {
  if (finding.kind !== "error") return "property" in finding ? finding.property.name : undefined;
  if (finding.failure.kind === "assertion") return assertionGoal(finding.failure.message);
  const [first] = finding.trace && !finding.label ? failingProperties(finding.trace, machine) : [];
  return first?.property.name;
}

/**
 * An assertion that is not among `goals` blocks the steps in which it would fail. Abstract models lose their bounds,
 * since those limit only the search, just like the bounds that the walks go beyond.
 */
export function withGoals(model: Model, goals: readonly string[] = goalsOf(model)): Model {
  const copies = new Map<object, object>();
  const blocking = <Part>(part: Part): Part => {
    // Expressions have a `type`, and spans a `source`. Neither contains statements.
    if (typeof part !== "object" || part === null || "type" in part || "source" in part) return part;
    const code = part as unknown as Stmt;
    if (code.kind === "assert" && !goals.includes(assertionGoal(code.why)))
      return { kind: "require", condition: code.condition, span: code.span } as Part;
    return cached(copies, part, () => {
      const entries = Object.entries(part).map(([key, inner]) => [key, blocking(inner)] as const);
      if (entries.every(([key, inner]) => inner === Reflect.get(part, key))) return part;
      return Array.isArray(part) ? entries.map(([, inner]) => inner) : Object.fromEntries(entries);
    }) as Part;
  };
  const hasAll = goalsOf({ ...model, properties: [] }).every((one) => goals.includes(one));
  return {
    ...model,
    actions: hasAll ? model.actions : model.actions.map((one) => ({ ...one, body: blocking(one.body) })),
    properties: model.properties.filter(({ name }) => goals.includes(name)).map(withoutAbstractBounds),
    behaviours: { ...model.behaviours, properties: [] },
  };
}

function withoutAbstractBounds(property: Property): Property {
  const model = property.abstraction?.model;
  if (!model?.actions.some(({ bound }) => bound)) return property;
  const actions = model.actions.map(({ bound: _, ...action }) => action);
  return { ...property, abstraction: { model: { ...model, actions } } };
}
