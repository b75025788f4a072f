/**
 * Mistakes in a base's text that its variant makes: the place is in a file which is right by itself, so the change that it
 * does not fit any more is named with it.
 */
import { type Diagnostic, type Span, spanText, wordsOfText } from "../../../base/source/index.ts";
import type { Unit } from "../../syntax/tree.ts";
import { type Derivation, type ModelPart, nameSpan, type Passage, partName } from "./variant-parts.ts";

/** Something that the variant itself says, or leaves out. */
interface Change {
  /** What it is called, in the base and in the variant. */
  readonly name: string;
  readonly words: ReadonlySet<string>;
  readonly span: Span;
  readonly message: string;
}

const within = (inner: Span, outer: Span): boolean =>
  inner.source === outer.source && inner.start >= outer.start && inner.end <= outer.end;

/**
 * The mistakes found in `unit`, those in its base's text with the change that this text does not fit. What is wrong in the
 * base by itself (`ofBase`) is nobody else's fault.
 */
export function blameChanges(
  diagnostics: readonly Diagnostic[],
  unit: Unit,
  derivation: Derivation | undefined,
  ofBase: () => readonly Diagnostic[],
): readonly Diagnostic[] {
  if (!derivation || diagnostics.length === 0) return diagnostics;
  const own = new Set(ofBase().map(placeAndMessage));
  return diagnostics.map((item) => (own.has(placeAndMessage(item)) ? item : blameChange(item, unit, derivation)));
}

const placeAndMessage = ({ span, message }: Diagnostic): string => `${span?.source.path} ${span?.start} ${message}`;

function blameChange(diagnostic: Diagnostic, unit: Unit, derivation: Derivation): Diagnostic {
  const { span, message, related = [] } = diagnostic;
  const inherited = span && partAround(span, derivation.passages);
  if (!inherited || within(span, unit.span)) return diagnostic;
  const changes = changesOf(derivation.passages, unit.span);
  const near = new Set(wordsOfText(`${spanText(span)} ${message}`));
  const around = new Set(wordsOfText(spanText(inherited.span)));
  const guesses: readonly ((change: Change) => boolean)[] = [
    ({ name }) => near.has(name),
    ({ words }) => [...near].some((word) => words.has(word)),
    ({ name }) => around.has(name),
  ];
  for (const guess of guesses) {
    const guilty = changes.filter(guess);
    if (guilty.length > 0) return { ...diagnostic, related: [...related, ...guilty.slice(0, 3)] };
  }
  const whole = { span: unit.name.span, message: `this variant of ${derivation.base} changes what it belongs to` };
  return { ...diagnostic, related: [...related, whole] };
}

/** The innermost part of the text at `span`. */
function partAround(span: Span, passages: readonly Passage[]): ModelPart | undefined {
  for (const { now, within: inner } of passages) {
    const found = (inner && partAround(span, inner)) ?? now.find((part) => within(span, part.span));
    if (found) return found;
  }
  return undefined;
}

function changesOf(passages: readonly Passage[], variant: Span): readonly Change[] {
  return passages.flatMap((passage): readonly Change[] => {
    const own = passage.before.filter((former) => within(former.span, variant));
    const changed = own.map(({ parts, span, because }): Change => {
      const name = bareName(parts[0]);
      // Words that the old text had and the new one lacks: the cases of a type, say.
      const kept = new Set(passage.now.flatMap((part) => wordsOfText(spanText(part.span))));
      const words = new Set(
        parts.flatMap((part) => wordsOfText(spanText(part.span))).filter((word) => !kept.has(word)),
      );
      const verb = because === undefined ? "replaced" : "removed";
      return { name, words, span: nameIn(span, name), message: `\`${name}\` is ${verb} here` };
    });
    const added = own.length > 0 ? [] : passage.now.filter((part) => within(part.span, variant));
    const isNew = added.map((part): Change => {
      const name = bareName(part);
      return { name, words: new Set(), span: nameSpan(part, part.span), message: `\`${name}\` is new here` };
    });
    return [...changed, ...(passage.within ? changesOf(passage.within, variant) : isNew)];
  });
}

/** `Vote` for `on Vote`. */
const bareName = (part: ModelPart | undefined): string => wordsOfText((part && partName(part)) ?? "").at(-1) ?? "";

/** The name in the text of an edit. */
function nameIn(span: Span, name: string): Span {
  const at = name === "" ? -1 : spanText(span).indexOf(name);
  return at < 0 ? span : { ...span, start: span.start + at, end: span.start + at + name.length };
}
