/** Syntax tree nodes for expressions and types. */
import type { Span } from "../../../base/source/index.ts";
import type { Name } from "./names.ts";

/** A name, or a tuple pattern such as `(a, (b, _))`. The `text` of a pattern is its formatted source. */
export interface BoundName extends Name {
  readonly parts?: readonly BoundName[];
}

/** `x = e` or `x: T = e`. */
export interface LocalDefinition {
  readonly name: Name;
  readonly type?: TypeNode;
  readonly value: Expression;
}

/** `x in S`. In `p, q in S`, only the last binder has a domain, which also applies to those before it. */
export interface Binder {
  readonly name: BoundName;
  readonly symbol?: string;
  readonly domain?: Expression;
}

/** `for x in S where P`. */
export interface Comprehension {
  readonly binders: readonly Binder[];
  readonly where?: Expression;
}

/** `Some(Box(w))`, `None`, `w` or `_`. */
export interface Pattern {
  readonly name: Name;
  readonly arguments?: readonly Pattern[];
  readonly span: Span;
}

/**
 * `Name { field: e, shorthand }`. A field with no value takes the variable of that name in scope. Also used as a
 * pattern in `sent(…)`.
 */
export interface MessageValue {
  readonly name: Name;
  readonly fields: readonly { readonly name: Name; readonly value?: Expression }[];
  readonly span: Span;
}

export type UnaryOperator = "not" | "always" | "eventually" | "negate";
export type BinaryOperator =
  | "iff"
  | "implies"
  | "leadsto"
  | "until"
  | "="
  | "!="
  | "<"
  | "<="
  | ">"
  | ">="
  | "in"
  | "notin"
  | "subset"
  | ".."
  | "+"
  | "-"
  | "union"
  | "intersect"
  | "minus"
  | "*"
  | "div"
  | "mod";

export type Expression =
  | { readonly kind: "integer"; readonly value: number; readonly span: Span }
  | { readonly kind: "boolean"; readonly value: boolean; readonly span: Span }
  | {
      readonly kind: "name";
      readonly name: string;
      /** Set by linking on a process, member or case of the includer in a component's text. No other name hides it. */
      readonly isBound?: true;
      readonly span: Span;
    }
  | {
      readonly kind: "unary";
      readonly operator: UnaryOperator;
      readonly symbol: string;
      readonly operand: Expression;
      readonly span: Span;
    }
  | {
      readonly kind: "binary";
      readonly operator: BinaryOperator;
      readonly symbol: string;
      readonly left: Expression;
      readonly right: Expression;
      readonly span: Span;
    }
  /** Two or more items joined by the same operator, or a bulleted list (`leading`) of one or more items. */
  | {
      readonly kind: "junction";
      readonly operator: "and" | "or";
      readonly symbol: string;
      readonly leading: boolean;
      readonly items: readonly Expression[];
      readonly span: Span;
    }
  | { readonly kind: "is"; readonly operand: Expression; readonly case: Name; readonly span: Span }
  | { readonly kind: "at"; readonly operand: Expression; readonly label: Name; readonly span: Span }
  | {
      readonly kind: "quantifier";
      readonly quantifier: "forall" | "exists";
      readonly symbol: string;
      readonly binders: readonly Binder[];
      readonly body: Expression;
      readonly span: Span;
    }
  | { readonly kind: "choose"; readonly binder: Binder; readonly where?: Expression; readonly span: Span }
  | {
      readonly kind: "if";
      readonly condition: Expression;
      readonly then: Expression;
      readonly otherwise: Expression;
      readonly span: Span;
    }
  | {
      readonly kind: "match";
      readonly subject: Expression;
      readonly arms: readonly { readonly pattern: Pattern; readonly value: Expression }[];
      readonly span: Span;
    }
  | {
      readonly kind: "sent";
      /** Written `inFlight(…)`. With a bare message name it is parsed as a call, because a model may define that name. */
      readonly inFlight?: true;
      /** Written `copies(…)`. `inFlight` is set too, and a bare message name is parsed as a call in the same way. */
      readonly copies?: true;
      /** The `B` of `inFlight(A before B)`. */
      readonly before?: MessageValue;
      readonly message: MessageValue;
      readonly from?: Expression;
      readonly to?: Expression;
      readonly span: Span;
    }
  /** `let x = e in body`. */
  | { readonly kind: "letIn"; readonly local: LocalDefinition; readonly body: Expression; readonly span: Span }
  /** `fold(total = 0 for x in q: body)`. */
  | {
      readonly kind: "fold";
      readonly local: LocalDefinition;
      readonly comprehension: Comprehension;
      readonly body: Expression;
      readonly span: Span;
    }
  /** `count(x in S where P)` has no value, and `sum(e for x in S)` has one. `sum(S)` is a call. */
  | {
      readonly kind: "aggregate";
      readonly operator: "count" | "sum" | "min" | "max";
      readonly value?: Expression;
      readonly comprehension: Comprehension;
      readonly span: Span;
    }
  | { readonly kind: "paren"; readonly inner: Expression; readonly span: Span }
  | { readonly kind: "tuple"; readonly items: readonly Expression[]; readonly span: Span }
  | { readonly kind: "set"; readonly items: readonly Expression[]; readonly span: Span }
  | { readonly kind: "setOf"; readonly value: Expression; readonly comprehension: Comprehension; readonly span: Span }
  | {
      readonly kind: "record";
      /** In `{ a: 1, b }`, the field `b` is a shorthand, and its value is the name `b`. */
      readonly fields: readonly { readonly name: Name; readonly value: Expression; readonly isShorthand?: true }[];
      readonly span: Span;
    }
  /** `Map<K, V>`, `Option<T>`: the set of all values of a type that cannot be read as another expression. */
  | { readonly kind: "typeValues"; readonly type: TypeNode; readonly span: Span }
  | {
      readonly kind: "map";
      readonly entries: readonly { readonly key: Expression; readonly value: Expression }[];
      readonly span: Span;
    }
  | {
      readonly kind: "mapOf";
      readonly key: Expression;
      readonly value: Expression;
      readonly comprehension: Comprehension;
      readonly span: Span;
    }
  | { readonly kind: "sequence"; readonly items: readonly Expression[]; readonly span: Span }
  | {
      readonly kind: "sequenceOf";
      readonly value: Expression;
      readonly comprehension: Comprehension;
      readonly span: Span;
    }
  /** `r.field` or `t.1`. `on` is set for a handler name such as `Server.on Vote` inside `taken(…)`. */
  | {
      readonly kind: "field";
      readonly object: Expression;
      readonly field: Name;
      readonly on: boolean;
      readonly span: Span;
    }
  | { readonly kind: "index"; readonly object: Expression; readonly index: Expression; readonly span: Span }
  /** `q[low..]` or `q[..high]`. With both ends, a slice is an `index` with a range. */
  | {
      readonly kind: "openSlice";
      readonly object: Expression;
      readonly low?: Expression;
      readonly high?: Expression;
      readonly span: Span;
    }
  | {
      readonly kind: "call";
      readonly callee: Expression;
      readonly arguments: readonly Expression[];
      readonly span: Span;
    }
  | {
      readonly kind: "with";
      readonly object: Expression;
      readonly settings: readonly Setting[];
      readonly span: Span;
    };

