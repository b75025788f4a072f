/**
 * Reference semantics of container expressions and statements, for any item type. Each rule has a text and a result.
 */
import { arranged, compared, indexIn, type Tree, type Trees } from "./shapes.ts";

/**
 * A `map` has the keys 1 and 2, and an `otherMap` has others. A `record` has the fields a and b, and a `tagged` is
 * `Two(item, item) | Nothing | Just(item)`.
 */
interface Values {
  readonly item: Tree;
  readonly int: number;
  readonly large: number;
  readonly bool: number;
  readonly Set: Trees;
  readonly Seq: Trees;
  readonly Bag: Trees;
  readonly option: Trees;
  readonly map: Trees;
  readonly otherMap: Trees;
  readonly record: Trees;
  readonly tagged: Trees;
}
export type Sort = keyof Values;

export interface Rule {
  readonly gives: Sort;
  readonly takes: readonly Sort[];
  /** $1, $2, … are the operands, and @ is a fresh name. */
  readonly text: string;
  /** Returns undefined for a model error, and "open" if the evaluators need only agree with each other. */
  readonly value: (...operands: Tree[]) => Tree | boolean | "open" | undefined;
}

const rule = <const Takes extends readonly Sort[]>(
  gives: Sort,
  text: string,
  takes: Takes,
  value: (...operands: { [At in keyof Takes]: Values[Takes[At]] }) => ReturnType<Rule["value"]>,
): Rule => ({ gives, takes, text, value: value as unknown as Rule["value"] });

const kinds = ["Set", "Seq", "Bag"] as const;
const sorts: readonly Sort[] = [...kinds, "item", "option", "map", "record", "tagged"];
const isSame = (a: Tree, b: Tree) => compared(a, b) === 0;
const others = (items: Trees, item: Tree) => items.filter((other) => !isSame(item, other));
const without = (items: Trees, item: Tree) => items.filter((_item, at) => at !== indexIn(items, item));
const less = (a: Trees, b: Trees) => b.reduce<Trees>(without, a);
const within = (a: Trees, b: Trees) => less(a, b).length === 0;
const inTurn = (kind: Sort, items: Trees) => (kind === "Set" ? items.toReversed() : items);
const changed = (items: Trees, at: number, item: Tree) =>
  at >= 1 && at <= items.length ? items.with(at - 1, item) : undefined;

const exact = (result: number) => (Number.isSafeInteger(result) ? result : undefined);
const rest = (a: number, b: number) => (a % b < 0 ? (a % b) + Math.abs(b) : a % b);
const large = ["large", "large"] as const;

/** Rules that iterate over the whole item type, which has `size` values. */
export const overType = (size: number): readonly Rule[] => [
  rule("large", "len(Item)", [], () => size),
  rule("large", "count(@ in Item where @ notin $1)", ["Set"], (a) => size - a.length),
  rule("large", "len(Item minus $1)", ["Set"], (a) => size - a.length),
  rule("Seq", "[@ for @ in Item where @ in $1]", ["Set"], (a) => a.toReversed()),
  rule("Set", "Item intersect $1", ["Set"], (a) => a),
  rule("item", "choose @ in Item where @ in $1", ["Bag"], (a) => a[0]),
  rule("bool", "{ @: @ in $1 for @ in Item }[$2]", ["Seq", "item"], (a, b) => indexIn(a, b) >= 0),
  rule("bool", "({ @: False for @ in Item } with { [$1]: True })[$2]", ["item", "item"], isSame),
];

/** Rules that iterate over `Few`, a type with `size` values. `few` is one of them. */
export const overFew = (size: number): readonly Rule[] => [
  rule("large", "count(@ in Few where $1)", ["bool"], (a) => a * size),
  rule("large", "let @ = Few in len(@ minus {few})", [], () => size - 1),
  rule("bool", "exists @ in Few: @ = few and $1", ["bool"], (a) => a),
];

