/** What an editor learns from a lowering: whatever about a name depends on types. It is told also where there are mistakes. */
import type { Span } from "../../../base/source/index.ts";
import type { Expression, HistoryDeclaration, MappingDeclaration, Name } from "../../syntax/tree.ts";
import type { Type } from "../model/types.ts";

/** While somebody listens, the fields and cases of types know where they were written. */
export interface LoweringListener {
  expression(node: Expression, type: Type, expected: Type | undefined): void;
  hasHeardOf(node: Expression): boolean;
  /** Of a written type, a local's name, or the word that members of a process are called by. */
  typed(span: Span, type: Type): void;
  constant(parameter: Name, value: number | boolean): void;
  /** The name at `span` is looked up among the fields of `owner`, or among its cases. */
  field(span: Span, owner: Type): void;
  case(span: Span, owner: Type): void;
  /** Values of both stand in one place, so records in them must keep the same fields. */
  met(one: Type, other: Type): void;
  /** `with` does not mention this name of the other unit: it stands for what is called so here. */
  namesake(node: MappingDeclaration | HistoryDeclaration, name: Name, type?: Type): void;
}
