/**
 * Attributes errors in inherited code to a variant's edits. Such an error is located in a base model that is valid on
 * its own, so the edit that probably caused it is added as a related location.
 */
import { type Diagnostic, type Span, spanText, wordsOfText } from "../../../base/source/index.ts";
import type { Unit } from "../../syntax/tree.ts";
import { type DeclarationSlot, type Derivation, type ModelPart, nameSpan, partName } from "./variant-parts.ts";

/** A declaration that the variant adds, replaces or removes. */
interface Change {
  /** The name of the declaration. */
  readonly name: string;
  readonly words: ReadonlySet<string>;
  readonly span: Span;
  readonly message: string;
}

const within = (inner: Span, outer: Span): boolean =>
  inner.source === outer.source && inner.start >= outer.start && inner.end <= outer.end;

/**
 * Adds the probable cause to each diagnostic that is located in the base's code. Errors that the base also has on its
 * own (`ofBase`) are left unchanged.
 */
export function blameChanges(
  diagnostics: readonly Diagnostic[],
  unit: Unit,
  derivation: Derivation | undefined,
  ofBase: () => readonly Diagnostic[],
): readonly Diagnostic[] {
  if (!derivation || diagnostics.length === 0) return diagnostics;
  const own = new Set(ofBase().map(keyOf));
  return diagnostics.map((item) => (own.has(keyOf(item)) ? item : blameChange(item, unit, derivation)));
}

const keyOf = ({ span, message }: Diagnostic): string => `${span?.source.path} ${span?.start} ${message}`;

function blameChange(diagnostic: Diagnostic, unit: Unit, derivation: Derivation): Diagnostic {
  const { span, message, related = [] } = diagnostic;
  const inherited = span && partAround(span, derivation.slots);
  if (!inherited || within(span, unit.span)) return diagnostic;
  const changes = changesOf(derivation.slots, unit.span);
  const near = new Set(wordsOfText(`${spanText(span)} ${message}`));
  const around = new Set(wordsOfText(spanText(inherited.span)));
  const guesses: readonly ((change: Change) => boolean)[] = [
    ({ name }) => near.has(name),
    ({ words }) => [...near].some((word) => words.has(word)),
    ({ name }) => around.has(name),
  ];
  for (const guess of guesses) {
    const suspects = changes.filter(guess);
    if (suspects.length > 0) return { ...diagnostic, related: [...related, ...suspects.slice(0, 3)] };
  }
  const whole = { span: unit.name.span, message: `caused by a change in this variant of ${derivation.base}` };
  return { ...diagnostic, related: [...related, whole] };
}

/** The innermost declaration that contains `span`. */
function partAround(span: Span, slots: readonly DeclarationSlot[]): ModelPart | undefined {
  for (const { now, within: inner } of slots) {
    const found = (inner && partAround(span, inner)) ?? now.find((part) => within(span, part.span));
    if (found) return found;
  }
  return undefined;
}

function changesOf(slots: readonly DeclarationSlot[], variant: Span): readonly Change[] {
  return slots.flatMap((slot): readonly Change[] => {
    const own = slot.before.filter((former) => within(former.span, variant));
    const changed = own.map(({ parts, span, because }): Change => {
      const name = bareName(parts[0]);
      // The words that the edit removed, such as the cases of a type.
      const kept = new Set(slot.now.flatMap((part) => wordsOfText(spanText(part.span))));
      const words = new Set(
        parts.flatMap((part) => wordsOfText(spanText(part.span))).filter((word) => !kept.has(word)),
      );
      const verb = because === undefined ? "replaced" : "removed";
      return { name, words, span: nameIn(span, name), message: `\`${name}\` is ${verb} here` };
    });
    const added = own.length > 0 ? [] : slot.now.filter((part) => within(part.span, variant));
    const isNew = added.map((part): Change => {
      const name = bareName(part);
      return { name, words: new Set(), span: nameSpan(part, part.span), message: `\`${name}\` is added here` };
    });
    return [...changed, ...(slot.within ? changesOf(slot.within, variant) : isNew)];
  });
}

/** `Vote` for `on Vote`. */
const bareName = (part: ModelPart | undefined): string => wordsOfText((part && partName(part)) ?? "").at(-1) ?? "";

/** The span of `name` within the text of an edit. */
function nameIn(span: Span, name: string): Span {
  const at = name === "" ? -1 : spanText(span).indexOf(name);
  return at < 0 ? span : { ...span, start: span.start + at, end: span.start + at + name.length };
}
