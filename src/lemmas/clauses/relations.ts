/**
 * Describes a model's state as relations over sorts, such as `p ∈ q.votes` or `sent(Vote { term: t } from p to q)`. A
 * relation is only text. The compiled engine evaluates it in samples, and the prover's encoder in queries.
 */
import {
  allCodeIn,
  canFail,
  type Define,
  type Message,
  type Model,
  type ProcessKind,
  type Type,
  type Variable,
} from "../../language/ir/index.ts";
import { combinations, fixed, hole, joined, type Pattern, patternsOf } from "./patterns.ts";
import { lowered, type Sort, type Sorts } from "./sorts.ts";

export interface Relation {
  readonly sorts: readonly Sort[];
  /**
   * - `message`: a message matches a pattern
   * - `fact`: a set has an item, a Boolean is true, or an option holds a record
   * - `case`: a value is one case of its type
   * - `function`: the last argument is the value of `term`
   */
  readonly kind: "message" | "fact" | "case" | "function";
  /** The formula, if all `guards` hold. It is false otherwise. */
  text(holes: readonly string[], isTrue: boolean): string;
  /** The conditions under which `text` is defined: `p.best ≠ None` for `p.best.value.number`. */
  readonly guards: readonly Pattern[];
  /** The positions of the arguments that an atom may leave open. */
  readonly optional: readonly number[];
  /** For a message: the positions for which `text` accepts an empty string, and omits that part of the pattern. */
  readonly omittable?: readonly number[];
  /** For a message: whether the pattern omits a field. */
  readonly isPartial?: boolean;
  /** For a function: its value. For a fact: the set of the last arguments for which it holds, if that has a name. */
  readonly term?: Pattern;
  /** For a function whose value is the content of an option: that option. */
  readonly option?: Pattern;
  /** For a message that can be in flight twice: the relation that says so. */
  readonly twice?: Relation;
  /** Set for the relations that the search has added to the model. */
  readonly isDerived?: boolean;
}

/** A relation with more arguments has too many tuples. */
const maxArity = 6;
const maxRelationsPerMessage = 18;

/** The formula of a relation, with its guards. */
export const formulaOf = (relation: Relation, holes: readonly string[]): string =>
  [...relation.guards.map((guard) => guard.text(holes)), relation.text(holes, true)].join(" ∧ ");

export const holesOf = ({ sorts }: Pick<Pattern, "sorts">): readonly string[] => sorts.map((_, at) => `hole_${at}`);

/** `∀ hole_0 ∈ A, hole_1 ∈ B: formula`, or only the formula if there are no holes. */
export function closedFormulaOf(relation: Relation): string {
  const holes = holesOf(relation);
  const binders = relation.sorts.map(({ name }, at) => `${holes[at]} ∈ ${name}`).join(", ");
  return `${binders && `∀ ${binders}: `}${formulaOf(relation, holes)}`;
}

/** `model` is lowered for a proof. */
export function relationsOf(model: Model, sorts: Sorts): readonly Relation[] {
  const found = [
    ...model.variables.flatMap((variable) => ofVariable(variable, sorts)),
    ...model.messages.flatMap((message) => ofMessage(message, model, sorts)),
    ...ofDefines(model, sorts),
  ];
  return found.filter((relation) => relation.sorts.length <= maxArity && lowered(model, closedFormulaOf(relation)));
}

export const ownerOf = (kind: ProcessKind, sorts: Sorts): Pattern | undefined =>
  patternsOf({ kind: "process", kinds: [kind] }, sorts)[0];

const positionsAfter = (start: Pattern, more: Pattern): number[] => more.sorts.map((_, at) => start.sorts.length + at);

/** The relation `left yes right`, whose negation is `left no right`. */
export function infix(kind: Relation["kind"], parts: readonly Pattern[], format: (texts: string[], isTrue: boolean) => string) {
  const [yes, no] = [joined(parts, (texts) => format(texts, true)), joined(parts, (texts) => format(texts, false))];
  const text: Relation["text"] = (holes, isTrue) => (isTrue ? yes : no).text(holes);
  return { kind, sorts: yes.sorts, text, guards: [], optional: [] } satisfies Relation;
}

