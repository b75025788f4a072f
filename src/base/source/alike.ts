/**
 * Names that look the same. Two of them do when they have one skeleton: their compatibility form (which makes `ｘ` and `𝑥`
 * an `x`, and takes accents in either order), with each letter that looks like one of ASCII in its place.
 */

import { codePoint } from "./text.ts";

/**
 * Letters by the ASCII letter or digit that they look like, after Unicode's `confusables.txt` (UTS #39): Greek, Cyrillic,
 * Armenian, Coptic, Cherokee, Lisu, Hebrew, Arabic, and those of Latin that are not in ASCII.
 */
const alike: Readonly<Record<string, string>> = {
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

const looksLike = new Map(Object.entries(alike).flatMap(([letter, others]) => [...others].map((one) => [one, letter])));
/** Greek letters that formulas are full of: beside a Latin letter they are read as what they are. */
const inFormulas = /^[αγιρσυ]$/;

const skeleton = (name: string): string =>
  [...name.normalize("NFKC")]
    .map((letter) => looksLike.get(letter) ?? letter)
    .join("")
    .normalize("NFKC")
    .replace(/[I1]/g, "l")
    .replace(/0/g, "O");

/** `U+0445` for each character of `name` that is not ASCII; of one that is, all. */
export function codesOf(name: string): string {
  const strange = [...name].filter((letter) => letter > "\x7f");
  return (strange.length > 0 ? strange : [...name]).map(codePoint).join(" ");
}

/** Whether `name` has letters of ASCII beside others that look like some: `tоtal` with a Cyrillic `о`. */
export function mixesAlike(name: string): boolean {
  const letters = [...name.normalize("NFC")];
  return (
    letters.some((letter) => /[A-Za-z]/.test(letter)) &&
    letters.some((letter) => looksLike.has(letter) && !/[\p{Script=Latin}ανγιρσυ]/u.test(letter))
  );
}

/** Pairs of `names` that look the same; each name with the first one that looks so. */
export function lookingAlike<T extends { readonly text: string }>(names: Iterable<T>): readonly (readonly [T, T])[] {
  const first = new Map<string, T[]>();
  const pairs: (readonly [T, T])[] = [];
  for (const name of names) {
    const key = skeleton(name.text);
    const before = first.get(key) ?? [];
    first.set(key, [...before, name]);
    const other = before.find((item) => isStrange(item.text, name.text));
    if (other) pairs.push([other, name]);
  }
  return pairs;
}

/** Whether two names of one skeleton differ in more than ASCII: `l1` and `ll` are everybody's own business. */
function isStrange(a: string, b: string): boolean {
  const [one, two] = [[...a], [...b]];
  if (one.length !== two.length) return true;
  if (one.length === 1 && (inFormulas.test(a) || inFormulas.test(b)) && /^[a-zα-ω]$/.test(a) && /^[a-zα-ω]$/.test(b))
    return false;
  return one.some((letter, at) => letter !== two[at] && (letter > "\x7f" || (two[at] ?? "") > "\x7f"));
}
