/**
 * Type-checks the declaration being typed by grafting it onto a previously analyzed tree. This lets `∀ p ∈ Node: p.`
 * offer fields immediately, although that text was never analyzed.
 */
import {
  componentsIn,
  configurations,
  defaultConfiguration,
  joinQualifiedNames,
  lower,
  type Program,
} from "../../../language/ir/index.ts";
import type {
  Declaration,
  Edit,
  ProcessDeclaration,
  TaskStep,
  Unit,
  VariantEdit,
} from "../../../language/syntax/index.ts";
import { familyConditions } from "./analysis.ts";
import { TypeFacts } from "./facts.ts";
import { UnitResolver } from "./resolve-unit.ts";
import { skeletonOf } from "./skeleton.ts";

/** Resolves the names in a fragment. */
export function graft(program: Program, written: Unit) {
  const { source } = written.span;
  const known = program.units.find(({ name }) => name.text === written.name.text) ?? program.units.at(-1)!;
  const fragment = joinQualifiedNames(componentsIn(known.declarations), written);
  const checks = fragment.declarations.filter((node) => node.kind === "check");
  const typed = [...fragment.declarations, ...(fragment.variant?.edits ?? [])];
  const whole = { ...known, declarations: merged(known.declarations, [...typed, ...checks.flatMap(familyConditions)]) };
  // A rank gets the types of its names from a property, which may depend on any declaration.
  const hasRanks = fragment.declarations.some(
    (node) => node.kind === "proof" && node.clauses.some(({ ranks }) => ranks),
  );
  const small = skeletonOf(whole, ({ span }) => hasRanks || span.source === source);
  const facts = new TypeFacts();
  const { settings } = checks[0] ?? defaultConfiguration(configurations(known));
  lower({ ...program, variants: new Map() }, small, settings, { listener: facts });
  const { occurrences } = new UnitResolver(program, whole, facts).unit(fragment, small.declarations);
  return { facts, occurrences: occurrences.filter(({ span }) => span.source === source) };
}

type Part = Declaration | TaskStep;
type Typed = Part | VariantEdit | Edit<TaskStep>;

const labelOf = (part: Typed) =>
  "name" in part && `${"kind" in part ? part.kind.replace("open ", "") : ""} ${part.name.text}`;

/**
 * Replaces each old declaration with its newly typed version. For a process, task or object, the fragment has only some
 * members; the others are kept.
 */
function merged<Known extends Part>(known: readonly Known[], typed: readonly Typed[]): readonly Known[] {
  let all: readonly Part[] = known;
  for (const edit of typed) {
    const part = "kind" in edit && edit.kind === "replace" ? edit.by : edit;
    const older = all.find((one) => labelOf(one) && labelOf(one) === labelOf(part));
    const newer = withRest(part, older);
    if (newer) all = older ? all.map((one) => (one === older ? newer : one)) : [...all, newer];
  }
  return all as readonly Known[];
}

function withRest(part: Typed, older: Part | undefined): Part | undefined {
  if (!("kind" in part)) return part;
  const edits = "edits" in part ? part.edits : [];
  const { body = [], steps = [], fields = [] } = (older ?? {}) as Partial<Record<"body" | "steps" | "fields", never[]>>;
  switch (part.kind) {
    case "process":
      return { ...part, body: merged(body, part.body) };
    case "open process":
      return older && { ...(older as ProcessDeclaration), body: merged(body, [...part.body, ...edits]) };
    case "task":
    case "open task":
      return { ...part, kind: "task", shared: true, steps: merged(steps, [...part.steps, ...edits]) };
    case "object":
      return { ...part, fields: merged(fields, part.fields) };
    case "remove":
    case "replace":
      return undefined;
    default:
      return part;
  }
}
