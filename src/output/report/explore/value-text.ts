/** Shortens the values of a trace, which are text in JavaScript notation. `--json` has the full values. */
import { count } from "../text/numbers.ts";
import { crop } from "../text/width.ts";

const maxValueWidth = 72;
const maxStoreWidth = 400;
const maxPartWidth = 240;
const maxFields = 12;
const maxSelectedFields = 6;
const maxNesting = 4;

/** A string, an empty object or array, a bracket, or the text between those. */
const tokens = /"(?:[^"\\]|\\.)*"|\{\}|\[\]|[{}[\]]|[^"{}[\]]+/g;

/** Shortens random tokens such as UUIDs, and omits the deepest parts of a long value as long as the rest `isUseful`. */
function shortened(value: string, width: number, isUseful: (text: string) => boolean): string {
  let text = value.replace(/\b(?=[\da-f-]*[a-f])([\da-f]{6})[\da-f-]{18,}\b/g, "$1…");
  for (let depth = maxNesting; depth >= 1 && text.length > width; depth--) {
    const shorter = withoutPartsBelow(depth, text);
    if (!isUseful(shorter)) break;
    text = shorter;
  }
  return crop(text, width);
}

export const valueText = (value: string, width = maxValueWidth): string => shortened(value, width, () => true);

/** Like `valueText`, but shows the first rows of a list instead of an ellipsis for each. */
export const finalText = (value: string, width: number): string =>
  shortened(value, width, (text) => !/\[\{…\}|\{…\}, \{…\}/.test(text));

/**
 * The final value of a store. A long one gets a line for each of its tables, keys or fields. If those are many, it shows
 * the ones whose paths occur in the earliest of the texts in `mentions`.
 */
export function storeLines(name: string, value: string, mentions: readonly string[]): readonly string[] {
  const fields = value.length > maxStoreWidth && /^(?:\w+ )?\{ /.test(value) ? fieldsOf(value) : [];
  const whole = finalText(value, maxStoreWidth);
  const hasMany = fields.length > maxFields;
  if (fields.length === 0 || (hasMany && !/[{[]…[}\]]/.test(whole))) return [`${name} = ${whole}`];
  const parts = fields.map(([key, text]) => {
    const path = `${name}${/^"/.test(key) ? `[${key}]` : `.${key}`}`;
    const isIn = (mention: string) =>
      mention
        .split(path)
        .slice(1)
        .some((rest) => !/^[\w$]/.test(rest));
    const at = hasMany ? mentions.findIndex(isIn) : -1;
    return { path, text, rank: at < 0 ? mentions.length : at };
  });
  const shown = hasMany ? parts.sort((one, other) => one.rank - other.rank).slice(0, maxSelectedFields) : parts;
  return [
    ...shown.map(({ path, text }) => `${path} = ${finalText(text, maxPartWidth)}`),
    ...(hasMany ? [`… and ${count(parts.length - shown.length)} more in ${name}`] : []),
  ];
}

/** The keys and values of an object, whose text may be cut off. */
function fieldsOf(text: string): readonly (readonly [key: string, value: string])[] {
  let depth = 0;
  const separated = text.replace(/^(?:\w+ )?\{ | \}$/g, "").replace(tokens, (token) => {
    if (token === "{" || token === "[") depth++;
    else if (token === "}" || token === "]") depth--;
    return depth === 0 && !token.startsWith('"') ? token.replaceAll(", ", "\n") : token;
  });
  return Array.from(separated.matchAll(/^("(?:[^"\\]|\\.)*"|[\w$]+): (.*)/gm), ([, key, part]) => [key!, part!]);
}

/** Replaces the contents of the objects and arrays that are nested more than `maxDepth` deep with an ellipsis. */
function withoutPartsBelow(maxDepth: number, text: string): string {
  let depth = 0;
  return text.replace(tokens, (token) => {
    if (token === "{" || token === "[") return ++depth <= maxDepth ? token : depth === maxDepth + 1 ? `${token}…` : "";
    if (token === "}" || token === "]") return depth-- <= maxDepth + 1 ? token : "";
    return depth <= maxDepth ? token : "";
  });
}
