/** Takes relations from a model's code: its definitions, the indices of members, and comparisons that calculate. */
import { qualifiedText, spanText } from "../../base/source/index.ts";
import {
  allCodeIn,
  type Code,
  canFail,
  type Define,
  type Expr,
  type Model,
  partsOf,
  type Type,
} from "../../language/ir/index.ts";
import {
  formulaOf,
  hole,
  joined,
  type Pattern,
  type Relation,
  relationOf,
  type Sort,
  type Sorts,
} from "../clauses/index.ts";
import { functionOf, ownerOf, qualified, relationsOfValue } from "./variables.ts";

/** The definitions whose values are sent, each with the type of the message's field. */
export function sentDefinesOf({ actions }: Model): ReadonlyMap<Define, Type> {
  const sent = new Map<Define, Type>();
  for (const code of allCodeIn(actions)) {
    if (code.kind !== "send") continue;
    for (const [at, field] of code.fields.entries()) {
      const value = field.kind === "checked" ? field.operand : field;
      if (value.kind === "apply") sent.set(value.define, code.message.fields[at]!.type);
    }
  }
  return sent;
}

/** The definitions that the actions use, if they always have a value, and that is a Boolean or of a sort. */
export function relationsOfDefines(model: Model, sorts: Sorts): readonly Relation[] {
  const sent = sentDefinesOf(model);
  const used = new Set(allCodeIn(model.actions).flatMap((code) => (code.kind === "apply" ? code.define : [])));
  return [...used].flatMap((define) => {
    const { name, process, parameters, body } = define;
    const owner = ownerOf(process, sorts);
    const given = parameters.map(({ type }) => sorts.of(type));
    // A computed number has no declared range, so it takes that of the field in which it is sent.
    const type = body.type.kind === "int" ? sent.get(define) : body.type;
    if (!owner || !type || !given.every((sort) => sort !== undefined)) return [];
    // `canFail` suspects the neighbour in a ring, but that fails in no state or in all.
    const isNeighbour = type.kind === "process" && given.length === 0 && !allCodeIn(body).some(readsState);
    const call = joined([owner, ...given.map(hole)], ([self, ...rest]) =>
      qualified(self!, rest.length > 0 ? `${name}(${rest.join(", ")})` : name),
    );
    const isSimple = type.kind === "bool" || sorts.of(type);
    if (!isSimple || (canFail(body) && !isNeighbour)) return [];
    const hasQuantifier = allCodeIn(body).some(({ kind }) => kind === "quantifier");
    return relationsOfValue(call, type, sorts).map((relation) => ({ ...relation, hasQuantifier }));
  });
}

/** `index(p)`, if the code uses it, as a value of each of these ranges that has the same limit as the members. */
export function relationsOfIndices({ actions }: Model, sorts: Sorts, ranges: readonly Sort[]): readonly Relation[] {
  const indexed = allCodeIn(actions).flatMap((code) =>
    code.kind === "builtin" && code.name === "index" ? (sorts.of(code.arguments[0]!.type) ?? []) : [],
  );
  return [...new Set(indexed)].flatMap((members) => {
    const index = joined([hole(members)], ([member]) => `index(${member})`);
    const matching = ranges.filter(({ parameters }) => `${parameters}` === `${members.parameters}`);
    return matching.map((range) => functionOf(index, range));
  });
}

export const readsState = ({ kind }: Code): boolean => kind === "read" || kind === "sent";

/**
 * Comparisons that the other atoms cannot express, such as `2 * len(p.votes) > Nodes`, `next < Max`, and a property's
 * `waiting ≠ Worker`.
 */
