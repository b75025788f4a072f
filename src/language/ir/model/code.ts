/**
 * Statements and expressions of the typed model. Every name is resolved to what it means, every node has its type and the
 * span that it came from. `model.ts` says how actions use them.
 */
import type { Span } from "../../../base/source/index.ts";
import type { BitFunction } from "./bits.ts";
import type { Action, Binder, Define, Local, Message, Procedure, Variable } from "./declarations.ts";
import type { Type } from "./types.ts";

// ------------------------------------------------------------------------------------------------------ statements

/** A place that can be assigned: a variable (of a member), then a path into its value. */
export type Place = {
  readonly root: { readonly variable: Variable; readonly owner?: Expr };
  readonly path: readonly PathStep[];
  readonly type: Type;
  readonly span: Span;
};

/** `.field` of a record (tuples: "0", "1", …) or `[key]` of a map or a sequence (from 1). */
export type PathStep =
  | { readonly kind: "field"; readonly name: string; readonly span: Span }
  | { readonly kind: "index"; readonly index: Expr; readonly span: Span };

export type Stmt =
  | { readonly kind: "assign"; readonly place: Place; readonly value: Expr; readonly span: Span }
  /** The local is in scope to the end of the list of statements. */
  | { readonly kind: "let"; readonly local: Local; readonly value: Expr; readonly span: Span }
  | {
      readonly kind: "if";
      readonly condition: Expr;
      readonly then: readonly Stmt[];
      readonly otherwise: readonly Stmt[];
      readonly span: Span;
    }
  | {
      readonly kind: "match";
      readonly subject: Expr;
      readonly arms: readonly MatchArm<readonly Stmt[]>[];
      readonly span: Span;
    }
  /** In the order of values; `unordered`: over members that have none, so that its effect must not depend on one. */
  | {
      readonly kind: "for";
      readonly binders: readonly Binder[];
      readonly where?: Expr;
      readonly body: readonly Stmt[];
      readonly unordered: boolean;
      readonly span: Span;
    }
  /** One branch for every choice; the rest of the block runs inside it when it was written without a body. */
  | {
      readonly kind: "pick";
      readonly binders: readonly Binder[];
      readonly where?: Expr;
      readonly body: readonly Stmt[];
      readonly span: Span;
    }
  /** To every member of `to` (a set of processes, or one process). `message.fields` order. */
  | {
      readonly kind: "send";
      readonly message: Message;
      readonly fields: readonly Expr[];
      readonly from: Expr;
      readonly to: Expr;
      readonly span: Span;
    }
  | { readonly kind: "require"; readonly condition: Expr; readonly span: Span }
  | { readonly kind: "assert"; readonly condition: Expr; readonly why: string; readonly span: Span }
  /** Runs the procedure's body with parameters bound; `leave` in it ends the procedure only. */
  | { readonly kind: "call"; readonly procedure: Procedure; readonly arguments: readonly Expr[]; readonly span: Span }
  /** Ends the innermost procedure, or the step. */
  | { readonly kind: "leave"; readonly span: Span };

/** `caseIndex` into the cases of the subject's type (options: 0 None, 1 Some); undefined for `_`. `_` binds undefined. */
export interface MatchArm<T> {
  readonly caseIndex?: number;
  readonly binds: readonly (Local | undefined)[];
  readonly body: T;
}

// ----------------------------------------------------------------------------------------------------- expressions

export type ArithmeticOperator = "+" | "-" | "*" | "div" | "mod"; // Euclidean div and mod
export type ComparisonOperator = "=" | "!=" | "<" | "<=" | ">" | ">="; // < also on ordered members, by declaration
export type SetOperator = "in" | "notin" | "subset" | "union" | "intersect" | "minus"; // bags: union adds, minus subtracts
export type LogicOperator = "and" | "or" | "implies" | "iff"; // short-circuit, left to right

export type TemporalOperator = "always" | "eventually" | "until" | "leadsto" | "canReach";

/** Actions by name, known once all are lowered; of one member if `process` is given. */
export interface ActionReference {
  readonly actions: () => readonly Action[];
  readonly process?: Expr;
}

interface Typed {
  readonly type: Type;
  readonly span: Span;
}

/** A new kind belongs into one of these families: walks that treat a family alike then need not know its members. */
export type Expr = Connective | StateRead | TemporalFormula | Plain;

/** Makes a truth of truths, where its type is Bool: what is claimed of the whole says something about the parts. */
export type Connective = Typed &
  (
    | { readonly kind: "not"; readonly operand: Expr }
    /** `and` and `or` are n-ary, the others have two operands. */
    | { readonly kind: "logic"; readonly operator: LogicOperator; readonly operands: readonly Expr[] }
    | {
        readonly kind: "quantifier";
        readonly quantifier: "forall" | "exists";
        readonly binders: readonly Binder[];
        readonly body: Expr;
      }
    | { readonly kind: "if"; readonly condition: Expr; readonly then: Expr; readonly otherwise: Expr }
    | { readonly kind: "match"; readonly subject: Expr; readonly arms: readonly MatchArm<Expr>[] }
    /** A define, with the member that it is about. */
    | { readonly kind: "apply"; readonly define: Define; readonly self?: Expr; readonly arguments: readonly Expr[] }
    /** In a step: the value before it. In a step invariant: in the state that the step left. Locals keep their values. */
    | { readonly kind: "old"; readonly operand: Expr }
  );

