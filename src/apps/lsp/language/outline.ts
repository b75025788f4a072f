/** Computes a file's outline (its declarations as written) and its code lenses (the runnable items). */
import type { Span } from "../../../base/source/index.ts";
import type { Declaration, Edit, File, TaskStep, VariantEdit } from "../../../language/syntax/index.ts";
import { declaredSymbol, kindOfRole, type SpecSymbol, valuesOfTypeNode } from "./symbols.ts";
import type { Lens, OutlineItem, SymbolKind } from "./types.ts";

const rangeOf = ({ start, end }: Span) => ({ start, end });

function item(
  name: string,
  at: Span,
  kind: SymbolKind,
  detail: string,
  span: Span,
  parts: readonly OutlineItem[] = [],
): OutlineItem {
  return {
    name,
    kind,
    detail,
    ...rangeOf(span),
    nameRange: rangeOf(at),
    children: parts.toSorted((a, b) => a.start - b.start),
  };
}

export const outlineOf = (file: File | undefined): readonly OutlineItem[] =>
  file?.units.map(({ name, kind, span, declarations, variant }) =>
    item(name.text, name.span, "unit", kind, span, [...declarations, ...(variant?.edits ?? [])].flatMap(itemsOf)),
  ) ?? [];

function symbolItem({ name, role, span, node, parts = [] }: SpecSymbol): OutlineItem {
  const whole = node?.span ?? span!;
  const values = node && "definition" in node && node.definition ? valuesOfTypeNode(node.definition) : [];
  const words = whole.source.text.slice(whole.start, span!.start).trim().replace(/\s+/g, " ");
  return item(name, span!, kindOfRole[role], words, whole, [...parts, ...values].map(symbolItem));
}

function itemsOf(node: Declaration | VariantEdit | TaskStep | Edit<TaskStep>): readonly OutlineItem[] {
  const { span } = node;
  if (!("kind" in node)) return [item(node.name.text, node.name.span, "action", "step", span)];
  const firstWord = (word: string): Span => ({ ...span, end: span.start + word.length });
  switch (node.kind) {
    case "remove":
      return [];
    case "replace":
      return itemsOf(node.by).map((one) => ({ ...one, ...rangeOf(span), detail: `replace ${one.detail}` }));
    case "process":
    case "open process": {
      const parts = [...node.body, ...("edits" in node ? node.edits : [])].flatMap(itemsOf);
      return [item(node.name.text, node.name.span, "process", "process", span, parts)];
    }
    case "open task":
      return [
        item(node.name.text, node.name.span, "action", "task", span, [...node.steps, ...node.edits].flatMap(itemsOf)),
      ];
    case "handler": {
      const { event } = node;
      const about = event.kind === "message" ? event.message : { text: event.kind, span: firstWord("on") };
      return [item(`on ${about.text}`, about.span, "action", "handler", span)];
    }
    case "after": {
      const { isEvent, name } = node.target;
      return [item(`after ${isEvent ? "on " : ""}${name.text}`, name.span, "action", "ghost update", span)];
    }
    case "network":
      return [item(node.discipline, firstWord("network"), "network", "network", span)];
    case "fault":
      return [item(node.fault.text, node.fault.span, "action", "fault", span)];
    case "satisfies":
    case "refines":
      return [item(node.target.text, node.target.span, "property", node.kind, span)];
    default:
      return declaredSymbol(node).map(symbolItem);
  }
}

export const lensesOf = (file: File | undefined): readonly Lens[] =>
  file?.units.flatMap((unit) =>
    [unit, ...unit.declarations.filter((node) => node.kind === "check" || node.kind === "run")].map(
      ({ kind, name }) => ({
        ...rangeOf(name.span),
        kind: kind === "run" ? "scenario" : kind,
        unit: unit.name.text,
        name: name.text,
      }),
    ),
  ) ?? [];