/** Rules in which maps with different keys meet. An `otherMap` has the keys `low..high`. */
export const overKeys = (low: number, high: number): readonly Rule[] => [
  rule("item", "$1[$2]", ["otherMap", "int"], (a, b) => a[b - low]),
  rule("map", "$1", ["otherMap"], () => undefined),
  rule("otherMap", "$1", ["map"], () => undefined),
  rule("map", `{ @: $1[@] for @ in ${low}..${high} }`, ["otherMap"], () => undefined),
  rule("map", "[$1][1]", ["otherMap"], () => undefined),
  rule("bool", "let @ = $1 in @ in Map<1..2, Item>", ["otherMap"], () => false),
  // The operands are named, because a comprehension would adopt the key type of the other operand.
  ...["@ = @b", "Some(@b) = Some(@)", "@ in {@b}", "@b in [@]", "{@} subset {@b}", "{@} minus {@b} = {}"].map((text) =>
    rule("bool", `let @ = $1 in let @b = $2 in ${text}`, ["map", "otherMap"], () => false),
  ),
  rule("bool", `$1 = { @: $1[max(${low}, min(@, ${high}))] for @ in 1..2 }`, ["otherMap"], () => "open"),
  rule(
    "bool",
    `let @ = { @b: $1 for @b in 1..2 } in let @c = { @d: $1 for @d in ${low}..${high} } in @ = @c`,
    ["item"],
    () => false,
  ),
  rule("int", "len({$1, $2})", ["map", "otherMap"], () => "open"),
  rule("item", "(if $1 then $2 else $3)[$4]", ["bool", "map", "otherMap", "int"], () => "open"),
];

/** Membership tests that follow the structure of the set, without building it. */
const memberships: readonly Rule[] = [
  rule("bool", "$1 in subsets($2) union subsets($3)", ["Set", "Set", "Set"], (a, b, c) => within(a, b) || within(a, c)),
  rule(
    "bool",
    "$1 in subsets($2) intersect subsets($3)",
    ["Set", "Set", "Set"],
    (a, b, c) => within(a, b) && within(a, c),
  ),
  rule("bool", "{$1, $2} subset subsets($3)", ["Set", "Set", "Set"], (a, b, c) => within(a, c) && within(b, c)),
  rule("bool", "$1 in (if $2 then subsets($3) else {$3})", ["Set", "bool", "Set"], (a, b, c) =>
    b ? within(a, c) : isSame(a, c),
  ),
  rule("bool", "$1 in (match $2 { Some(@): subsets({@}), None: {{}} })", ["Set", "option"], (a, b) =>
    within(a, b.slice(1)),
  ),
  rule("bool", "$1 in without($2)", ["Set", "item"], (a, b) => indexIn(a, b) < 0),
  rule(
    "bool",
    "$1 in { { b: @, a: @b } for @ in $2, @b in Item where @ != @b }",
    ["record", "Set"],
    ([a, b], c) => indexIn(c, b!) >= 0 && !isSame(a!, b!),
  ),
  rule(
    "bool",
    "$1 in { Some(@) for @b in $2, @ in Item where @ = @b }",
    ["option", "Seq"],
    (a, b) => a.length > 1 && within(a.slice(1), b),
  ),
];

