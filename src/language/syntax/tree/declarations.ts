/** Syntax tree nodes for declarations. */
import type { Span } from "../../../base/source/index.ts";
import type { Binder, Comprehension, Expression, MessageValue, Setting, TypedName, TypeNode } from "./expressions.ts";
import type { Cites, Name, Text } from "./names.ts";
import type { Block } from "./statements.ts";

export type Declaration =
  | ParamDeclaration
  | AssumeDeclaration
  | TypeDeclaration
  | MessageDeclaration
  | NetworkDeclaration
  | FieldDeclaration
  | ProcessDeclaration
  | CodeDeclaration
  | FaultDeclaration
  | FairDeclaration
  | MappingDeclaration
  | PropertyDeclaration
  | ConditionDeclaration
  | ObjectDeclaration
  | HistoryDeclaration
  | IncludeDeclaration
  | CheckDeclaration
  | ProofDeclaration
  | RunDeclaration;

interface Declared {
  /** The preceding `///` lines, joined by newlines. */
  readonly doc?: string;
  readonly span: Span;
}

/** `param N: 1..9 = 3`. */
export interface ParamDeclaration extends Declared {
  readonly kind: "param";
  readonly name: Name;
  readonly type?: TypeNode;
  readonly value: Expression;
}

/** `assume N > 1`. */
interface AssumeDeclaration extends Declared {
  readonly kind: "assume";
  readonly condition: Expression;
}

/** `type Role = Follower | Leader`; in a theory also `type Process`, which a model defines. */
export interface TypeDeclaration extends Declared {
  readonly kind: "type";
  readonly name: Name;
  readonly definition?: TypeNode;
}

/** `message Vote { term: Term } from A | B to C`. */
export interface MessageDeclaration extends Declared {
  readonly kind: "message";
  readonly name: Name;
  readonly fields: readonly TypedName[];
  readonly from: readonly Name[];
  readonly to: readonly Name[];
}

/** `network unordered capacity 2 each overflow block carries Put, Get`. */
export interface NetworkDeclaration extends Declared {
  readonly kind: "network";
  readonly discipline: "unordered" | "fifo" | "set" | "synchronous";
  /** `synchronous rounds K`. */
  readonly rounds?: Expression;
  readonly capacity?: Expression;
  /** Whether the capacity applies separately to each message type, sender and receiver. */
  readonly each: boolean;
  readonly overflow?: "drop" | "block" | "bound";
  readonly carries: readonly Name[];
}

/** `durable term: Term = 0`, `state token: Node in Node`, `volatile timer lease: 0..K`. */
export interface FieldDeclaration extends Declared {
  readonly kind: "field";
  readonly storage: "state" | "ghost" | "shared" | "durable" | "volatile";
  readonly timer: boolean;
  /** `durable optional x`: an implementation need not have the field. */
  readonly optional?: true;
  readonly name: Name;
  readonly type: TypeNode;
  /** `= e` gives the initial value, and `in S` allows any element of a set. Absent for a theory's `state`. */
  readonly initial?: { readonly mode: "=" | "in"; readonly symbol: string; readonly value: Expression };
}

/** `process Server as s[1..N] ordered { … }` or `process Coordinator as c { … }`. */
export interface ProcessDeclaration extends Declared {
  readonly kind: "process";
  readonly name: Name;
  /** The prefix of the members' names (`s` for s1, s2, …), or the name of the only member. */
  readonly alias: Name;
  readonly range?: Expression;
  readonly ordered: boolean;
  readonly body: readonly (FieldDeclaration | CodeDeclaration)[];
}

export type CodeDeclaration =
  | HandlerDeclaration
  | ActionDeclaration
  | TaskDeclaration
  | ProcedureDeclaration
  | DefineDeclaration
  | AfterDeclaration
  | LoopInvariantDeclaration;

export type HandlerEvent =
  | { readonly kind: "message"; readonly message: Name; readonly from?: Name }
  | { readonly kind: "round"; readonly index?: Expression }
  | { readonly kind: "restart" };

/** `on Vote from p when … { … }`, `on round 1 { … }`, `on restart { … }`. */
export interface HandlerDeclaration extends Declared {
  readonly kind: "handler";
  readonly event: HandlerEvent;
  readonly guard?: Expression;
  readonly bound?: Expression;
  readonly body: Block;
}

