/**
 * Derives names for a process's past from its fields that only grow, as Basilisk does (Zhang and others, OSDI 2025). With
 * them, a short clause can say what was true when a message left its sender. There are two rules:
 *
 * - An option that is set at most once while the growing field stays the same gets a ghost, which keeps its last value
 *   for each value of that field. `votedFor` and `term` give `votedForAt[t]`.
 * - A number that is computed from the growing field alone, and sent, gets a test for its earlier values. `number` and
 *   `round` give `hadNumber(n)`.
 */
import { spanText } from "../../base/source/index.ts";
import { type Action, allCodeIn, type Expr, type Model, type ProcessKind, type Variable } from "../../language/ir/index.ts";
import { Formulas, hole, joined, ofValue, ownerOf, type Pattern, type Relation, type Sort, type Sorts, test } from "../clauses/index.ts";
import { changesOf, type Samples } from "../samples/index.ts";

export interface History {
  /** A `process` block. */
  readonly text: string;
  readonly relations: readonly Relation[];
}

/** A history is of use if its conditions never become false. */
interface Proposal extends History {
  readonly conditions: readonly Relation[];
}

interface Counter {
  readonly field: Variable;
  readonly process: ProcessKind;
  readonly owner: Pattern;
  readonly sort: Sort;
  readonly grows: Relation;
}

export async function historiesOf(
  model: Model,
  sorts: Sorts,
  taken: Set<string>,
  sample: (relations: readonly Relation[]) => Promise<Samples>,
): Promise<readonly History[]> {
  const fresh = (wanted: string): string => {
    let name = wanted;
    for (let count = 2; taken.has(name); count++) name = `${wanted}${count}`;
    taken.add(name);
    return name;
  };
  const proposals = model.variables.flatMap((field) => {
    const { process, type, name, role } = field;
    const [owner, sort] = [process && ownerOf(process, sorts), type.kind === "int" && sorts.of(type)];
    if (!process || !owner || !sort || role !== "field") return [];
    const grows = test(joined([owner, hole(sort)], ([self, value]) => `${self}.${name} ≥ ${value}`));
    const counter = { field, process, owner, sort, grows };
    return [...ghostsOf(counter, model, sorts, fresh), ...pastValuesOf(counter, model, sorts, fresh)];
  });
  if (proposals.length === 0) return [];
  const samples = await sample([...new Set(proposals.flatMap(({ conditions }) => conditions))]);
  const formulas = new Formulas();
  const isLasting = (relation: Relation) => {
    const operands = relation.sorts.map((sort, at) => formulas.variable(sort, at));
    const { rises, falls } = changesOf(formulas.atom({ kind: "holds", relation, operands }), samples);
    return rises && !falls;
  };
  return proposals
    .filter(({ conditions }) => conditions.every(isLasting))
    .map(({ text, relations }) => ({ text, relations: relations.map((one) => ({ ...one, isDerived: true })) }));
}

const writes = (action: Action, field: Variable): boolean =>
  allCodeIn(action).some((code) => code.kind === "assign" && code.place.root.variable === field);

function ghostsOf(counter: Counter, model: Model, sorts: Sorts, fresh: (name: string) => string): readonly Proposal[] {
  const { field, process, owner, sort } = counter;
  return model.variables.flatMap((option) => {
    const item = option.process === process && option.role === "field" && option.type.kind === "option" && sorts.of(option.type.item);
    const writers = model.actions.filter((action) => writes(action, option));
    const isUser = ({ kind }: Action) => kind === "action" || kind === "handler" || kind === "step";
    if (!item || !writers.every(isUser) || !writers.some((action) => writes(action, field))) return [];
    const isKept = joined([owner, hole(sort), hole(item)], ([self, epoch, value]) => {
      const now = `${self}.${field.name}`;
      return `(${now} > ${epoch} ∨ (${now} = ${epoch} ∧ ${self}.${option.name} = Some(${value})))`;
    });
    const [ghost, key] = [fresh(`${option.name}At`), "key"];
    const targets = new Set(model.actions.filter((one) => writes(one, field) || writers.includes(one)).filter(isUser).map(({ name }) => name));
    const lines = [
      `/// The last value of ${option.name} for each value of ${field.name}.`,
      `ghost ${ghost}: Map<${sort.name}, Option<${item.name}>> = { ${key}: None for ${key} in ${sort.name} }`,
      ...[...targets].map((target) => `after ${target} { ${ghost}[${field.name}] := ${option.name} }`),
    ];
    const place = joined([owner, hole(sort)], ([self, epoch]) => `${self}.${ghost}[${epoch}]`);
    return [{ text: blockOf(process, lines), relations: ofValue(place, option.type, sorts), conditions: [counter.grows, test(isKept)] }];
  });
}

function pastValuesOf(counter: Counter, model: Model, sorts: Sorts, fresh: (name: string) => string): readonly Proposal[] {
  const { field, process, owner, sort } = counter;
  const sent = new Map(
    allCodeIn(model.actions).flatMap((code) =>
      code.kind !== "send" ? [] : code.fields.flatMap((given, at) => {
        const value = given.kind === "checked" ? given.operand : given;
        return value.kind === "apply" && value.define.process === process && value.arguments.length === 0 ? [[value.define, code.message.fields[at]!.type] as const] : [];
      }),
    ),
  );
  return [...sent].flatMap(([{ name, body }, type]) => {
    const parts = allCodeIn(body);
    const reads = parts.filter((code) => code.kind === "read");
    const result = type.kind === "int" && sorts.of(type);
    if (!result || reads.length === 0 || reads.some(({ variable }) => variable !== field) || parts.some(({ kind }) => kind === "apply")) return [];
    const [had, value, earlier] = [fresh(`had${name[0]!.toUpperCase()}${name.slice(1)}`), fresh("candidate"), fresh("earlier")];
    const lines = [
      `/// Whether ${name} has had this value.`,
      `define ${had}(${value}: ${result.name}) = ∃ ${earlier} ∈ ${sort.name}: ${earlier} ≤ ${field.name} ∧ ${value} = (${replaced(body, reads, earlier)})`,
    ];
    const relation = test(joined([owner, hole(result)], ([self, number]) => `${self}.${had}(${number})`));
    return [{ text: blockOf(process, lines), relations: [relation], conditions: [counter.grows] }];
  });
}

/** The text of `whole`, with `name` in place of each of these parts. */
function replaced(whole: Expr, parts: readonly Expr[], name: string): string {
  const { start } = whole.span;
  return parts
    .toSorted((a, b) => b.span.start - a.span.start)
    .reduce((text, { span }) => text.slice(0, span.start - start) + name + text.slice(span.end - start), spanText(whole.span));
}

const blockOf = ({ name }: ProcessKind, lines: readonly string[]): string => `process ${name} {\n${lines.join("\n")}\n}`;
