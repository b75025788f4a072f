/** Syntax tree nodes for model variants: `model B from A` and its edits of A. */
import type { Span } from "../../../base/source/index.ts";
import type { CodeDeclaration, Declaration, FieldDeclaration, HandlerEvent, TaskStep } from "./declarations.ts";
import type { Name, Text } from "./names.ts";

/** A variant's edits of its base. New declarations are in the unit's ordinary `declarations`. */
export interface VariantEdits {
  readonly base: Name;
  readonly edits: readonly VariantEdit[];
}

export type VariantEdit = Edit<Declaration> | OpenedProcess | OpenedTask;
export type ProcessEdit = Edit<FieldDeclaration | CodeDeclaration> | OpenedTask;

/** An edit of a declaration in the base, which is identified by name. */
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
  /** The preceding `///` lines, joined by newlines. */
  readonly doc?: string;
  readonly span: Span;
}

/** Identifies the declaration to remove. An unnamed declaration is identified by its event, fault or target. */
export type RemovalTarget =
  | { readonly kind: "name"; readonly name: Name }
  | { readonly kind: "handler"; readonly event: HandlerEvent }
  | { readonly kind: "fault"; readonly fault: Name }
  | { readonly kind: "satisfies" | "refines"; readonly target: Name };

/** `process Server { … }` without `as`: reopens the base's process to add or edit declarations. */
export interface OpenedProcess {
  readonly kind: "open process";
  readonly name: Name;
  readonly body: readonly (FieldDeclaration | CodeDeclaration)[];
  readonly edits: readonly ProcessEdit[];
  readonly doc?: string;
  readonly span: Span;
}

/** `task copy { replace step read { … } }`. A task that has only new steps is an ordinary declaration. */
export interface OpenedTask {
  readonly kind: "open task";
  readonly name: Name;
  readonly steps: readonly TaskStep[];
  readonly edits: readonly Edit<TaskStep>[];
  readonly doc?: string;
  readonly span: Span;
}