/** Looks at the state itself, not only through its parts. */
export type StateRead = Typed &
  (
    | { readonly kind: "urgent" } // some urgent action is enabled: tick waits for it
    /** A state variable; `owner` for those of a process. */
    | { readonly kind: "read"; readonly variable: Variable; readonly owner?: Expr }
    /** network set: some envelope with these fields was sent; absent fields, sender and receiver match anything. Always true of a byzantine sender that may forge it. */
    | {
        readonly kind: "sent";
        /** `inFlight(…)`: such an envelope is in the network now, on any network. Forgeries do not count. It may become false again. */
        readonly inFlight?: true;
        readonly message: Message;
        readonly fields: readonly (Expr | undefined)[];
        readonly from?: Expr;
        readonly to?: Expr;
      }
    /** Rounds: what self received of `message` this round, a map from senders to options of its fields as a record. */
    | { readonly kind: "inbox"; readonly message: Message }
    /** Some branch of one of these actions completes now, for this member if `process` is given. */
    | { readonly kind: "enabled"; readonly actions: () => readonly Action[]; readonly process?: Expr }
  );

/** Speaks about behaviours: `temporal.ts` takes it apart, and no evaluator ever sees it. */
export type TemporalFormula = Typed &
  (
    | { readonly kind: "temporal"; readonly operator: TemporalOperator; readonly operands: readonly Expr[] }
    /** The step taken from here is one of these actions. */
    | { readonly kind: "taken"; readonly references: readonly ActionReference[] }
  );

/** A value made of the values of its parts. */
type Plain = Typed &
  (
    | { readonly kind: "literal"; readonly value: boolean | number }
    /** A member of a process kind or a symmetric type. */
    | { readonly kind: "member"; readonly name: string }
    | { readonly kind: "self" }
    | { readonly kind: "local"; readonly local: Local }
    /** What is stored must lie in this node's type: a value out of range or over capacity is a model error. */
    | { readonly kind: "checked"; readonly operand: Expr }
    /** A case of a variant or of an option (0 None, 1 Some). */
    | { readonly kind: "construct"; readonly caseIndex: number; readonly arguments: readonly Expr[] }
    | { readonly kind: "record"; readonly fields: readonly { readonly name: string; readonly value: Expr }[] }
    /** A "set" whose type is a bag is a bag: its items count as often as they are written. */
    | { readonly kind: "tuple" | "set" | "sequence"; readonly items: readonly Expr[] }
    /** All values of a type, as a set: `Server`, `Claim`, `1..3` where its ends are constant. */
    | { readonly kind: "domain"; readonly of: Type }
    /** low..high as a set; empty when low > high. */
    | { readonly kind: "range"; readonly low: Expr; readonly high: Expr }
    | { readonly kind: "setOf"; readonly value: Expr; readonly binders: readonly Binder[]; readonly where?: Expr }
    /** Total over the key's type, or it is a model error. */
    | {
        readonly kind: "mapOf";
        readonly key: Expr;
        readonly value: Expr;
        readonly binders: readonly Binder[];
        readonly where?: Expr;
      }
    | { readonly kind: "sequenceOf"; readonly value: Expr; readonly binders: readonly Binder[]; readonly where?: Expr }
    /** How many, or the sum of `value` over, the assignments of the binders that satisfy `where` (values are not merged). */
    | {
        readonly kind: "aggregate";
        readonly operator: "count" | "sum";
        readonly value?: Expr;
        readonly binders: readonly Binder[];
        readonly where?: Expr;
      }
    | { readonly kind: "choose"; readonly binder: Binder; readonly where?: Expr }
    | { readonly kind: "is"; readonly operand: Expr; readonly caseIndex: number }
    /** `.name` of a record; of a tuple by position "0", "1", …; `.value` of an option is `valueOf`. */
    | { readonly kind: "field"; readonly record: Expr; readonly name: string }
    | { readonly kind: "valueOf"; readonly option: Expr }
    /** `.name` of a variant; a model error where the case at hand has no such field. */
    | { readonly kind: "caseField"; readonly operand: Expr; readonly name: string }
    /** map[key]; seq[i] from 1; bag[item] is its multiplicity. */
    | { readonly kind: "index"; readonly collection: Expr; readonly index: Expr }
    /** seq[low..high], clipped to what is there; empty when low > high. */
    | { readonly kind: "slice"; readonly sequence: Expr; readonly low: Expr; readonly high: Expr }
    | { readonly kind: "negate"; readonly operand: Expr }
    | { readonly kind: "arithmetic"; readonly operator: ArithmeticOperator; readonly left: Expr; readonly right: Expr }
    | { readonly kind: "compare"; readonly operator: ComparisonOperator; readonly left: Expr; readonly right: Expr }
    | { readonly kind: "setOperation"; readonly operator: SetOperator; readonly left: Expr; readonly right: Expr }
    /** `e with { path: v }`: a copy with these places changed. */
    | {
        readonly kind: "with";
        readonly base: Expr;
        readonly changes: readonly { readonly path: readonly PathStep[]; readonly value: Expr }[];
      }
    | { readonly kind: "builtin"; readonly name: Builtin; readonly arguments: readonly Expr[] }
  );

export type Builtin =
  | "len" // of a set, sequence, map or bag
  | "min"
  | "max" // of two integers or more; or of one non-empty set of integers
  | "abs"
  | "subsets" // of a set
  | "isQuorum" // (set, of): more than half of `of`
  | "sum" // of a set of integers
  | "index" // of an ordered member
  | "memberAt" // (i): the member of `type` with that index; model error if there is none
  | "head"
  | "last"
  | "tail" // of a sequence; model error on an empty one
  | "indexOf" // (sequence, item): its first place, from 1; model error if it has none
  | "concat" // `q + r`
  | BitFunction // of two integers; model error on a negative one
  | "toSet" // the items of a sequence or bag
  | "append"
  | "insert"
  | "remove"; // (collection, item): sequences, sets and bags; what the statements do
