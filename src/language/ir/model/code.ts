/**
 * The statements and expressions of the typed model. All names are resolved, and every node has a type and a source
 * span. `model.ts` describes how actions use them.
 */
import type { Span } from "../../../base/source/index.ts";
import type { BitFunction } from "./bits.ts";
import type { Action, Binder, Define, Local, Message, Procedure, Variable } from "./declarations.ts";
import type { Type } from "./types.ts";

// Statements

/** An assignable location: a variable, its owner if it is a process field, and a path into its value. */
export type Place = {
  readonly root: { readonly variable: Variable; readonly owner?: Expr };
  readonly path: readonly PathStep[];
  readonly type: Type;
  readonly span: Span;
};

/** `.field` of a record (for tuples: "0", "1", …), or `[key]` of a map or a sequence (indexed from 1). */
export type PathStep =
  | { readonly kind: "field"; readonly name: string; readonly span: Span }
  | { readonly kind: "index"; readonly index: Expr; readonly span: Span };

export type Stmt = StmtForm & {
  /** Set for what an `after` or a loop invariant adds to a block. No other statement depends on it. */
  readonly isGhost?: true;
  /** Set for a statement that reads ghosts or other processes' fields, and may because it only asserts and updates ghosts. */
  readonly isObserver?: true;
};

type StmtForm =
  | { readonly kind: "assign"; readonly place: Place; readonly value: Expr; readonly span: Span }
  /** The local is in scope until the end of the statement list. */
  | { readonly kind: "let"; readonly local: Local; readonly value: Expr; readonly span: Span }
  /** Declares a `var`, or assigns to the part of it at `path`. Only the block that declares it can assign to it. */
  | {
      readonly kind: "setLocal";
      readonly local: Local;
      readonly declares: boolean;
      readonly path: readonly PathStep[];
      readonly value: Expr;
      readonly span: Span;
    }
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
  /**
   * Iterates in value order. If `unordered`, it ranges over unordered members, so its effect must not depend on the
   * order.
   */
  | {
      readonly kind: "for";
      readonly binders: readonly Binder[];
      readonly where?: Expr;
      readonly body: readonly Stmt[];
      readonly unordered: boolean;
      /** Only for a loop with one binder, whose domain is a range of integers, and without `where`. */
      readonly invariants?: readonly LoopInvariant[];
      readonly span: Span;
    }
  /** Creates one branch for each choice. For a `pick` written without a body, `body` is the rest of the block. */
  | {
      readonly kind: "pick";
      readonly binders: readonly Binder[];
      readonly where?: Expr;
      readonly body: readonly Stmt[];
      readonly span: Span;
    }
  /** Sends to `to`, which is a process or a set of processes. `fields` are in the order of `message.fields`. */
  | {
      readonly kind: "send";
      readonly message: Message;
      readonly fields: readonly Expr[];
      readonly from: Expr;
      readonly to: Expr;
      readonly span: Span;
    }
  /** Removes every message from `from` to `to` on a `fifo` or `unordered` network. Only `fault disconnect` has it. */
  | { readonly kind: "discard"; readonly network: number; readonly from: Expr; readonly to: Expr; readonly span: Span }
  /** Discards the branch if the condition is false. With `cuts`, the branch counts as cut by a bound instead. */
  | { readonly kind: "require"; readonly condition: Expr; readonly cuts?: true; readonly span: Span }
  | {
      readonly kind: "assert";
      readonly condition: Expr;
      readonly why: string;
      /** The name of the loop invariant that a search evaluates by this statement. A proof must not assume it. */
      readonly checksLoopInvariant?: string;
      readonly span: Span;
    }
  /** Runs the procedure's body with its parameters bound. A `leave` in the body exits only the procedure. */
  | { readonly kind: "call"; readonly procedure: Procedure; readonly arguments: readonly Expr[]; readonly span: Span }
  /** Exits the innermost procedure, or else the step. */
  | { readonly kind: "leave"; readonly span: Span };