export type TypeNode =
  | { readonly kind: "rangeType"; readonly low: Expression; readonly high: Expression; readonly span: Span }
  /** `Term`, `Set<T>`, `Seq<T, 4>`, `Map<K, V>`. An argument that is a bare name may later resolve to a size. */
  | {
      readonly kind: "namedType";
      readonly name: Name;
      readonly arguments: readonly TypeArgument[];
      readonly span: Span;
    }
  | { readonly kind: "recordType"; readonly fields: readonly TypedName[]; readonly span: Span }
  | { readonly kind: "tupleType"; readonly items: readonly TypeNode[]; readonly span: Span }
  | { readonly kind: "variantType"; readonly cases: readonly CaseNode[]; readonly span: Span }
  | { readonly kind: "symmetricType"; readonly members: readonly Name[]; readonly span: Span }
  /** `symmetric v[1..N]` and `v[0..1] ordered`. */
  | {
      readonly kind: "memberType";
      readonly prefix: Name;
      readonly range: Expression;
      readonly symmetric: boolean;
      readonly ordered: boolean;
      readonly span: Span;
    };

export interface CaseNode {
  readonly name: Name;
  readonly fields: readonly TypedName[];
}

export type TypeArgument =
  | { readonly kind: "type"; readonly type: TypeNode }
  | { readonly kind: "size"; readonly size: Expression };

export interface TypedName {
  /** The keyword in `ghost name: Type`, which only a field of a message may have. */
  readonly ghost?: { readonly span: Span };
  readonly name: Name;
  readonly type: TypeNode;
}

/** `name.part = e`, `name: e` or `[key]: e`. Both separators have the same meaning. */
export interface Setting {
  readonly target:
    | { readonly kind: "path"; readonly names: readonly Name[] }
    | { readonly kind: "key"; readonly key: Expression };
  readonly separator: ":" | "=";
  readonly value: Expression;
  readonly span: Span;
}
