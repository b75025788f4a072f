/** The numbers and characters of EDN and of Clojure's printer. Each function returns `undefined` for a malformed token. */
import { type Datum, integerOf } from "./datum.ts";

const smallInteger = /^-?[1-9]\d{0,14}$|^0$/;
const integer = /^([+-]?)(?:(0|[1-9]\d*)|0[xX]([\da-fA-F]+)|0([0-7]+))N?$/;
const radixInteger = /^([+-]?)([1-9]\d?)[rR]([\da-zA-Z]+)$/;
const ratio = /^([+-]?\d+)\/(\d+)$/;
const decimal = /^([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d+))?(M?)$/;

/** The length limit for ratios and for integers in an unusual radix, which take quadratic time to parse. */
const maxQuadraticLength = 10_000;
/** The largest exponent that is expanded into digits. */
const maxExponent = 1000;
/** A double holds this many decimal digits exactly. */
const doubleDigits = 15;

/** A ratio, or a decimal with more digits than a double holds, becomes a string that is the same for equal numbers. */
export function ednNumber(token: string): Datum | undefined {
  if (smallInteger.test(token)) return Number(token);
  const whole = integer.exec(token);
  if (whole) {
    const [, sign, digits, hex, octal] = whole;
    return signed(sign, BigInt(digits ?? (hex === undefined ? `0o${octal}` : `0x${hex}`)));
  }
  if (/[rR/]/.test(token)) return token.length > maxQuadraticLength ? undefined : (inRadix(token) ?? ratioOf(token));
  return /[.eEM]/.test(token) ? decimalOf(token) : undefined;
}

const signed = (sign: string | undefined, value: bigint): Datum => integerOf(sign === "-" ? -value : value);

function inRadix(token: string): Datum | undefined {
  const [, sign, base, digits = ""] = radixInteger.exec(token) ?? [];
  const radix = Number(base);
  if (!(radix >= 2 && radix <= 36)) return undefined;
  let value = 0n;
  for (const character of digits) {
    const digit = Number.parseInt(character, radix);
    if (Number.isNaN(digit)) return undefined;
    value = value * BigInt(radix) + BigInt(digit);
  }
  return signed(sign, value);
}

function ratioOf(token: string): Datum | undefined {
  const [, above, below] = ratio.exec(token) ?? [];
  if (above === undefined || below === undefined) return undefined;
  const [numerator, denominator] = [BigInt(above), BigInt(below)];
  if (denominator === 0n) return undefined;
  let [divisor, rest] = [denominator, numerator < 0n ? -numerator : numerator];
  while (rest !== 0n) [divisor, rest] = [rest, divisor % rest];
  return divisor === denominator ? integerOf(numerator / divisor) : `${numerator / divisor}/${denominator / divisor}`;
}

function decimalOf(token: string): Datum | undefined {
  const [, sign, whole, fraction = "", power = "0", exact] = decimal.exec(token) ?? [];
  if (whole === undefined) return undefined;
  const all = (whole + fraction).replace(/^0+/, "");
  let length = all.length;
  while (all[length - 1] === "0") length--;
  if (length === 0) return 0;
  const digits = all.slice(0, length);
  const exponent = Number(power) - fraction.length + all.length - length;
  if (Math.abs(Number(power)) > maxExponent) return undefined;
  if (exponent >= 0) return signed(sign, BigInt(digits + "0".repeat(exponent)));
  const text = `${sign === "-" ? "-" : ""}${digits}E${exponent}`;
  return exact && (length > doubleDigits || Math.abs(Number(text)) < 1e-300) ? `${text}M` : Number(text);
}

const namedCharacters = new Map([
  ["newline", "\n"],
  ["return", "\r"],
  ["space", " "],
  ["tab", "\t"],
  ["backspace", "\b"],
  ["formfeed", "\f"],
]);

/** `name` is what follows the backslash: `c`, `newline`, `u00e9`, `o101`. */
export function ednCharacter(name: string): string | undefined {
  if (name.length <= 2 && [...name].length === 1) return name;
  if (/^u[\da-fA-F]{4}$/.test(name)) return String.fromCharCode(Number.parseInt(name.slice(1), 16));
  if (/^o[0-7]{1,3}$/.test(name)) return String.fromCharCode(Number.parseInt(name.slice(1), 8));
  return namedCharacters.get(name);
}

/** The symbolic values, which follow `##`. */
export const symbolicValues: ReadonlyMap<string, number> = new Map([
  ["Inf", Number.POSITIVE_INFINITY],
  ["-Inf", Number.NEGATIVE_INFINITY],
  ["NaN", Number.NaN],
]);
