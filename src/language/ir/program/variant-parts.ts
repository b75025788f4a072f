/**
 * The parts of a model as a variant sees them: what they are called when they are changed, and the passages in the text at
 * which they stand. A passage remembers what stood there before, so that a variant can be shown beside its base.
 */
import { type Diagnostic, type Span, spanText } from "../../../base/source/index.ts";
import type { Declaration, HandlerEvent, RemovalTarget, TaskStep } from "../../syntax/tree.ts";
import type { Removed } from "../model/model.ts";

/** What can be replaced, removed and added. */
export type ModelPart = Declaration | TaskStep;

export interface Passage {
  /** What stands there: nothing where it was removed, several where a message has several handlers. */
  readonly now: readonly ModelPart[];
  /** What stood there before, the oldest first. */
  readonly before: readonly Former[];
  /** The passages in a process or a task that was opened again. */
  readonly within?: readonly Passage[];
}

export interface Former {
  readonly parts: readonly ModelPart[];
  /** The model that said so. */
  readonly model: string;
  /** The edit that took it away. */
  readonly span: Span;
  /** Why it was removed; absent when it was replaced. */
  readonly because?: string;
}

/** How a variant came about. */
export interface Derivation {
  /** The model that it is `from`. */
  readonly base: string;
  readonly passages: readonly Passage[];
  /** Replacements that change nothing. */
  readonly warnings: readonly Diagnostic[];
}

export const passageOf = (part: ModelPart): Passage => ({ now: [part], before: [] });
export const partsIn = (passages: readonly Passage[]): readonly ModelPart[] => passages.flatMap(({ now }) => now);

export const kindOf = (part: ModelPart): Declaration["kind"] | "step" => ("kind" in part ? part.kind : "step");

/** `becomeLeader`, `on Vote`, `fault loss`; nothing for what has no name. */
export function partName(part: ModelPart): string | undefined {
  if (!("kind" in part)) return part.name.text;
  switch (part.kind) {
    case "handler":
    case "fault":
    case "satisfies":
    case "refines":
      return targetName(part);
    case "network":
      // One carries what no other does.
      return ["network", ...part.carries.map(({ text }) => text).sort()].join(" ");
    case "assume":
    case "fair":
    case "terminal":
    case "constraint":
    case "initially":
      return undefined;
    default:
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
      return `${target.kind} ${target.target.text}`;
  }
}

function eventName(event: HandlerEvent): string {
  if (event.kind === "message") return event.message.text;
  return event.kind === "round" && event.index ? `round ${spanText(event.index.span)}` : event.kind;
}

/** Where the name stands. */
export function nameSpan(part: ModelPart | RemovalTarget, otherwise: Span): Span {
  if ("name" in part) return part.name.span;
  if (!("kind" in part)) return otherwise;
  if (part.kind === "fault") return part.fault.span;
  if (part.kind === "satisfies" || part.kind === "refines") return part.target.span;
  return part.kind === "handler" && part.event.kind === "message" ? part.event.message.span : otherwise;
}

/** Where a text stands, what is said about it, and how its signs are spelt. */
const besides = new Set(["span", "doc", "symbol", "leading"]);

/** Whether two trees say the same, whatever their layout. */
export function saysTheSame(left: unknown, right: unknown): boolean {
  const text = (tree: unknown) => JSON.stringify(tree, (key, value) => (besides.has(key) ? undefined : value));
  return text(left) === text(right);
}

/** What is left out, with the reasons: `apply`, `Server.apply`. */
export function removals(passages: readonly Passage[], owner = ""): readonly Removed[] {
  return passages.flatMap(({ now, before, within }) => [
    ...before.flatMap(({ parts, model, because, span }) =>
      because === undefined
        ? []
        : [{ name: `${owner}${(parts[0] && partName(parts[0])) ?? ""}`, model, because, span }],
    ),
    ...(within ? removals(within, `${(now[0] && partName(now[0])) ?? ""}.`) : []),
  ]);
}
