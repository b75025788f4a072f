/** Objects, and what is left of a history once it is written out as variables and statements: enough to tell of it on a card. */
import type { Span } from "../../../base/source/index.ts";
import type { Expr, Stmt } from "./code.ts";
import type { Define, Local, Variable } from "./declarations.ts";

/** A sequential specification. Its fields and results are variables of no model. */
export interface TypedObject {
  readonly name: string;
  readonly fields: readonly Variable[];
  readonly operations: readonly TypedOperation[];
  readonly span: Span;
}

export interface TypedOperation {
  readonly name: string;
  readonly parameters: readonly Local[];
  /** What `return` assigns before it leaves. */
  readonly result?: Variable;
  readonly body: readonly Stmt[];
  readonly span: Span;
}

export interface ModelHistory {
  readonly name: string;
  /** With the operations that the model invokes. A *call* is a case for each of them, with its arguments. */
  readonly object: TypedObject;
  /** What it holds at first: a record of its fields. */
  readonly initial: Expr;
  /**
   * (holds, call): None where that can't be done, or else `{ holds, effect }`. An *effect* is a case: the first stands for none
   * yet, each of the others for a type of results, or for having no result.
   */
  readonly perform: Define;
  /** The name that every `linearizable` of this history binds, by which it is found in a formula. */
  readonly witness: Local;
  /** By the last statement of each `invoke` and `respond`: whose it is, and the call or the answer. */
  readonly events: ReadonlyMap<Stmt, ClientEvent>;
  readonly span: Span;
}

export interface ClientEvent {
  readonly kind: "invoke" | "respond";
  readonly client: Expr;
  /** The call; or the answer, once for each operation that it is a result of. */
  readonly values: readonly { readonly operation: TypedOperation; readonly value: Expr }[];
}