export const expressions: readonly Rule[] = [
  ...memberships,
  rule("large", "min({$1}) - max({$2})", large, (a, b) => exact(a - b)),
  rule("bool", "$1 and (exists @ in subsets(0..20): @ = {})", ["bool"], (a) => (a ? undefined : false)),
  rule("bool", "$1 in { @ for @ in 0..(1022 + $2) where 6 div (@ - 9) < 0 }", ["int", "int"], () => "open"),
  rule(
    "int",
    "count(@ in {$1, $2} where @ is Just and @.z = $3)",
    ["tagged", "tagged", "item"],
    (a, b, c) => indexIn([a, b], [2, c]) >= 0,
  ),
  rule(
    "bool",
    "exists @ in {$1, $2}: @.b = $3",
    ["record", "record", "item"],
    (a, b, c) => indexIn([a[1]!, b[1]!], c) >= 0,
  ),
  rule("int", "count(@ in $1..($1 + $2) where @ != $3)", ["large", "int", "large"], () => "open"),
  rule("int", "len(($1..($1 + $2)) minus {$3})", ["large", "int", "large"], () => "open"),
  rule("Seq", "$1[$2..$3]", ["Seq", ...large], (a, b, c) => a.filter((_item, at) => b <= at + 1 && at + 1 <= c)),
  rule("item", "$1[$2]", ["Seq", "large"], (a, b) => a[b - 1]),
  rule("item", "$1[$2]", ["map", "large"], (a, b) => a[b - 1]),
  rule("bool", "($1, $2) <= ($3, $4)", ["int", "large", "int", "large"], (a, b, c, d) => compared([a, b], [c, d]) <= 0),
  rule("int", "len((0..3) minus {$1})", ["int"], (a) => (a >= 0 && a <= 3 ? 3 : 4)),
  rule("int", "6 div $1", ["int"], (a) => exact((6 - rest(6, a)) / a)),
  rule(
    "bool",
    "($1, $2) in closure({ (@, @b) for @ in $3, @b in [$1, $2] })",
    ["item", "item", "Set"],
    (a, _b, c) => indexIn(c, a) >= 0,
  ),
  rule("Seq", "fold(@b = [] for @ in $1: [@] + @b)", ["Seq"], (a) => a.toReversed()),
  rule("Set", "fold(@b = {} for @ in $1: @b union {@})", ["Bag"], arranged.Set),
  rule("option", "fold(@b = None for @ in $1: Some(@))", ["Seq"], (a) => (a.length > 0 ? [1, a.at(-1)!] : [0])),
  // A comprehension is evaluated completely, even if its first item decides the result.
  rule(
    "bool",
    "exists @b in { @ for @ in 1..3 where $1[@] = $1[1] }: @b > 0",
    ["Seq"],
    (a) => a.length >= 3 || undefined,
  ),
  rule("bool", "forall @b in { @ for @ in $1 where indexOf($2, @) > 0 }: @b = $3", ["Set", "Seq", "item"], (a, b, c) =>
    less(a, b).length > 0 ? undefined : others(a, c).length === 0,
  ),
  // The types of `None`, `{}` and `[]` have no items.
  ...(
    [
      ["option", "None", [0]],
      ["Set", "{}", []],
      ["Seq", "[]", []],
    ] as const
  ).flatMap(([sort, text, empty]) => [
    rule("int", `len({$1, $2} minus {${text}})`, [sort, sort], (a, b) => others(arranged.Set([a, b]), empty).length),
    rule("bool", `let @ = {${text}} in $1 in @`, [sort], (a) => isSame(a, empty)),
  ]),
  rule("large", "$1 + $2", large, (a, b) => exact(a + b)),
  rule("large", "$1 - $2", large, (a, b) => exact(a - b)),
  rule("large", "$1 * $2", large, (a, b) => exact(a * b)),
  rule("large", "$1 div $2", large, (a, b) =>
    b === 0 ? undefined : Number((BigInt(a) - BigInt(rest(a, b))) / BigInt(b)),
  ),
  rule("large", "$1 mod $2", large, (a, b) => exact(rest(a, b))),
  rule("large", "min($1, $2)", large, Math.min),
  rule("large", "max({$1, - $2})", large, (a, b) => Math.max(a, -b)),
  rule("large", "abs($1)", ["large"], Math.abs),
  rule("large", "sum(@ for @ in [$1, $2])", large, (a, b) => exact(a + b)),
  rule("bool", "$1 < $2", large, (a, b) => a < b),
  rule("bool", "$1 in $2..$3", [...large, "large"], (a, b, c) => b <= a && a <= c),
  rule("item", "both($1, $2)[$3]", ["item", "item", "int"], (a, b, c) => [a, b][c - 1]),
  ...sorts.flatMap((sort) => [
    rule(sort, "if $1 then $2 else $3", ["bool", sort, sort], (is, a, b) => (is ? a : b)),
    rule("bool", "$1 = $2", [sort, sort], isSame),
    rule("bool", "let @ = {$2, $3} in $1 in @", [sort, sort, sort], (a, b, c) => indexIn([b, c], a) >= 0),
  ]),
  ...kinds.flatMap((kind) => [
    rule("int", "len($1)", [kind], (a) => a.length),
    rule("bool", "$1 in $2", ["item", kind], (a, b) => indexIn(b, a) >= 0),
    rule("bool", "forall @ in $1: @ notin $2", [kind, "Set"], (a, b) => a.every((item) => indexIn(b, item) < 0)),
    rule("bool", "exists @, @b in $1: @ != @b", [kind], (a) => arranged.Set(a).length > 1),
    rule("int", "count(@ in $1 where @ != $2)", [kind, "item"], (a, b) => others(a, b).length),
    rule("int", "sum($3 for @ in $1, @b in $2)", [kind, "Seq", "int"], (a, b, c) => a.length * b.length * c),
    rule("Set", "{ @ for @ in $1 where @ != $2 }", [kind, "item"], (a, b) => arranged.Set(others(a, b))),
    rule("item", "choose @ in $1 where @ != $2", [kind, "item"], (a, b) => others(inTurn(kind, a), b)[0]),
    rule("Seq", "[@ for @ in $1 where @ != $2]", [kind, "item"], (a, b) => others(inTurn(kind, a), b)),
  ]),
  ...(["Set", "Bag"] as const).flatMap((kind) => [
    rule(kind, "$1 union $2", [kind, kind], (a, b) => arranged[kind]([...a, ...b])),
    rule(kind, "$1 union {$2, $3}", [kind, "item", "item"], (a, b, c) => arranged[kind]([...a, b, c])),
    rule(kind, "$1 minus $2", [kind, kind], less),
    rule(kind, "$1 intersect $2", [kind, kind], (a, b) => less(a, less(a, b))),
    rule("bool", "$1 subset $2", [kind, kind], (a, b) => less(a, b).length === 0),
  ]),
  rule("Set", "{$1, $2}", ["item", "item"], (a, b) => arranged.Set([a, b])),
  rule("Set", "toSet($1)", ["Seq"], arranged.Set),
  rule("Set", "toSet($1)", ["Bag"], arranged.Set),
  rule("Set", "{ @b for @ in [$1, $2], @b in @ }", ["Seq", "Seq"], (a, b) => arranged.Set([...a, ...b])),
  rule("int", "count(@ in subsets($1) where $2 in @)", ["Set", "item"], (a, b) =>
    indexIn(a, b) < 0 ? 0 : 2 ** (a.length - 1),
  ),
  rule(
    "int",
    "len(subsets({$1, $2}) minus {$3})",
    ["item", "item", "Set"],
    (a, b, c) => (isSame(a, b) ? 2 : 4) - Number(within(c, [a, b])),
  ),
  rule("bool", "$1 in subsets($2)", ["Set", "Set"], (a, b) => less(a, b).length === 0),
  rule("bool", "isQuorum($1 minus $2, $1)", ["Set", "Set"], (a, b) => 2 * less(a, b).length > a.length),
  rule("int", "$1[$2]", ["Bag", "item"], (a, b) => a.length - others(a, b).length),
  rule("Seq", "[$1, $2]", ["item", "item"], (a, b) => [a, b]),
  rule("Seq", "$1[$2..$3]", ["Seq", "int", "int"], (a, b, c) => a.filter((_item, at) => b <= at + 1 && at + 1 <= c)),
  rule("Seq", "$1 + $2", ["Seq", "Seq"], (a, b) => [...a, ...b]),
  rule("int", "indexOf($1, $2)", ["Seq", "item"], (a, b) => indexIn(a, b) + 1 || undefined),
  rule("map", "{ [2]: $1, [1]: $2 }", ["item", "item"], (a, b) => [b, a]),
  rule("item", "$1.x", ["tagged"], (a) => a[2]),
  rule(
    "item",
    "match (if $1 then Some($2) else None) { Some(Two(@, _)): @, Some(Just(@)): @, _: $3 }",
    ["bool", "tagged", "item"],
    (a, b, c) => (a ? b[1] : undefined) ?? c,
  ),
  rule("Seq", "tail($1)", ["Seq"], (a) => (a.length > 0 ? a.slice(1) : undefined)),
  rule("item", "$1[$2]", ["Seq", "int"], (a, b) => a[b - 1]),
  rule("item", "head($1)", ["Seq"], (a) => a[0]),
  rule("item", "last($1)", ["Seq"], (a) => a.at(-1)),
  rule("item", "($1, $2).1", ["Seq", "item"], (_a, b) => b),
  rule("item", "second($1, second($1, $2))", ["item", "item"], (_a, b) => b),
  rule("bool", "laboured($1) = laboured($2)", ["item", "item"], isSame),
  rule("option", "if $1 then None else Some($2)", ["bool", "item"], (a, b) => (a ? [0] : [1, b])),
  rule("item", "$1.value", ["option"], (a) => a[1]),
  rule("item", "match $1 { None: $2, Some(@): @ }", ["option", "item"], (a, b) => a[1] ?? b),
  // Logical operators short-circuit, but always evaluate their left operand.
  rule("bool", "$1 is Some and $1.value = $2", ["option", "item"], (a, b) => isSame(a, [1, b])),
  rule(
    "bool",
    "$1 => head($2) = $3",
    ["bool", "Seq", "item"],
    (a, b, c) => !a || (b.length > 0 ? isSame(b[0]!, c) : undefined),
  ),
  rule("bool", "$1.value = $2 or True", ["option", "item"], (a) => (a[0] ? true : undefined)),
  rule("map", "{ @: $1[@] for @ in 1..2 }", ["Seq"], (a) => (a.length < 2 ? undefined : a.slice(0, 2))),
  rule("map", "{ 3 - @: $1[@] for @ in 1..2 where @ != $2 }", ["map", "int"], (a, b) =>
    b === 1 || b === 2 ? undefined : a.toReversed(),
  ),
  rule("map", "{ @: @b for @ in 1..2, @b in $1 }", ["Seq"], (a) =>
    arranged.Set(a).length === 1 ? [a[0]!, a[0]!] : undefined,
  ),
  rule("item", "$1[$2]", ["map", "int"], (a, b) => a[b - 1]),
  rule("record", "{ b: $1, a: $2 }", ["item", "item"], (a, b) => [b, a]),
  rule("item", "$1.b", ["record"], (a) => a[1]),
  rule("tagged", "Two($1, $2)", ["item", "item"], (a, b) => [0, a, b]),
  rule("bool", "$1 is Nothing", ["tagged"], (a) => a[0] === 1),
  rule("item", "match $1 { Just(@): @, Two(_, @): @, _: $2 }", ["tagged", "item"], (a, b) =>
    a[0] === 1 ? b : a.at(-1),
  ),
];