export const test = (formula: Pattern): Relation => infix("fact", [formula], ([text], isTrue) => (isTrue ? text! : `¬${text}`));
const equality = (kind: Relation["kind"], left: Pattern, right: Pattern): Relation =>
  infix(kind, [left, right], ([a, b], isTrue) => `${a} ${isTrue ? "=" : "≠"} ${b}`);

function ofVariable({ name, process, type, role }: Variable, sorts: Sorts): readonly Relation[] {
  if (role === "byzantine" && type.kind === "set")
    return patternsOf(type.item, sorts).map((one) => test(joined([one], ([text]) => `byzantine(${text})`)));
  const owner = process ? ownerOf(process, sorts) : fixed("");
  if (!owner) return [];
  if (role === "up" || role === "paused") return [test(joined([owner], ([text]) => `${role}(${text})`))];
  if (role === "control" && type.kind === "variant")
    return type.cases.map((step) =>
      infix("case", [owner], ([text], isTrue) => (isTrue ? `${text} at ${step.name}` : `¬(${text} at ${step.name})`)),
    );
  const place = joined([owner], ([text]) => (process ? `${text}.${name}` : name));
  return role === "field" || role === "timer" ? ofValue(place, type, sorts) : [];
}

/** The relations that describe the value of the expression `place`. */
export function ofValue(place: Pattern, type: Type, sorts: Sorts): readonly Relation[] {
  const part = (suffix: string) => joined([place], ([text]) => `${text}${suffix}`);
  /** The ordered numbers inside a value that is not always there. Its pattern describes the rest. */
  const guarded = (guard: string, inner: Pattern, of: Type) =>
    ofValue(inner, of, sorts)
      .filter((one) => one.kind !== "function" || one.sorts.at(-1)!.isOrdered)
      .map((one) => ({ ...one, guards: [part(guard), ...one.guards] }));
  const matches = (pattern: Pattern): Relation => ({
    ...equality(pattern.sorts.length > 0 ? "fact" : "case", place, pattern),
    optional: positionsAfter(place, pattern),
  });
  switch (type.kind) {
    case "bool":
      return [test(place)];
    case "record":
      return type.fields.flatMap((field) => ofValue(part(`.${field.name}`), field.type, sorts));
    case "map":
      return patternsOf(type.key, sorts).flatMap((key) =>
        ofValue(
          joined([place, key], ([map, index]) => `${map}[${index}]`),
          type.value,
          sorts,
        ),
      );
    case "set":
    case "bag":
    case "seq":
      return patternsOf(type.item, sorts).map((item) => ({
        ...infix("fact", [place, item], ([set, one], isTrue) => `${one} ${isTrue ? "∈" : "∉"} ${set}`),
        optional: positionsAfter(place, item),
        ...(type.kind === "set" && sorts.of(type.item) && item.sorts.length === 1 && { term: place }),
      }));
    case "option": {
      const isSome = infix("case", [place], ([text], isTrue) => `${text} ${isTrue ? "≠" : "="} None`);
      const [, ...patterns] = patternsOf(type, sorts);
      if (!sorts.of(type.item) || patterns[0]?.sorts.length !== 1)
        return [isSome, ...patterns.map(matches), ...(patterns.every((one) => one.sorts.length === 0) && patterns.length > 0 ? [] : guarded(" ≠ None", part(".value"), type.item))];
      return [isSome, { ...equality("function", place, patterns[0]!), term: part(".value"), option: place }];
    }
    default: {
      const patterns = patternsOf(type, sorts);
      if (sorts.of(type) && patterns[0]?.sorts.length === 1)
        return [{ ...equality("function", place, patterns[0]), term: place }];
      const isBinary = type.kind === "variant" && type.cases.length === 2 && type.cases.every(({ fields }) => fields.length === 0);
      if (!isBinary) return patterns.map(matches);
      const [first, second] = type.cases;
      return [infix("case", [place], ([text], isTrue) => `${text} = ${(isTrue ? second : first)!.name}`)];
    }
  }
}