/**
 * A formula that holds before each iteration of a loop over `low..high`, and after the loop. Each `old(e)` in it is a
 * local, which a `let` before the loop binds.
 */
export interface LoopInvariant {
  readonly name: string;
  /** Stands for the value of the next iteration in `formula`. After the loop, it is `max(low, high + 1)`. */
  readonly next: Local;
  readonly formula: Expr;
  /** With `using`: the names of the properties that its proof assumes. */
  readonly uses?: readonly string[];
  readonly span: Span;
}

/**
 * `caseIndex` is the index of a case of the subject's type (for options, 0 is None and 1 is Some), or undefined for
 * `_`. An entry of `binds` is undefined for a `_` argument.
 */
export interface MatchArm<T> {
  readonly caseIndex?: number;
  readonly binds: readonly (Local | undefined)[];
  readonly body: T;
}

// Expressions

export type ArithmeticOperator = "+" | "-" | "*" | "div" | "mod"; // `div` and `mod` are Euclidean.
export type OrderOperator = "<" | "<=" | ">" | ">="; // Ordered members compare in declaration order.
export type ComparisonOperator = "=" | "!=" | OrderOperator;
export type SetOperator = "in" | "notin" | "subset" | "union" | "intersect" | "minus"; // On bags, `union` adds counts and `minus` subtracts them.
export type LogicOperator = "and" | "or" | "implies" | "iff"; // Short-circuits from left to right.

export type SizeOperator =
  | ArithmeticOperator
  | ComparisonOperator
  | LogicOperator
  | "not"
  | "negate"
  | "if"
  | "min"
  | "max";

/**
 * A constant expression. It names only arbitrary parameters and `highestIncarnation`: all other parameters are replaced
 * by their values or formulas.
 */
export type Size =
  | number
  | boolean
  | { readonly parameter: string }
  | { readonly operator: SizeOperator; readonly operands: readonly Size[] };

export type TemporalOperator = "always" | "eventually" | "until" | "leadsto" | "canReach" | "initially";

/** A reference to actions by name, resolved after all actions are lowered. `process` restricts it to one member. */
export interface ActionReference {
  readonly actions: () => readonly Action[];
  readonly process?: Expr;
}

interface Typed {
  readonly type: Type;
  readonly span: Span;
}

/**
 * Every expression kind belongs to one of these groups, so a traversal can handle a whole group without listing its
 * kinds.
 */
export type Expr = Connective | StateRead | TemporalFormula | Plain;

/**
 * Expressions that, when their type is Bool, combine boolean operands, so that asserting the whole says something about
 * the operands.
 */
export type Connective = Typed &
  (
    | { readonly kind: "not"; readonly operand: Expr }
    /** `and` and `or` are n-ary, the others have two operands. */
    | { readonly kind: "logic"; readonly operator: LogicOperator; readonly operands: readonly Expr[] }
    | {
        readonly kind: "quantifier";
        readonly quantifier: "forall" | "exists";
        /** Set for `let x = e in φ` with a temporal φ, which is lowered to `forall x in {e}: φ`. */
        readonly isLet?: true;
        readonly binders: readonly Binder[];
        readonly body: Expr;
      }
    | { readonly kind: "if"; readonly condition: Expr; readonly then: Expr; readonly otherwise: Expr }
    | { readonly kind: "match"; readonly subject: Expr; readonly arms: readonly MatchArm<Expr>[] }
    | {
        readonly kind: "letIn";
        /**
         * Set for a comparison of tuples, which is lowered to `let left = … in let right = … in …`. See `asWritten`.
         */
        readonly order?: OrderOperator;
        readonly local: Local;
        readonly value: Expr;
        readonly body: Expr;
      }
    /** A call to a definition. `self` is the process, for a definition declared in a process. */
    | { readonly kind: "apply"; readonly define: Define; readonly self?: Expr; readonly arguments: readonly Expr[] }
    /** The value in the state before the current step. Locals keep their values. */
    | { readonly kind: "old"; readonly operand: Expr }
  );