/** `urgent action retry(i in S) when … bound … { … }`. */
export interface ActionDeclaration extends Declared {
  readonly kind: "action";
  readonly urgent: boolean;
  readonly name: Name;
  readonly binders: readonly Binder[];
  readonly guard?: Expression;
  readonly bound?: Expression;
  readonly body: Block;
}

/** `task t { step a { … } step b when … { … } }`. */
export interface TaskDeclaration extends Declared {
  readonly kind: "task";
  readonly shared: boolean;
  readonly name: Name;
  readonly steps: readonly TaskStep[];
}

export interface TaskStep {
  readonly name: Name;
  readonly guard?: Expression;
  readonly bound?: Expression;
  readonly body: Block;
  readonly doc?: string;
  readonly span: Span;
}

/** `procedure stepDown(t: Term) { … }`. */
export interface ProcedureDeclaration extends Declared {
  readonly kind: "procedure";
  readonly name: Name;
  readonly parameters: readonly TypedName[];
  readonly body: Block;
}

/** `define f(x: T): U = e`; `parameters` is absent for `define x = e`. */
export interface DefineDeclaration extends Declared {
  readonly kind: "define";
  readonly name: Name;
  readonly parameters?: readonly TypedName[];
  readonly result?: TypeNode;
  readonly value: Expression;
}

/** The code that a declaration is attached to: `becomeLeader`, or `on Vote` for all handlers of an event. */
export interface CodeTarget {
  readonly isEvent: boolean;
  readonly name: Name;
}

/** `after becomeLeader { … }`: ghost updates that run when the target's body ends. */
export interface AfterDeclaration extends Declared {
  readonly kind: "after";
  readonly target: CodeTarget;
  /** The `p` of `after on Vote from p`. */
  readonly sender?: Name;
  readonly body: Block;
}

/** `loop invariant Copies in on Append for i using A, B: φ`. */
export interface LoopInvariantDeclaration extends Declared {
  readonly kind: "loop invariant";
  readonly name: Name;
  readonly target: CodeTarget;
  readonly variable: Name;
  readonly uses?: readonly Name[];
  readonly formula: Expression;
}

/** `fault crash { atOnce: 1, total: 2 }`. */
interface FaultDeclaration extends Declared {
  readonly kind: "fault";
  readonly fault: Name;
  readonly settings?: readonly Setting[];
}

/** `fair weak a, (b | c) as System, P.on M when F for each from, to`. */
export interface FairDeclaration extends Declared {
  readonly kind: "fair";
  readonly strength: "weak" | "strong";
  readonly targets: readonly FairTarget[];
  readonly when?: Expression;
  readonly forEach: readonly Name[];
}

export interface FairTarget {
  readonly atoms: readonly FairAtom[];
  /** Whether the atoms are parenthesized, which makes them a single fairness condition. */
  readonly grouped: boolean;
  readonly as?: Name;
  readonly span: Span;
}

export type FairAtom =
  | { readonly kind: "name"; readonly process?: Name; readonly name: Name } // Server, timeout, Server.timeout, tick, heal
  | { readonly kind: "on"; readonly process?: Name; readonly message: Name } // Server.on Vote, on Vote
  | { readonly kind: "deliver"; readonly message: Name };

/**
 * `satisfies Consensus only { Agreement } for (i in S) with { … } except A because "…"`, or the same with `refines`.
 */
export interface MappingDeclaration extends Declared {
  readonly kind: "satisfies" | "refines";
  readonly target: Name;
  readonly only?: readonly Name[];
  readonly binders: readonly Binder[];
  readonly mapping: readonly { readonly name: Name; readonly part?: Name; readonly value: Expression }[];
  readonly except: readonly { readonly axiom: Name; readonly because: Text }[];
}

/** `step axiom Integrity cites "…": φ`. */
export interface PropertyDeclaration extends Declared {
  readonly kind: "property";
  readonly modifier?: "step";
  readonly form: "axiom" | "invariant" | "lemma" | "property" | "reachable" | "possible";
  readonly name: Name;
  readonly cites: readonly Cites[];
  /** The names after `using`, which only a lemma has. */
  readonly uses?: readonly Name[];
  readonly formula: Expression;
}

/** `terminal when P`, `constraint P`, `initially P`. */
interface ConditionDeclaration extends Declared {
  readonly kind: "terminal" | "constraint" | "initially";
  readonly condition: Expression;
}

