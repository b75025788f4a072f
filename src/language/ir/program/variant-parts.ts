/**
 * The parts of a model that a variant can edit, their names, and the slots that hold them. A slot is a position in the
 * model's list of declarations. It records its earlier contents, so that a variant can be displayed next to its base.
 */
import { type Diagnostic, type Span, spanText } from "../../../base/source/index.ts";
import type { Cites, Declaration, HandlerEvent, RemovalTarget, TaskStep } from "../../syntax/tree.ts";
import type { Removed } from "../model/model.ts";
import { qualifiedAt } from "./component-names.ts";

/** Anything that can be replaced, removed or added. */
export type ModelPart = Declaration | TaskStep;

export interface DeclarationSlot {
  /** The current contents: empty after a removal, and several if a message has several handlers. */
  readonly now: readonly ModelPart[];
  /** The earlier contents, oldest first. */
  readonly before: readonly FormerContents[];
  /** The slots inside a reopened process or task. */
  readonly within?: readonly DeclarationSlot[];
}

export interface FormerContents {
  readonly parts: readonly ModelPart[];
  /** The model that declared them. */
  readonly model: string;
  /** The edit that replaced or removed them. */
  readonly span: Span;
  /** The reason for a removal. Absent for a replacement. */
  readonly because?: string;
}

/** Records how a variant was derived from its base. */
export interface Derivation {
  /** The name of the base model. */
  readonly base: string;
  readonly slots: readonly DeclarationSlot[];
  /** Warnings about replacements that change nothing. */
  readonly warnings: readonly Diagnostic[];
}

export const slotOf = (part: ModelPart): DeclarationSlot => ({ now: [part], before: [] });
export const partsIn = (slots: readonly DeclarationSlot[]): readonly ModelPart[] => slots.flatMap(({ now }) => now);

/** What the edits have replaced or removed, also inside processes and tasks. */
export const editsIn = (slots: readonly DeclarationSlot[]): readonly FormerContents[] =>
  slots.flatMap(({ before, within = [] }) => [...before, ...editsIn(within)]);

/** Gives a property without citations those of the model that declares it. */
export const cited = <Part extends ModelPart>(part: Part, cites: readonly Cites[]): Part =>
  "form" in part && part.cites.length === 0 ? { ...part, cites } : part;

export const kindOf = (part: ModelPart): Declaration["kind"] | "step" => ("kind" in part ? part.kind : "step");

/**
 * The name by which an edit refers to `part`: `becomeLeader`, `on Vote`, `fault loss`. Undefined for unnamed
 * declarations.
 */
export function partName(part: ModelPart): string | undefined {
  if (!("kind" in part)) return part.name.text;
  switch (part.kind) {
    case "handler":
    case "fault":
    case "satisfies":
    case "refines":
      return targetName(part);
    case "network":
      // A network is identified by its `carries` list, since no two networks carry the same message.
      return ["network", ...part.carries.map(({ text }) => text).sort()].join(" ");
    case "proof":
      // A proof and a check may have the same name.
      return `proof ${part.name.text}`;
    case "after":
    case "assume":
    case "fair":
    case "terminal":
    case "constraint":
    case "initially":
      return undefined;
    default:
      // This does not compile for a kind of declaration that has no name.
      return part.name.text;
  }
}

export function targetName(target: RemovalTarget): string {
  switch (target.kind) {
    case "name":
      return target.name.text;
    case "handler":
      return `on ${eventName(target.event)}`;
    case "fault":
      return `fault ${target.fault.text}`;
    case "satisfies":
    case "refines":
      return `${target.kind} ${qualifiedAt(target.target.text, target.target.span)}`;
  }
}

function eventName(event: HandlerEvent): string {
  if (event.kind === "message") return event.message.text;
  return event.kind === "round" && event.index ? `round ${spanText(event.index.span)}` : event.kind;
}

/** The span of the name, or `otherwise` if there is none. */
export function nameSpan(part: ModelPart | RemovalTarget, otherwise: Span): Span {
  if ("name" in part) return part.name.span;
  if (!("kind" in part)) return otherwise;
  if (part.kind === "fault") return part.fault.span;
  if (part.kind === "satisfies" || part.kind === "refines") return part.target.span;
  return part.kind === "handler" && part.event.kind === "message" ? part.event.message.span : otherwise;
}

/** The removed declarations (`apply`, `Server.apply`), with their reasons. */
export function removals(slots: readonly DeclarationSlot[], owner = ""): readonly Removed[] {
  return slots.flatMap(({ now, before, within }) => [
    ...before.flatMap(({ parts, model, because, span }) =>
      because === undefined
        ? []
        : [{ name: `${owner}${(parts[0] && partName(parts[0])) ?? ""}`, model, because, span }],
    ),
    ...(within ? removals(within, `${owner}${(now[0] && partName(now[0])) ?? ""}.`) : []),
  ]);
}