/** Expressions that read the state directly, and not only through their operands. */
export type StateRead = Typed &
  (
    | { readonly kind: "urgent" } // True if some urgent action is enabled, which blocks `tick`.
    /** A state variable. `owner` is the process, for a process field. */
    | { readonly kind: "read"; readonly variable: Variable; readonly owner?: Expr }
    /**
     * On a `network set`: whether a matching message has been sent. Omitted fields, sender and receiver match anything.
     * Always true for a Byzantine sender that may forge the message. `byzantine/records.ts` replaces the query if
     * that would hide a behaviour.
     */
    | {
        readonly kind: "sent";
        /**
         * `inFlight(…)`: whether a matching message is currently in the network, on any network. Forged messages do not
         * count, and it may become false again.
         */
        readonly inFlight?: true;
        /** `copies(…)`, with `inFlight`: the value is the number of matching messages, including duplicates. */
        readonly copies?: true;
        /**
         * `inFlight(A before B)`, on a `fifo` network: a message matches only if one that matches this pattern is behind
         * it in the same channel.
         */
        readonly before?: { readonly message: Message; readonly fields: readonly (Expr | undefined)[] };
        readonly message: Message;
        readonly fields: readonly (Expr | undefined)[];
        readonly from?: Expr;
        readonly to?: Expr;
      }
    /** The `message` values that `self` received in this round, as a map from senders to optional records. */
    | { readonly kind: "inbox"; readonly message: Message }
    /** Whether some branch of one of these actions can complete in this state, for `process` if it is given. */
    | { readonly kind: "enabled"; readonly actions: () => readonly Action[]; readonly process?: Expr }
  );

/** Temporal expressions. `temporal.ts` translates them to formulas, so they never reach an evaluator. */
export type TemporalFormula = Typed &
  (
    | { readonly kind: "temporal"; readonly operator: TemporalOperator; readonly operands: readonly Expr[] }
    /** Whether the next step is one of these actions. */
    | { readonly kind: "taken"; readonly references: readonly ActionReference[] }
  );

