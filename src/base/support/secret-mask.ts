/**
 * Replaces secrets in text and data with the names of their variables. A report may escape, wrap or cut a value, so
 * matching compares only letters and digits: `a/b-c` also matches `a%2Fb-c`, and `a/b-` and `c` on two lines.
 */

import { isError, isNativeMap, isNativeSet } from "./built-in-values.ts";
import { cached } from "./cached.ts";
import type { Secret } from "./secret-values.ts";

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

/** One traversal of a value. */
interface Walk {
  readonly copies: Map<object | string, unknown>;
  readonly kept: readonly string[];
}

interface Match {
  readonly start: number;
  readonly end: number;
  readonly label: string;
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
  #certain: SecretMask | undefined;

  constructor(secrets: readonly Secret[]) {
    this.#secrets = secrets;
    this.#forms = secrets.flatMap(formsOf);
  }

  /** The mask for finished text, where a value that only looks like a secret may be part of a path or a command. */
  get certain(): SecretMask {
    this.#certain ??= new SecretMask(this.#secrets.filter(({ isCertain }) => isCertain));
    return this.#certain;
  }

  readonly text = (text: string): string => {
    if (this.#forms.length === 0) return text;
    let [masked, done] = ["", 0];
    for (const { start, end, label } of [...this.#matches(text)].sort((a, b) => a.start - b.start || b.end - a.end)) {
      if (start >= done) masked += text.slice(done, start) + label;
      done = Math.max(done, end);
    }
    return masked + text.slice(done);
  };

  /** Puts the values back, in a text that had them unescaped and whole. */
  readonly restored = (text: string): string =>
    this.#secrets
      .toSorted((a, b) => b.label.length - a.label.length)
      .reduce((restored, { label, value }) => restored.replaceAll(label, () => value), text);

  /**
   * Masks every string in a value, except in the fields named `kept`. An error changes in place; any other object is
   * copied if it has a secret.
   */
  readonly data = <T>(value: T, kept: readonly string[] = []): T =>
    this.#forms.length === 0 ? value : (this.#data(value, { copies: new Map(), kept }) as T);

  #data(value: unknown, walk: Walk): unknown {
    const { copies } = walk;
    if (typeof value === "string") return cached(copies, value, () => this.text(value));
    if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return value;
    if (!copies.has(value)) copies.set(value, value).set(value, this.#copy(value, walk));
    return copies.get(value);
  }

  #copy(value: object, walk: Walk): unknown {
    if (isNativeMap(value) || isNativeSet(value)) {
      const items = [...value];
      const masked = this.#data(items, walk) as [unknown, unknown][];
      return masked === items ? value : isNativeMap(value) ? new Map(masked) : new Set(masked);
    }
    if (isError(value)) {
      // Newer versions of V8 define `stack` as an accessor.
      if (typeof value.stack === "string") Reflect.set(value, "stack", this.text(value.stack));
      for (const [key, field] of Object.entries(Object.getOwnPropertyDescriptors(value)))
        if ("value" in field) Reflect.defineProperty(value, key, { value: this.#data(field.value, walk) });
      return value;
    }
    let hasChanged = false;
    const fields = Object.entries(Object.getOwnPropertyDescriptors(value)).map(([key, field]) => {
      const name = Array.isArray(value) ? key : (this.#data(key, walk) as string);
      const part = walk.kept.includes(key) ? field.value : this.#data(field.value, walk);
      hasChanged ||= name !== key || !Object.is(part, field.value);
      return [name, "value" in field ? { ...field, value: part } : field] as const;
    });
    if (!hasChanged) return value;
    const copy = Array.isArray(value) ? [] : Object.create(Object.getPrototypeOf(value));
    return Object.defineProperties(copy, Object.fromEntries(fields));
  }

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
          if (hasStart && hasEnd && !leavesString) yield { start, end, label };
        }
    }
  }
}