/** `object Register { state v: Value = …; op read(): Value { return v } }`. */
export interface ObjectDeclaration extends Declared {
  readonly kind: "object";
  readonly name: Name;
  readonly fields: readonly FieldDeclaration[];
  readonly operations: readonly {
    readonly name: Name;
    readonly parameters: readonly TypedName[];
    readonly result?: TypeNode;
    readonly body: Block;
    readonly span: Span;
  }[];
}

/** `history ops: Queue by Client with { Capacity = 2 }`. */
export interface HistoryDeclaration extends Declared {
  readonly kind: "history";
  readonly name: Name;
  readonly object: Name;
  readonly by: Name;
  readonly settings?: readonly Setting[];
}

/** `include Log as Data with { Entry = Record, Slots = 2 }`. Linking adds the declarations of `Log` after it. */
export interface IncludeDeclaration extends Declared {
  readonly kind: "include";
  readonly model: Name;
  readonly name: Name;
  readonly settings?: readonly Setting[];
}

export type ExpectedOutcome =
  | { readonly kind: "holds" | "deadlocks"; readonly span: Span }
  /** `violates A or B`: at least one of the properties is violated. */
  | { readonly kind: "violates"; readonly properties: readonly Name[]; readonly span: Span }
  | { readonly kind: "states" | "transitions"; readonly count: number; readonly span: Span };

/** `check small { N = 2 } checks P, Q expect holds, states 288`. */
export interface CheckDeclaration extends Declared {
  readonly kind: "check";
  readonly name: Name;
  /** `for p in S where P`: runs the check once for each combination of parameter values. */
  readonly family?: Comprehension;
  readonly settings: readonly Setting[];
  readonly checks?: readonly Name[];
  readonly outcomes: readonly ExpectedOutcome[];
}

/** `proof default { crash.total = any } proves A, B proves C using D`. */
export interface ProofDeclaration extends Declared {
  readonly kind: "proof";
  readonly name: Name;
  readonly settings: readonly Setting[];
  readonly clauses: readonly ProvesClause[];
}

export interface ProvesClause {
  readonly names: readonly Name[];
  readonly uses?: readonly Name[];
  /** The expressions after `decreases`. */
  readonly ranks?: readonly Expression[];
  readonly span: Span;
}

/** `run name in config with { N = 3 } { s1.timeout; deliver Vote from s1 to s2; expect P }`. */
export interface RunDeclaration extends Declared {
  readonly kind: "run";
  readonly name: Name;
  readonly configuration?: Name;
  readonly settings?: readonly Setting[];
  readonly steps: readonly RunStep[];
}

/** A step of a scenario. `picks` selects among its nondeterministic choices: `s1.vote with { q: s2 }`. */
export type RunTarget =
  | {
      readonly kind: "action"; // s1.timeout, passToken(n2), p1.loop (a task's step)
      readonly process?: Name;
      readonly name: Name;
      readonly arguments: readonly Expression[];
      readonly picks: readonly Setting[];
      readonly span: Span;
    }
  | {
      readonly kind: "message";
      readonly verb: "deliver" | "lose" | "duplicate" | "forge";
      readonly message: MessageValue;
      readonly from?: Expression;
      readonly to?: Expression;
      readonly picks: readonly Setting[];
      readonly span: Span;
    }
  | {
      readonly kind: "environment"; // crash s1, restart s1, pause s1, resume s1, drift {s1}, partition {s1, s2}, heal, tick, round
      readonly verb:
        | "crash"
        | "restart"
        | "pause"
        | "resume"
        | "drift"
        | "disconnect"
        | "partition"
        | "heal"
        | "tick"
        | "round";
      readonly subject?: Expression;
      /** The second side in `partition {s1} from {s2}`. */
      readonly from?: Expression;
      readonly picks: readonly Setting[];
      readonly span: Span;
    };

export type RunStep =
  | { readonly kind: "step"; readonly target: RunTarget; readonly span: Span }
  /** With `isFilter`, it is written `require P`, and discards the states in which P is false. */
  | { readonly kind: "expect"; readonly condition: Expression; readonly isFilter?: true; readonly span: Span }
  | { readonly kind: "expectDisabled"; readonly target: RunTarget; readonly span: Span };
