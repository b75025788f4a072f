/**
 * Converts the strings in a logged value to the integers and Booleans that the model's type has in their place, because
 * a regular expression captures only text. For the same reason, 7 and "7" name the same id or process. Any other
 * mismatch is left for the matcher, as a value outside the model.
 */

import { isRecord } from "../../../base/support/index.ts";
import type { Type } from "../../../language/ir/index.ts";
import { isBigInteger, showJson } from "../../input/index.ts";
import { caseIndexOf } from "../model-value.ts";
import { MappingError } from "./mapping-error.ts";

/**
 * `subject` names the value in errors. There are several `types` if several processes declare its name; one that needs
 * a conversion is then preferred, and one that refuses the value counts only if all do.
 */
export function withCapturedValues(types: readonly Type[], value: unknown, subject: string): unknown {
  if (types.length === 1) return convert(types[0]!, value, subject);
  const errors: unknown[] = [];
  for (const type of types) {
    try {
      const converted = convert(type, value, subject);
      if (showJson(converted) !== showJson(value)) return converted;
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0 && errors.length === types.length) throw errors[0];
  return value;
}

function convert(type: Type | undefined, value: unknown, subject: string): unknown {
  const inList = (list: unknown, typeAt: (at: number) => Type | undefined) =>
    Array.isArray(list) ? list.map((item, at) => convert(typeAt(at), item, subject)) : list;
  const inFields = (each: (name: string, part: unknown) => unknown) =>
    isRecord(value) ? Object.fromEntries(Object.entries(value).map(([name, part]) => [name, each(name, part)])) : value;
  switch (type?.kind) {
    case "int":
      return integerOf(value, subject);
    case "bool":
      return typeof value === "string" ? booleanOf(value, subject) : value;
    case "process":
    case "symmetric":
      return typeof value === "number" ? String(value) : value;
    case "option":
      if (type.item.kind !== "option" || !isRecord(value) || !("Some" in value))
        return convert(type.item, value, subject);
      return inFields((_, part) => inList(part, () => type.item));
    case "tuple":
      return inList(value, (at) => type.items[at]);
    case "record":
      return inFields((name, part) => convert(type.fields.find((field) => field.name === name)?.type, part, subject));
    case "variant":
      return inFields((name, part) => inList(part, (at) => type.cases[caseIndexOf(type, name)]?.fields[at]?.type));
    case "seq":
    case "set":
    case "bag":
      // An object is a change, such as `{ "#insert": […] }`.
      return isRecord(value) ? inFields((_, part) => inList(part, () => type.item)) : inList(value, () => type.item);
    case "map":
      return inFields((name, part) => {
        if (name === "#map" || name === "#put")
          return inList(part, () => ({ kind: "tuple", items: [type.key, type.value] }));
        // The matcher converts the key of an object, so it is only validated here.
        convert(type.key, name, subject);
        return convert(type.value, part, subject);
      });
    default:
      return value;
  }
}

const shown = (value: unknown): string => showJson(value).slice(0, 80);

function integerOf(value: unknown, subject: string): unknown {
  if (typeof value === "string" && !/^-?\d+$/.test(value))
    throw new MappingError(
      `${subject} has the text ${shown(value)} where the model expects an integer`,
      "capture only the digits, or convert the text to a whole number in `read`",
    );
  const number = typeof value === "string" || typeof value === "bigint" ? Number(value) : value;
  if (isBigInteger(value) || (typeof number === "number" && Math.abs(number) > Number.MAX_SAFE_INTEGER))
    throw new MappingError(
      `${subject} has the number ${shown(value)}, which is too large to be exact`,
      "use a `symmetric` type in the model for an id, or convert the number to a larger unit in `read`",
    );
  return number;
}

function booleanOf(text: string, subject: string): boolean {
  if (text === "true" || text === "false") return text === "true";
  throw new MappingError(
    `${subject} has the text ${shown(text)} where the model expects true or false`,
    `convert it in \`read\`, as in \`text === ${shown(text)}\``,
  );
}