export function relationsOfComparisons({ actions, properties, sizes }: Model, sorts: Sorts): readonly Relation[] {
  const calculates = (code: Code) =>
    code.kind === "arithmetic" ||
    code.kind === "aggregate" ||
    (code.kind === "builtin" && code.name === "len") ||
    (code.kind === "literal" && typeof code.value === "number" && (code.value > 1 || !!sizes!.ofLiteral(code)));
  const claimed = allCodeIn(properties.map(({ formula }) => formula));
  const isFull = (comparison: Expr) => partsOf(comparison).some(({ kind }) => kind === "domain");
  const roots = [
    ...actions.map((action) => ({ process: action.process, code: allCodeIn([action.guard, action.body]) })),
    { process: undefined, code: claimed },
  ];
  const found = roots.flatMap(({ process, code }) =>
    code.flatMap((one) => {
      if (one.kind !== "compare" || canFail(one)) return [];
      const parts = allCodeIn(one);
      const isNew = one.left.type.kind === "int" ? parts.some(calculates) : claimed.includes(one) && isFull(one);
      if (!isNew || !parts.some(readsState) || parts.some(({ kind }) => kind === "old")) return [];
      const owner = ownerOf(process, sorts);
      const pattern = owner && patternOf(one, owner, sorts);
      return pattern && pattern.sorts.length <= maxHoles
        ? [relationOf("case", [pattern], ([text], isTrue) => (isTrue ? text! : negationOf(text!)))]
        : [];
    }),
  );
  return [...new Map(found.map((relation) => [formulaOf(relation), relation])).values()];
}

const maxHoles = 3;

export const opposites: Readonly<Record<string, string>> = {
  "=": "≠",
  "≠": "=",
  "<": "≥",
  "≥": "<",
  ">": "≤",
  "≤": ">",
};

function negationOf(comparison: string): string {
  const operators = `${comparison.match(/[!=≠<≥>≤]/g)}`;
  return opposites[operators] ? comparison.replace(operators, opposites[operators]) : `¬(${comparison})`;
}

/** The text of an expression, with holes for `self` and for its free locals. Undefined if one of those has no sort. */
export function patternOf(whole: Expr, owner: Pattern, sorts: Sorts): Pattern | undefined {
  const holes = new Map<string, Pattern | undefined>();
  const edits: { readonly part: Expr; readonly key: string; readonly suffix: string }[] = [];
  const visit = (part: Expr, bound: readonly number[]): void => {
    const replace = (key: string, pattern: Pattern | undefined, suffix = "") => {
      holes.set(key, pattern);
      edits.push({ part, key, suffix });
    };
    const isOwn = part.kind === "read" && part.owner?.kind === "self";
    const isFree = (one: Expr) => one.kind === "local" && !bound.includes(one.local.id);
    const sort = sorts.of(part.type);
    if (part.kind === "self" || isOwn) replace("self", owner, isOwn ? `.${part.variable.name}` : "");
    else if (isFree(part) || (part.kind === "field" && isFree(part.record)))
      replace(spanText(part.span), sort && hole(sort));
    else {
      const inner = "binders" in part ? [...bound, ...part.binders.map(({ local }) => local.id)] : bound;
      for (const one of partsOf(part)) visit(one, inner);
    }
  };
  visit(whole, []);
  const [keys, patterns] = [[...holes.keys()], [...holes.values()]];
  if (!patterns.every((one) => one !== undefined)) return undefined;
  return joined(patterns, (texts) =>
    edited(whole, new Map(edits.map(({ part, key, suffix }) => [part, texts[keys.indexOf(key)] + suffix]))),
  );
}

/** The text of `whole` on one line, with other texts in place of some of its parts. */
export function edited(whole: Expr, texts: ReadonlyMap<Expr, string>): string {
  const values = allCodeIn(whole).flatMap(valuesNamedBy);
  let [text, start] = ["", whole.span.start];
  for (const [{ span }, by] of [...texts].sort(([a], [b]) => a.span.start - b.span.start)) {
    text += qualifiedText({ ...whole.span, start, end: span.start }, values) + by;
    start = span.end;
  }
  return (text + qualifiedText({ ...whole.span, start }, values)).replace(/\s*(\/\/.*)?\n\s*/g, " ");
}

/** The full names of the members, cases and messages that the text of `code` may have. */
function valuesNamedBy(code: Code): readonly string[] {
  if (code.kind === "member") return [code.name];
  if (code.kind === "sent") return [code.message.name];
  return "type" in code && code.type.kind === "variant" ? code.type.cases.map(({ name }) => name) : [];
}
