/** Random transformations of a syntax tree that do not change the meaning of its model. */
import {
  type Declaration,
  type DefineDeclaration,
  type Expression,
  type File,
  lexemesOf,
  type Name,
  namesIn,
  nodesIn,
  type Statement,
  type TypeNode,
  type Unit,
} from "../../../src/language/syntax/index.ts";
import type { Dice } from "../soundness/dice.ts";

type SyntaxNode = Unit | Declaration | Statement | Expression | TypeNode | (Name & { readonly kind?: undefined });

/** Copies `tree` from the leaves up. `change` gets every object but the spans, and returns its replacement, if any. */
function rewrite<Tree>(tree: Tree, change: (node: SyntaxNode) => object | undefined): Tree {
  if (Array.isArray(tree)) return tree.map((item) => rewrite(item, change)) as Tree;
  if (typeof tree !== "object" || tree === null) return tree;
  const entries = Object.entries(tree).map(([key, part]) => [key, key === "span" ? part : rewrite(part, change)]);
  const copy = Object.fromEntries(entries);
  return change(copy) ?? copy;
}

const shuffled = <Item>(dice: Dice, items: readonly Item[]): Item[] =>
  items
    .map((item) => ({ item, rank: dice.between(0, 1_000_000) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);

const declarationsOf = (units: readonly Unit[]): readonly Declaration[] =>
  units
    .flatMap((unit) => unit.declarations)
    .flatMap<Declaration>((node) => (node.kind === "process" ? [node, ...node.body] : node));

const declaredNames = (units: readonly Unit[], ...kinds: readonly Declaration["kind"][]): readonly string[] =>
  declarationsOf(units).flatMap((node) => (kinds.includes(node.kind) && "name" in node ? node.name.text : []));

/** The names that binders, `let … in`, folds and patterns declare in `tree`. */
function boundNames(tree: unknown): readonly string[] {
  const names: string[] = [];
  rewrite(tree, (node) => {
    if ("binders" in node) names.push(...node.binders.map(({ name }) => name.text));
    if (node.kind === "choose") names.push(node.binder.name.text);
    if (node.kind === "letIn" || node.kind === "fold") names.push(node.local.name.text);
    if (node.kind === "match")
      names.push(...node.arms.flatMap(({ pattern }) => pattern.arguments?.map(({ name }) => name.text) ?? []));
    return undefined;
  });
  return names.flatMap((name) => name.match(/\b[a-z]\w*/g) ?? []);
}

/** The definition of a named type, unless several units declare the name. */
function resolved(file: File, type: TypeNode): TypeNode {
  if (type.kind !== "namedType") return type;
  const [first, second] = declarationsOf(file.units).flatMap((node) =>
    node.kind === "type" && node.name.text === type.name.text ? (node.definition ?? []) : [],
  );
  return first && !second ? resolved(file, first) : type;
}

// Renaming

/** Names that a model may declare, and that the language also uses. */
const builtinNames = new Set(
  `abs min max len sum count head last tail index indexOf toSet isQuorum closure subsets value up paused done msg total
  of who active pending correct expired running stopped remaining enabled taken inbox others fresh knows copies
  Some None loss duplication byzantine attacker disconnect`.split(/\s+/),
);

const canRename = (name: string): boolean => !builtinNames.has(name) && lexemesOf(name)[0]?.kind === "name";

const withNames = <Tree>(tree: Tree, newName: (name: string) => string): Tree =>
  rewrite(tree, (node) => {
    if ("text" in node) return { ...node, text: node.text.replace(/\w+/g, newName) };
    return node.kind === "name" && typeof node.name === "string" ? { ...node, name: newName(node.name) } : undefined;
  });

/** Gives the names a random prefix, which changes their alphabetical order. Properties and units keep theirs. */
function rename(file: File, dice: Dice): File {
  const { units } = file;
  const names = [
    ...declaredNames(units, "param", "type", "message", "field", "process", "action", "task", "procedure", "define"),
    ...boundNames(units),
  ];
  rewrite(units, (node) => {
    if (node.kind === "process") names.push(node.alias.text);
    if (node.kind === "memberType") names.push(node.prefix.text);
    if (node.kind === "variantType") names.push(...node.cases.map(({ name }) => name.text));
    if ("fields" in node) names.push(...node.fields.map(({ name }) => name.text));
    return undefined;
  });
  const kept = [...declaredNames(units, "property"), ...units.map(({ name }) => name.text)];
  const prefixes = new Map(
    names
      .filter((name) => canRename(name) && !kept.includes(name))
      .map((name) => [name, `${dice.one([..."abcxyz"])}_`]),
  );
  return withNames(file, (name) => {
    // A member such as `n1` follows its alias.
    const prefix = kept.includes(name) ? "" : (prefixes.get(name.replace(/\d+$/, "")) ?? prefixes.get(name) ?? "");
    return (/^[A-Z]/.test(name) ? prefix.toUpperCase() : prefix) + name;
  });
}

/** Gives a field, an action or a task the name of a type or a message of its unit. */
function reuseName(file: File, dice: Dice): File {
  const units = file.units.filter(({ kind }) => kind === "model").slice(0, 1);
  const [from] = shuffled(dice, declaredNames(units, "field", "action", "task").filter(canRename));
  const [to] = shuffled(dice, declaredNames(units, "type", "message", "process"));
  return withNames(file, (name) => (name === from && to ? to : name));
}

// Reordering

function reorderDeclarations(file: File, dice: Dice): File {
  const stateNames = declaredNames(file.units, "field", "define");
  const readsState = (node: Declaration): boolean =>
    node.kind === "process"
      ? node.body.some(readsState)
      : node.kind === "field" &&
        nodesIn(node.initial).some(({ kind, name }) => kind === "field" || stateNames.includes(name as string));
  /** Whether the language gives a meaning to its position among the declarations of its kind. */
  const isOrdered = (node: Declaration): boolean =>
    ["network", "after", "check", "initially", "constraint", "terminal"].includes(node.kind) ||
    (node.kind === "handler" && node.event.kind !== "message") ||
    readsState(node);
  const reordered = (list: readonly Declaration[]): readonly Declaration[] => [
    ...shuffled(dice, list).filter((node) => !isOrdered(node)),
    ...list.filter(isOrdered),
  ];
  return rewrite(file, (node) => {
    if (node.kind === "process") return { ...node, body: reordered(node.body) };
    if (!("declarations" in node) || node.variant) return undefined;
    // The printer orders the declarations of a unit by their spans.
    return { ...node, declarations: reordered(node.declarations).map((one) => ({ ...one, span: node.name.span })) };
  });
}

/** Reorders the fields of records and messages, separately in each type and each value. */
function reorderFields(file: File, dice: Dice): File {
  const reordered = (node: { readonly fields: readonly unknown[] }): object => ({
    ...node,
    fields: shuffled(dice, node.fields),
  });
  return rewrite(file, (node) => {
    if ("message" in node && "fields" in node.message) return { ...node, message: reordered(node.message) };
    return node.kind === "record" || node.kind === "recordType" || (node.kind === "message" && "fields" in node)
      ? reordered(node)
      : undefined;
  });
}

// Inlining

/** The body of `define` for these arguments. Conditions are passed by name, and integers are not checked. */
function expansion(file: File, define: DefineDeclaration, values: readonly Expression[], suffix: string): Expression {
  const { span, parameters = [], result } = define;
  const paren = (inner: Expression): Expression => ({ kind: "paren", inner, span });
  const locals = [...parameters.map(({ name }) => name.text), ...boundNames(define.value)];
  const bind = (text: string, declared: TypeNode, value: Expression, body: Expression): Expression => {
    const type = resolved(file, declared);
    if (type.kind === "namedType" && type.name.text === "Bool")
      return rewrite(body, (node) => (node.kind === "name" && node.name === text ? paren(value) : undefined));
    const local = { name: { text, span }, type: type.kind === "rangeType" ? undefined : declared, value: paren(value) };
    return paren({ kind: "letIn", local, body, span });
  };
  const value = withNames(define.value, (name) => (locals.includes(name) ? name + suffix : name));
  const name = `result${suffix}`;
  return parameters.reduceRight(
    (body, parameter, at) => bind(parameter.name.text + suffix, parameter.type, values[at]!, body),
    result ? bind(name, result, value, { kind: "name", name, span }) : paren(value),
  );
}

/** Replaces the uses of one define in the unit or process that declares it. */
function inlineDefine(file: File, dice: Dice): File {
  let uses = 0;
  const inlined = (list: readonly Declaration[]): readonly Declaration[] => {
    const used = namesIn(list);
    const define = shuffled(dice, list).find((node) => node.kind === "define" && used.includes(node.name.text));
    if (define?.kind !== "define") return list;
    const isName = (node: SyntaxNode): boolean => node.kind === "name" && node.name === define.name.text;
    return rewrite(list, (node) => {
      if (!define.parameters) return isName(node) ? expansion(file, define, [], `_${uses++}`) : undefined;
      return "callee" in node && isName(node.callee)
        ? expansion(file, define, node.arguments, `_${uses++}`)
        : undefined;
    });
  };
  return rewrite(file, (node) => {
    if (node.kind === "process") return { ...node, body: inlined(node.body) };
    return "declarations" in node ? { ...node, declarations: inlined(node.declarations) } : undefined;
  });
}

// Widening

/** Widens the ranges of variables and messages, except where the language enumerates them. */
function widenRanges(file: File, dice: Dice): File {
  const isForged = declarationsOf(file.units).some(
    (node) => node.kind === "fault" && ["byzantine", "attacker"].includes(node.fault.text),
  );
  const hasQuorums = namesIn(file.units).includes("isQuorum");
  const moved = (inner: Expression, operator: "+" | "-", value: number): Expression => {
    const { span } = inner;
    const [left, right] = [
      { kind: "paren", inner, span },
      { kind: "integer", value, span },
    ] as const;
    return { kind: "binary", operator, symbol: operator, left, right, span };
  };
  const widened = (written: TypeNode, amounts: readonly number[]): TypeNode => {
    const type = resolved(file, written);
    // A copy of a nominal type would be another type.
    if (nodesIn(type).some(({ kind }) => ["variantType", "memberType", "symmetricType"].includes(kind))) return written;
    if (type.kind === "rangeType")
      return {
        ...type,
        low: moved(type.low, "-", dice.one([0, ...amounts])),
        high: moved(type.high, "+", dice.one(amounts)),
      };
    if (type.kind === "tupleType") return { ...type, items: type.items.map((item) => widened(item, amounts)) };
    if (type.kind === "recordType")
      return { ...type, fields: type.fields.map((field) => ({ ...field, type: widened(field.type, amounts) })) };
    if (type.kind !== "namedType" || (type.name.text === "Set" && hasQuorums)) return written;
    const at = type.name.text === "Map" ? 1 : 0;
    const item = type.arguments[at];
    if (item?.kind !== "type") return written;
    const wider = widened(item.type, type.name.text === "Set" ? [1] : amounts);
    return { ...type, arguments: type.arguments.with(at, { ...item, type: wider }) };
  };
  const units = file.units.map((unit) =>
    unit.kind === "theory"
      ? unit
      : rewrite(unit, (node) => {
          if ("storage" in node && !node.timer) return { ...node, type: widened(node.type, [1, 2, 5, 40]) };
          if (node.kind !== "message" || !("fields" in node) || isForged) return undefined;
          return { ...node, fields: node.fields.map((field) => ({ ...field, type: widened(field.type, [1, 2, 5]) })) };
        }),
  );
  return { ...file, units };
}

export interface Transformation {
  readonly apply: (file: File, dice: Dice) => File;
  /** Set if it may remove a model error, and so applies only to models without one. */
  readonly hidesErrors?: true;
  /** Set if a diagnostic is a valid answer, for example because two names clash or a set becomes too large. */
  readonly mayBeRejected?: true;
}

export const transformations = {
  renaming: { apply: rename },
  "reusing a name": { apply: reuseName, mayBeRejected: true },
  "reordering declarations": { apply: reorderDeclarations },
  "reordering fields": { apply: reorderFields },
  "inlining a define": { apply: inlineDefine, hidesErrors: true, mayBeRejected: true },
  "widening ranges": { apply: widenRanges, hidesErrors: true, mayBeRejected: true },
} as const satisfies Record<string, Transformation>;