/** Expressions whose value depends only on their operands. */
type Plain = Typed &
  /** `size` is set only when lowering for a proof. Read it with `Sizes.ofLiteral`. */
  (
    | { readonly kind: "literal"; readonly value: boolean | number; readonly size?: Size }
    /** A member of a process type or symmetric type. */
    | { readonly kind: "member"; readonly name: string }
    | { readonly kind: "self" }
    | { readonly kind: "local"; readonly local: Local }
    /**
     * Checks that the operand fits this node's type. A value that is out of range or over capacity is a model error.
     */
    | { readonly kind: "checked"; readonly operand: Expr }
    /** A case of a variant or of an option (0 None, 1 Some). */
    | { readonly kind: "construct"; readonly caseIndex: number; readonly arguments: readonly Expr[] }
    | { readonly kind: "record"; readonly fields: readonly { readonly name: string; readonly value: Expr }[] }
    /** A `set` node with a bag type is a bag literal, and keeps duplicates. */
    | { readonly kind: "tuple" | "set" | "sequence"; readonly items: readonly Expr[] }
    /** The set of all values of a type: `Server`, `Claim`, or a range with constant bounds. */
    | { readonly kind: "domain"; readonly of: Type }
    /** The set low..high, which is empty if low > high. */
    | { readonly kind: "range"; readonly low: Expr; readonly high: Expr }
    | { readonly kind: "setOf"; readonly value: Expr; readonly binders: readonly Binder[]; readonly where?: Expr }
    /** Must cover every value of the key type; otherwise it is a model error. */
    | {
        readonly kind: "mapOf";
        readonly key: Expr;
        readonly value: Expr;
        readonly binders: readonly Binder[];
        readonly where?: Expr;
      }
    | { readonly kind: "sequenceOf"; readonly value: Expr; readonly binders: readonly Binder[]; readonly where?: Expr }
    /**
     * Counts the combinations of the binders that satisfy `where`, or sums `value` over them. Equal values are not
     * merged.
     */
    | {
        readonly kind: "aggregate";
        readonly operator: "count" | "sum";
        readonly value?: Expr;
        readonly binders: readonly Binder[];
        readonly where?: Expr;
      }
    /** `local` starts as `initial`, and becomes `body` for each combination of the binders that satisfies `where`. */
    | {
        readonly kind: "fold";
        readonly local: Local;
        readonly initial: Expr;
        readonly binders: readonly Binder[];
        readonly where?: Expr;
        readonly body: Expr;
      }
    /**
     * A call to one of a group of definitions that call each other; `self` stays the same. The call that enters the
     * group lists it, and has its bodies as parts. Calls within the group have an empty `group`. A traversal therefore
     * ends, and sees all that the outer call can read.
     */
    | {
        readonly kind: "recurse";
        readonly target: () => Define;
        readonly group: readonly Define[];
        readonly arguments: readonly Expr[];
      }
    | { readonly kind: "choose"; readonly binder: Binder; readonly where?: Expr }
    | { readonly kind: "is"; readonly operand: Expr; readonly caseIndex: number }
    /** A record field, or a tuple component ("0", "1", …). The `.value` of an option is `valueOf`. */
    | { readonly kind: "field"; readonly record: Expr; readonly name: string }
    | { readonly kind: "valueOf"; readonly option: Expr }
    /** A field of a variant. It is a model error if the current case has no such field. */
    | { readonly kind: "caseField"; readonly operand: Expr; readonly name: string }
    /** `map[key]`, `seq[i]` (indexed from 1), or `bag[item]`, which is the item's count. */
    | { readonly kind: "index"; readonly collection: Expr; readonly index: Expr }
    /** `seq[low..high]`, clamped to the sequence's bounds. Empty if low > high. */
    | { readonly kind: "slice"; readonly sequence: Expr; readonly low: Expr; readonly high: Expr }
    | { readonly kind: "negate"; readonly operand: Expr }
    | { readonly kind: "arithmetic"; readonly operator: ArithmeticOperator; readonly left: Expr; readonly right: Expr }
    | { readonly kind: "compare"; readonly operator: ComparisonOperator; readonly left: Expr; readonly right: Expr }
    | { readonly kind: "setOperation"; readonly operator: SetOperator; readonly left: Expr; readonly right: Expr }
    /** `e with { path: v }`: a copy with the given components replaced. */
    | {
        readonly kind: "with";
        readonly base: Expr;
        readonly changes: readonly { readonly path: readonly PathStep[]; readonly value: Expr }[];
      }
    | {
        readonly kind: "builtin";
        readonly name: Builtin;
        readonly arguments: readonly Expr[];
        /** For `isQuorum`: the set is known to be a subset of the whole, so it is enough to compare their sizes. */
        readonly isSubset?: true;
      }
  );

export type Builtin =
  | "len" // of a set, sequence, map or bag
  | "min"
  | "max" // of two or more integers, or of a non-empty set of integers
  | "abs"
  | "subsets" // of a set
  | "isQuorum" // (set, of): whether `set` has more than half of the elements of `of`
  | "sum" // of a set of integers
  | "index" // of an ordered member
  | "memberAt" // (i): the member of `type` with that index; model error if there is none
  | "head"
  | "last"
  | "tail" // of a sequence; model error on an empty one
  | "indexOf" // (sequence, item): the first index of the item, from 1; model error if it is absent
  | "concat" // `q + r`
  | BitFunction // of two integers; model error on a negative one
  | "closure" // the transitive closure of a set of pairs
  | "toSet" // the elements of a sequence or bag
  | "append"
  | "insert"
  | "remove"; // (collection, item): the new value for the statement of the same name