/**
 * Statements that modify the variable $1. The result is its final value. The other operands are read before it changes.
 */
export const statements: readonly Rule[] = [
  ...sorts.flatMap((sort) => [
    rule(sort, "let @ = $2; $1 := spare$1; $1 := @", [sort, sort], (_a, b) => b),
    rule(sort, "var @ = [$2][1]; if $3 { @ := $4 }; $1 := @", [sort, sort, "bool", sort], (_a, b, c, d) => (c ? d : b)),
    rule(sort, "put$1($2)", [sort, sort], (_a, b) => b),
    rule(sort, "$1 := spare$1; $1 := old($2)", [sort, sort], (_a, b) => b),
  ]),
  ...(["Set", "Bag"] as const).flatMap((kind) => [
    rule(kind, "insert $2 into $1", [kind, "item"], (a, b) => arranged[kind]([...a, b])),
    rule(kind, "remove $2 from $1", [kind, "item"], without),
    rule(kind, "for @ in $2 { remove @ from $1 }", [kind, kind], less),
    rule(kind, "for @ in $2 where @ notin $1 { insert @ into $1 }", [kind, "Seq"], (a, b) =>
      arranged[kind]([...a, ...b.filter((item) => indexIn(a, item) < 0)]),
    ),
  ]),
  ...kinds.flatMap((kind) => [
    rule("Seq", "for @ in $2 { append @ to $1 }", ["Seq", kind], (a, b) => [...a, ...inTurn(kind, b)]),
    rule(
      "item",
      "for @ in $2 { if @ != $1 { $1 := @; return } }",
      ["item", kind],
      (a, b) => others(inTurn(kind, b), a)[0] ?? a,
    ),
    rule(
      "int",
      "for @ in $2, @b in 1..2 where @b > $1 { $1 += 1 }",
      ["int", kind],
      (a, b) => a + b.length * [1, 2].filter((one) => one > a).length,
    ),
  ]),
  ...(["Seq", "map"] as const).flatMap((sort) => [
    rule(sort, "$1[$2] := $3", [sort, "int", "item"], changed),
    rule(sort, "$1 := $1 with { [$2]: $3 }", [sort, "int", "item"], changed),
    rule(sort, "$1 := $1 with { [1]: $1[2], [2]: $1[1] }", [sort], (a) =>
      a.length < 2 ? undefined : [a[1]!, a[0]!, ...a.slice(2)],
    ),
  ]),
  rule("Seq", "append $2 to $1", ["Seq", "item"], (a, b) => [...a, b]),
  rule("Seq", "let @ = head($1); $1 := tail($1); append @ to $1", ["Seq"], (a) =>
    a.length > 0 ? [...a.slice(1), a[0]!] : undefined,
  ),
  rule("record", "$1.b := $2", ["record", "item"], (a, b) => a.with(1, b)),
  rule("record", "$1 := { a: $1.b, b: $1.a }", ["record"], (a) => a.toReversed()),
  rule("record", "$1 := $1 with { a: $2, b: $1.a }", ["record", "item"], (a, b) => [b, a[0]!]),
  rule(
    "tagged",
    "match $1 { Two(@, @b) { $1 := Nothing; $1 := Two(@b, @) } Just(_) { $1 := Nothing } Nothing { $1 := Just($2) } }",
    ["tagged", "item"],
    (a, b) => [[0, a[2]!, a[1]!], [2, b], [1]][a[0] as number],
  ),
  rule(
    "int",
    "if $2 { $1 -= $4 } else if $3 { $1 += $4 } else { $1 := 0 }",
    ["int", "bool", "bool", "int"],
    (a, b, c, d) => (b ? a - d : c ? a + d : 0),
  ),
];
