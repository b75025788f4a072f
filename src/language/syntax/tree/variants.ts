/** Variants as they were written: `model B from A`, and what it changes of A; see `index.ts`. */
import type { Span } from "../../../base/source/index.ts";
import type { CodeDeclaration, Declaration, FieldDeclaration, HandlerEvent, TaskStep } from "./declarations.ts";
import type { Name, Text } from "./names.ts";

/** What a variant changes of its base. What is new stands among the declarations of the unit, written as always. */
export interface VariantEdits {
  readonly base: Name;
  readonly edits: readonly VariantEdit[];
}

export type VariantEdit = Edit<Declaration> | OpenedProcess | OpenedTask;
export type ProcessEdit = Edit<FieldDeclaration | CodeDeclaration> | OpenedTask;

/** A change of something that the base has, found by its name. */
export type Edit<Item> = Replacement<Item> | Removal;

/** `replace procedure becomeLeader() { … }`. */
export interface Replacement<Item> {
  readonly kind: "replace";
  readonly by: Item;
  readonly span: Span;
}

/** `remove apply because "…"`, `remove on Vote because "…"`. */
export interface Removal {
  readonly kind: "remove";
  readonly target: RemovalTarget;
  readonly because: Text;
  /** The `///` lines that stand before it, joined by newlines. */
  readonly doc?: string;
  readonly span: Span;
}

/** What has no name of its own is called by what it is about. */
export type RemovalTarget =
  | { readonly kind: "name"; readonly name: Name }
  | { readonly kind: "handler"; readonly event: HandlerEvent }
  | { readonly kind: "fault"; readonly fault: Name }
  | { readonly kind: "satisfies" | "refines"; readonly target: Name };

/** `process Server { … }`, without `as`: the base's process, with what is new in it and what is changed. */
export interface OpenedProcess {
  readonly kind: "open process";
  readonly name: Name;
  readonly body: readonly (FieldDeclaration | CodeDeclaration)[];
  readonly edits: readonly ProcessEdit[];
  readonly doc?: string;
  readonly span: Span;
}

/** `task copy { replace step read { … } }`. A task whose steps are all new is a declaration as always. */
export interface OpenedTask {
  readonly kind: "open task";
  readonly name: Name;
  readonly steps: readonly TaskStep[];
  readonly edits: readonly Edit<TaskStep>[];
  readonly doc?: string;
  readonly span: Span;
}