function ofMessage(message: Message, { networks, actions }: Model, sorts: Sorts): readonly Relation[] {
  const { discipline } = networks[message.network]!;
  const types = [...message.fields.map(({ type }) => type), message.from, message.to];
  // A part that is one variable is omitted by leaving that open. Each other part needs a relation without it.
  const choices = types.map((type) => {
    const patterns = patternsOf(type, sorts);
    const isWhole = patterns.length === 1 && (type.kind === "process" || sorts.of(type));
    return !isWhole ? [fixed(""), ...patterns] : patterns[0]!.sorts.length > 0 ? patterns : [fixed("")];
  });
  // The receiver says nothing about a message that is sent to all, and that stays in the network.
  const sends = allCodeIn(actions).flatMap((code) => (code.kind === "send" && code.message.id === message.id ? code.to : []));
  if (discipline === "set" && message.to.kinds.length === 1 && sends.every(({ kind }) => kind === "domain")) choices.splice(-1, 1, [fixed("")]);
  const format = (texts: readonly string[]) => {
    const fields = message.fields.flatMap(({ name }, at) => (texts[at] ? `${name}: ${texts[at]}` : []));
    const [from, to] = texts.slice(-2);
    return `${message.name}${fields.length > 0 ? ` { ${fields.join(", ")} }` : ""}${from && ` from ${from}`}${to && ` to ${to}`}`;
  };
  const word = discipline === "set" ? "sent" : "inFlight";
  const givenCount = (parts: readonly Pattern[]) => parts.filter((part) => part.text(holesOf(part)) !== "").length;
  return combinations(choices)
    .sort((a, b) => givenCount(a) - givenCount(b))
    .slice(0, maxRelationsPerMessage)
    .map((parts) => {
      const isBare = parts.flatMap((part) => part.sorts.map(() => part.text(holesOf(part)) === "hole_0"));
      const optional = [...isBare.keys()];
      const isPartial = message.fields.some((_, at) => givenCount([parts[at]!]) === 0);
      const shared = { optional, isPartial, omittable: optional.filter((at) => isBare[at]) };
      const twice = infix("message", parts, (texts, isTrue) => `copies(${format(texts)}) ${isTrue ? "> 1" : "≤ 1"}`);
      return {
        ...infix("message", parts, (texts, isTrue) => `${isTrue ? "" : "¬"}${word}(${format(texts)})`),
        ...shared,
        ...(discipline !== "set" && { twice: { ...twice, ...shared } }),
      };
    });
}

/** The definitions that the actions use, if they always have a value that is a Boolean or of a sort. */
function ofDefines({ actions }: Model, sorts: Sorts): readonly Relation[] {
  const code = allCodeIn(actions);
  // A computed number has no declared range, so it takes that of the field in which it is sent.
  const sentAs = new Map<Define, Type>();
  for (const one of code)
    for (const [at, field] of one.kind === "send" ? one.fields.entries() : []) {
      const value = field.kind === "checked" ? field.operand : field;
      if (one.kind === "send" && value.kind === "apply") sentAs.set(value.define, one.message.fields[at]!.type);
    }
  return [...new Set(code.flatMap((one) => (one.kind === "apply" ? one.define : [])))].flatMap((define) => {
    const { name, process, parameters, body } = define;
    const owner = process ? ownerOf(process, sorts) : fixed("");
    const given = parameters.map(({ type }) => sorts.of(type));
    const isNeighbour = body.kind === "builtin" && body.name === "memberAt" && body.type.kind === "process" && given.length === 0 && !allCodeIn(body).some(({ kind }) => kind === "read");
    const type = body.type.kind === "int" ? sentAs.get(define) : body.type;
    if (!owner || !type || !given.every((sort) => sort !== undefined) || (canFail(body) && !isNeighbour)) return [];
    const call = joined([owner, ...given.map(hole)], ([self, ...rest]) => {
      return `${self && `${self}.`}${name}${rest.length > 0 ? `(${rest.join(", ")})` : ""}`;
    });
    return type.kind === "bool" || sorts.of(type) ? ofValue(call, type, sorts) : [];
  });
}
