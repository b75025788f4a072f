/** Takes terms from a model's code: members such as `q1` and `Supplier[leg]`, and numbers such as `current + 1`. */
import { qualifiedText } from "../../base/source/index.ts";
import { distinct } from "../../base/support/index.ts";
import { allCodeIn, type Code, canFail, type Expr, type Model, showSize, type Type } from "../../language/ir/index.ts";
import { about, fixed, formulaOf, type Pattern, type Relation, type Sorts } from "../clauses/index.ts";
import { patternOf, readsState } from "./code.ts";
import { functionOf, ownerOf } from "./variables.ts";

export function relationsOfTerms(model: Model, sorts: Sorts): readonly Relation[] {
  const code = allCodeIn([model.actions, model.properties.map(({ formula }) => formula)]);
  const members = code.flatMap((one) => namedMember(one, sorts) ?? indexedMember(one, model, sorts) ?? []);
  return distinct([...members, ...calculationsIn(code, sorts)], formulaOf);
}

function namedMember(code: Code, sorts: Sorts): Relation | undefined {
  // Generated code names members too, even interchangeable ones.
  if (code.kind !== "member" || qualifiedText(code.span, [code.name]) !== code.name) return undefined;
  const sort = sorts.of(code.type);
  return sort && functionOf(fixed(code.name), sort);
}

/** The member at a constant index, or at one that depends on the state. It has no value if there is no such member. */
function indexedMember(code: Code, { sizes }: Model, sorts: Sorts): Relation | undefined {
  if (code.kind !== "builtin" || code.name !== "memberAt") return undefined;
  const [{ type }, operand] = [code, code.arguments[0]!];
  const constant = operand.kind === "literal" && showSize(sizes!.ofLiteral(operand) ?? operand.value);
  const index = constant ? fixed(constant) : termOf(operand, sorts);
  const [ends, given] = [type.kind === "process" ? type.kinds[0]! : type, operand.type].map((one) => {
    const bounds = sizes!.boundsOf(one);
    return bounds && [showSize(bounds.low), showSize(bounds.high)];
  });
  const sort = index && sorts.of(type);
  if (!index || !sort || !ends) return undefined;
  const exists = constant ? ends.includes(constant) : `${given}` === `${ends}`;
  const member = about(index, (text) => `${sort.name}[${text}]`);
  return { ...functionOf(member, sort), guards: exists ? [] : [within(index, ends.join(".."))] };
}

/**
 * The calculations that must fit a declared range, because the code sends, stores or passes them. They have no value
 * outside that range. Each term multiplies the clauses to try, so intermediate results are left out, and so is a
 * calculation that would give a term for each process.
 */
function calculationsIn(code: readonly Code[], sorts: Sorts): readonly Relation[] {
  const updates = new Set(code.flatMap(updatesIn));
  const lets = new Map(code.flatMap((one) => (one.kind === "let" ? [[one.local, one.value] as const] : [])));
  const storedAs = (type: Type, value: Expr): readonly Relation[] => {
    if (value.kind === "local" && lets.has(value.local)) return storedAs(type, lets.get(value.local)!);
    if (value.kind === "record" && type.kind === "record")
      return value.fields.flatMap((one) =>
        storedAs(type.fields.find(({ name }) => name === one.name)!.type, one.value),
      );
    if ("item" in type) return newItemsOf(value).flatMap((item) => storedAs(type.item, item));
    const term = value.kind === "arithmetic" && !updates.has(value) && termOf(value, sorts);
    const sort = term && term.sorts.length === 0 && sorts.of(type);
    return term && sort ? [{ ...functionOf(term, sort), guards: [within(term, sort.name)] }] : [];
  };
  return code.flatMap((one) => (one.kind === "checked" ? storedAs(one.type, one.operand) : []));
}

/** The calculations of a field's next value from its last, as in `next := next + 1`. They relate it to no other. */
function updatesIn(code: Code): readonly Code[] {
  if (code.kind !== "assign") return [];
  const isTarget = (one: Code) => one.kind === "read" && one.variable === code.place.root.variable;
  return allCodeIn(code.value).filter((one) => one.kind === "arithmetic" && allCodeIn(one).some(isTarget));
}

/** What an expression puts into an option or a collection. */
function newItemsOf(value: Expr): readonly Expr[] {
  if (value.kind === "construct") return value.arguments;
  if (value.kind === "builtin" && (value.name === "insert" || value.name === "append")) return value.arguments.slice(1);
  return "items" in value ? value.items : [];
}

const within = (term: Pattern, range: string): Pattern => about(term, (text) => `${text} ∈ ${range}`);

/** Undefined unless the expression always has a value, which depends on the state and on at most one process. */
function termOf(expr: Expr, sorts: Sorts): Pattern | undefined {
  const parts = allCodeIn(expr);
  if (canFail(expr) || !parts.some(readsState) || parts.some(({ kind }) => kind === "old")) return undefined;
  const [process] = parts.flatMap((one) => (one.kind === "self" && one.type.kind === "process" ? one.type.kinds : []));
  const owner = ownerOf(process, sorts);
  const term = owner && patternOf(expr, owner, sorts);
  return term && term.sorts.length <= 1 && term.sorts.every(({ kind }) => kind === "process") ? term : undefined;
}
