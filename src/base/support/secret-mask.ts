/**
 * Replaces secrets in text and data with the names of their variables. A report may escape, wrap or cut a value, so
 * matching compares only letters and digits: `a/b-c` also matches `a%2Fb-c`, and `a/b-` and `c` on two lines.
 */

import { isPlainWords, type Secret } from "./secret-values.ts";
import { maskedGraph } from "./secret-walk.ts";

/** Colour codes; the escapes of JSON, URLs, XML and Mermaid; and any other character but a letter or a digit. */
const ignored =
  /(?:\p{Cc}|\ufdd0\w*\ufdd1)\[[\d;]*m|\\+(?:[nrt]|u[\da-f]{4})|%[\dA-Fa-f]{2}|(?:&#?|#)(?:amp|lt|gt|quot|apos|\d+);|[^A-Za-z\d]/gu;
const lettersOf = (text: string): string => text.replace(ignored, "");

/** A secret that is cut short is recognized by this many letters next to an ellipsis. */
const anchorLength = 6;
const ellipsisAfter = /^[^A-Za-z\d]{0,3}(?:…|\.\.\.)/;
const ellipsisBefore = /(?:…|\.\.\.)[^A-Za-z\d]{0,3}$/;

const ellipsis = /…|\.\.\./;

/** One way of writing a secret. */
interface Form extends Pick<Secret, "value" | "label"> {
  readonly letters: string;
  /** The number of letters that must precede an ellipsis. The scheme of a URL does not count. */
  readonly minPrefix: number;
}

interface Match {
  readonly start: number;
  readonly end: number;
  readonly label: string;
  /** Whether only a part of the secret is there, next to an ellipsis. */
  readonly isCut?: boolean;
}

interface MaskOptions {
  /** How a console prints an object whose content is not in its fields, such as a `URL`. */
  readonly inspect?: (value: object) => string;
  /** Whether the texts include Lockstep's own words. */
  readonly isFinished?: boolean;
}

/** The value as it is, in a URL, in hexadecimal as in a `Buffer`, and at each alignment in base 64 as in `Basic` authentication. */
function formsOf({ value, label }: Secret): readonly Form[] {
  const bytes = Array.from(new TextEncoder().encode(value));
  const binary = bytes.map((byte) => String.fromCharCode(byte)).join("");
  const base64 = (offset: number) =>
    btoa(" ".repeat(offset) + binary).slice(Math.ceil((offset * 4) / 3), Math.floor(((offset + bytes.length) * 4) / 3));
  const hex = bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("");
  const inUrl = encodeURIComponent(new TextDecoder().decode(Uint8Array.from(bytes)));
  const texts = label.startsWith("$") ? [value, inUrl, hex, ...[0, 1, 2].map(base64)] : [value];
  return Array.from(new Set(texts), (text) => ({
    value: text,
    label,
    letters: label.startsWith("$") ? lettersOf(text) : "",
    minPrefix: anchorLength + (/^\w+(?=:\/\/)/.exec(value)?.[0].length ?? 0),
  }));
}

function* indicesOf(text: string, part: string): Generator<number> {
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) yield at;
}

/** The index in `text` of each of its letters. */
function positionsOf(text: string): readonly number[] {
  const positions: number[] = [];
  let at = 0;
  for (const { index, 0: skipped } of text.matchAll(ignored)) {
    while (at < index) positions.push(at++);
    at += skipped.length;
  }
  while (at < text.length) positions.push(at++);
  return positions;
}

export class SecretMask {
  readonly #secrets: readonly Secret[];
  readonly #forms: readonly Form[];
  readonly #options: MaskOptions;
  #certain: SecretMask | undefined;

  constructor(secrets: readonly Secret[], options: MaskOptions = {}) {
    this.#secrets = secrets;
    this.#forms = secrets.flatMap(formsOf);
    this.#options = options;
  }

  /** The mask for finished output, where a value that only looks like a secret may be part of a path or a command. */
  get certain(): SecretMask {
    this.#certain ??= new SecretMask(
      this.#secrets.filter(({ isCertain }) => isCertain),
      { ...this.#options, isFinished: true },
    );
    return this.#certain;
  }

  readonly text = (text: string): string => this.#replace(text, () => this.#options.isFinished === true);

  /** Masks a text with Lockstep's own words, in which `DB_PASSWORD=violated` must not hide the verdict. */
  readonly report = (text: string): string => this.#replace(text, () => true);

  /** Masks a string in data. One that is only a name, such as `violated` or `maxTime`, may be a verdict or a key. */
  readonly #string = (text: string): string =>
    this.#replace(text, (words) => this.#options.isFinished === true || words === text || /^[\w-]+$/.test(text));

  /** `isOwn` says whether plain words that spell a secret may be Lockstep's own, and so must stay. */
  #replace(text: string, isOwn: (words: string) => boolean): string {
    if (this.#forms.length === 0) return text;
    let [masked, done] = ["", 0];
    const matches = [...this.#matches(text)].sort((a, b) => a.start - b.start || b.end - a.end);
    for (const { start, end, label, isCut } of matches) {
      const found = text.slice(start, end);
      if (!isCut && isPlainWords(found) && isOwn(found)) continue;
      if (start >= done) masked += text.slice(done, start) + label;
      done = Math.max(done, end);
    }
    return masked + text.slice(done);
  }

  /** Puts the values back, in a text that had them unescaped and whole. */
  readonly restored = (text: string): string =>
    this.#secrets
      .toSorted((a, b) => b.label.length - a.label.length)
      .reduce((restored, { label, value }) => restored.replaceAll(label, () => value), text);

  /** Masks every string in a value, except in the fields named `kept` (see `maskedGraph`). */
  readonly data = <T>(value: T, kept: readonly string[] = []): T =>
    this.#forms.length === 0
      ? value
      : (maskedGraph(value, {
          mask: this.#string,
          maskMessage: this.text,
          inspect: this.#options.inspect ?? String,
          kept,
        }) as T);

  *#matches(text: string): Generator<Match> {
    const letters = lettersOf(text);
    let positions: readonly number[] | undefined;
    for (const form of this.#forms) {
      const { value, label, letters: wanted } = form;
      for (const start of indicesOf(text, value)) yield { start, end: start + value.length, label };
      if (wanted.length < anchorLength) continue;
      // The form's letters may begin at `offset`, although those before or after the anchor are cut off.
      for (const anchor of new Set([0, wanted.length - anchorLength]))
        for (const at of indicesOf(letters, wanted.slice(anchor, anchor + anchorLength))) {
          const offset = at - anchor;
          let [from, to] = [anchor, anchor + anchorLength];
          positions ??= positionsOf(text);
          // A letter beyond an ellipsis fits only by chance.
          const isCutBefore = (index: number) =>
            !ellipsis.test(value) &&
            ellipsis.test(text.slice(positions![offset + index - 1], positions![offset + index]));
          while (from > 0 && letters[offset + from - 1] === wanted[from - 1] && !isCutBefore(from)) from--;
          while (to < wanted.length && letters[offset + to] === wanted[to] && !isCutBefore(to)) to++;
          const [start, end] = [positions[offset + from]!, positions[offset + to - 1]! + 1];
          const hasStart = from === 0 || ellipsisBefore.test(text.slice(Math.max(0, start - 6), start));
          const hasEnd = to === wanted.length || (to >= form.minPrefix && ellipsisAfter.test(text.slice(end, end + 6)));
          // `apple123` is not in `{"apple": 123}`, which must stay valid JSON.
          const leavesString = !value.includes('"') && text.slice(start, end).includes('"');
          if (hasStart && hasEnd && !leavesString) yield { start, end, label, isCut: to - from < wanted.length };
        }
    }
  }
}
