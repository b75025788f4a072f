/**
 * Records where the size of a type or process is written, so that a message can name the parameter that limits a value.
 * It is kept apart from the types, which are compared and stored by structure.
 */
import type { Span } from "../../../base/source/index.ts";
import type { ProcessKind, Type } from "./types.ts";

interface DeclaredSize {
  /** The type expression: `Seq<Entry, MaxLog>`. */
  readonly declaration: Span;
  /** The part of it that gives the size: `MaxLog`. */
  readonly size: Span;
}

const sizes = new WeakMap<Type | ProcessKind, DeclaredSize>();

export function recordSize(type: Type | ProcessKind, declared: DeclaredSize): void {
  sizes.set(type, declared);
}

/** Undefined for a type that was inferred, or that has no size of its own. */
export const declaredSizeOf = (type: Type | ProcessKind): DeclaredSize | undefined => sizes.get(type);
