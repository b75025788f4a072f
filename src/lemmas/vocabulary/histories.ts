/**
 * Derives names for a process's past from its fields that only grow. With them, a short clause can say what was true
 * when a message left its sender, as the provenance invariants of Basilisk (OSDI 2025) do. There are two rules:
 *
 * - An option that is set at most once while the growing field stays the same gets a ghost, which keeps its last value
 *   for each value of that field. `votedFor` and `term` give `votedForAt[t]`.
 * - A number that is computed from the growing field alone, and is sent, gets a test for its earlier values. `number`
 *   and `round` give `hadNumber(n)`.
 */
import { type Action, allCodeIn, type Model, type ProcessKind, type Variable } from "../../language/ir/index.ts";
import {
  condition,
  hole,
  joined,
  type Names,
  type Pattern,
  type Relation,
  type Sort,
  type Sorts,
} from "../clauses/index.ts";
import { edited, sentDefinesOf } from "./code.ts";
import { ownerOf, relationsOfValue } from "./variables.ts";

export interface History {
  /** A `process` block. */
  readonly text: string;
  readonly relations: readonly Relation[];
  /** The history is of use only if no step makes one of these false. */
  readonly conditions: readonly Relation[];
}

/** An integer field, which may turn out to only grow. */
interface Counter {
  readonly field: Variable;
  readonly process: ProcessKind;
  readonly owner: Pattern;
  readonly sort: Sort;
  readonly hasReached: Relation;
}

export function historiesOf(model: Model, sorts: Sorts, names: Names): readonly History[] {
  return model.variables.flatMap((field) => {
    const { process, type, name, role } = field;
    const [owner, sort] = [ownerOf(process, sorts), type.kind === "int" && sorts.of(type)];
    if (!process || !owner || !sort || role !== "field") return [];
    const hasReached = condition(joined([owner, hole(sort)], ([self, value]) => `${self}.${name} ≥ ${value}`));
    const counter = { field, process, owner, sort, hasReached };
    return [...ghostsOf(counter, model, sorts, names), ...pastValuesOf(counter, model, sorts, names)];
  });
}

const writes = (action: Action, field: Variable): boolean =>
  allCodeIn(action).some((code) => code.kind === "assign" && code.place.root.variable === field);

/** Whether an `after` can be attached to the action. */
const isTarget = ({ kind }: Action): boolean => kind === "action" || kind === "handler" || kind === "step";

function ghostsOf(counter: Counter, { variables, actions }: Model, sorts: Sorts, names: Names): readonly History[] {
  const { field, process, owner, sort, hasReached } = counter;
  return variables.flatMap((option) => {
    const { name, type, role } = option;
    const item = option.process === process && role === "field" && type.kind === "option" && sorts.of(type.item);
    const writers = actions.filter((action) => writes(action, option));
    if (!item || !writers.every(isTarget) || !writers.some((action) => writes(action, field))) return [];
    const isFinal = joined([owner, hole(sort), hole(item)], ([self, epoch, value]) => {
      const now = `${self}.${field.name}`;
      return `(${now} > ${epoch} ∨ (${now} = ${epoch} ∧ ${self}.${name} = Some(${value})))`;
    });
    const [ghost, key] = [names.declare(`${name}At`), names.variables()(sort)];
    const targets = actions.filter((action) => isTarget(action) && (writes(action, field) || writers.includes(action)));
    const text = blockOf(process, [
      `/// The last value of ${name} for each value of ${field.name}.`,
      `ghost ${ghost}: Map<${sort.name}, Option<${item.name}>> = { ${key}: None for ${key} in ${sort.name} }`,
      ...new Set(targets.map((target) => `after ${target.name} { ${ghost}[${field.name}] := ${name} }`)),
    ]);
    const entry = joined([owner, hole(sort)], ([self, epoch]) => `${self}.${ghost}[${epoch}]`);
    const relations = relationsOfValue(entry, type, sorts).map(derived);
    return [{ text, relations, conditions: [hasReached, condition(isFinal)] }];
  });
}

function pastValuesOf(counter: Counter, model: Model, sorts: Sorts, names: Names): readonly History[] {
  const { field, process, owner, sort, hasReached } = counter;
  return [...sentDefinesOf(model)].flatMap(([define, type]) => {
    const { name, body } = define;
    const parts = allCodeIn(body);
    const reads = parts.filter((code) => code.kind === "read");
    const result =
      define.process === process && define.parameters.length === 0 && type.kind === "int" && sorts.of(type);
    const readsOnlyCounter = reads.length > 0 && reads.every(({ variable }) => variable === field);
    if (!result || !readsOnlyCounter || parts.some(({ kind }) => kind === "apply")) return [];
    const had = names.declare(`had${name[0]!.toUpperCase()}${name.slice(1)}`);
    const nameFor = names.variables();
    const [value, earlier] = [nameFor(result), nameFor({ name: field.name })];
    const past = edited(body, new Map(reads.map((read) => [read, earlier])));
    const text = blockOf(process, [
      `/// Whether ${name} has had this value.`,
      `define ${had}(${value}: ${result.name}) =`,
      `∃ ${earlier} ∈ ${sort.name}: ${earlier} ≤ ${field.name} ∧ ${value} = (${past})`,
    ]);
    const relation = condition(joined([owner, hole(result)], ([self, number]) => `${self}.${had}(${number})`));
    return [{ text, relations: [derived(relation)], conditions: [hasReached] }];
  });
}

const derived = (relation: Relation): Relation => ({ ...relation, isDerived: true });

const blockOf = ({ name }: ProcessKind, lines: readonly string[]): string =>
  `process ${name} {\n${lines.join("\n")}\n}`;
