/**
 * Detects identifiers that look the same (homoglyphs). Two names are confusable if they have the same skeleton: the
 * NFKC form (which maps `ｘ` and `𝑥` to `x` and orders combining accents), with each character that resembles an ASCII
 * character replaced by that character.
 */

import { codePoint } from "./text.ts";

/**
 * Non-ASCII letters, keyed by the ASCII letter or digit that they resemble. Based on Unicode's `confusables.txt` (UTS
 * #39) for Greek, Cyrillic, Armenian, Coptic, Cherokee, Lisu, Hebrew, Arabic and extended Latin.
 */
const confusables: Readonly<Record<string, string>> = {
  2: "ꝚƧϨꙄ",
  3: "ƷȜꝪⳌЗӠ",
  4: "Ꮞ",
  5: "Ƽ",
  6: "ⳒбᏮ",
  8: "ȣȢ",
  9: "ꝮⳊ",
  A: "ΑАᎪꓮ",
  B: "ꞴΒВᏴꓐ",
  C: "ⲤСᏟꓚ",
  D: "Ꭰꓓ",
  E: "ΕЕᎬꓰ",
  F: "ꞘϜꓝ",
  G: "ԌᏀᏳꓖ",
  H: "ΗⲎНᎻꓧ",
  J: "ͿЈᎫꓙ",
  K: "ΚⲔКᏦꓗ",
  L: "ⳐᏞꓡ",
  M: "ΜϺⲘМᎷꓟ",
  N: "ΝⲚꓠ",
  O: "ΟⲞОՕꓳ",
  P: "ΡⲢРᏢꓑ",
  R: "ƦᎡᏒꓣ",
  S: "ЅՏᏕᏚꓢ",
  T: "ΤⲦТᎢꓔ",
  U: "Սꓴ",
  V: "ѴᏙꓦ",
  W: "ԜᎳᏔꓪ",
  X: "ΧⲬХꓫ",
  Y: "ΥⲨУҮᎩᎽꓬ",
  Z: "ΖᏃꓜ",
  a: "ɑαа",
  b: "ƄЬᏏ",
  c: "ᴄⲥс",
  d: "ԁᏧꓒ",
  e: "ꬲеҽ",
  f: "ꬵꞙք",
  g: "ɡցƍ",
  h: "һհᏂ",
  i: "ıɪɩιіꙇꭵᎥ",
  j: "јϳ",
  l: "ƖǀΙІӀⲒӏꓲוןا",
  n: "ոռ",
  o: "ᴏᴑοσоօⲟסهھہە",
  p: "ρрⲣ",
  q: "ԛգզ",
  r: "ꭇᴦгⲅ",
  s: "ꜱƽѕ",
  u: "ᴜʋυս",
  v: "ᴠνѵט",
  w: "ɯᴡѡԝա",
  x: "х",
  y: "ɣʏγуү",
  z: "ᴢ",
};

const asciiLookAlike = new Map(
  Object.entries(confusables).flatMap(([letter, others]) => [...others].map((one) => [one, letter])),
);
/** Greek letters that are common in formulas. As one-letter names they are not mistaken for Latin letters. */
const commonGreekLetters = /^[αγιρσυ]$/;

const skeleton = (name: string): string =>
  [...name.normalize("NFKC")]
    .map((letter) => asciiLookAlike.get(letter) ?? letter)
    .join("")
    .normalize("NFKC")
    .replace(/[I1]/g, "l")
    .replace(/0/g, "O");

/** Lists the code points (`U+0445`) of the non-ASCII characters of `name`, or of all characters if it is pure ASCII. */
export function codePointsOf(name: string): string {
  const nonAscii = [...name].filter((letter) => letter > "\x7f");
  return (nonAscii.length > 0 ? nonAscii : [...name]).map(codePoint).join(" ");
}

/** Whether `name` mixes ASCII letters with look-alikes from another script, such as `tоtal` with a Cyrillic `о`. */
export function mixesConfusableScripts(name: string): boolean {
  const letters = [...name.normalize("NFC")];
  return (
    letters.some((letter) => /[A-Za-z]/.test(letter)) &&
    letters.some((letter) => asciiLookAlike.has(letter) && !/[\p{Script=Latin}ανγιρσυ]/u.test(letter))
  );
}

/** Finds the confusable pairs in `names`. Each name is paired with the first earlier name that looks the same. */
export function confusablePairs<T extends { readonly text: string }>(names: Iterable<T>): readonly (readonly [T, T])[] {
  const first = new Map<string, T[]>();
  const pairs: (readonly [T, T])[] = [];
  for (const name of names) {
    const key = skeleton(name.text);
    const before = first.get(key) ?? [];
    first.set(key, [...before, name]);
    const other = before.find((item) => differsBeyondAscii(item.text, name.text));
    if (other) pairs.push([other, name]);
  }
  return pairs;
}

/**
 * Whether two names with the same skeleton differ in a non-ASCII character. ASCII-only pairs such as `l1` and `ll` are
 * not reported.
 */
function differsBeyondAscii(a: string, b: string): boolean {
  const [one, two] = [[...a], [...b]];
  if (one.length !== two.length) return true;
  if (
    one.length === 1 &&
    (commonGreekLetters.test(a) || commonGreekLetters.test(b)) &&
    /^[a-zα-ω]$/.test(a) &&
    /^[a-zα-ω]$/.test(b)
  )
    return false;
  return one.some((letter, at) => letter !== two[at] && (letter > "\x7f" || (two[at] ?? "") > "\x7f"));
}
