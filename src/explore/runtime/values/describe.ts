/** Formats encoded values for people, on one line and much as JavaScript writes them. */
import { shorten } from "../../../base/support/index.ts";
import { classNameOf } from "./classes.ts";
import type { Fields, Json, Tagged } from "./decode.ts";
import type { Encoded } from "./encode.ts";

export const describeValue = (text: Encoded, maxLength = Infinity): string =>
  shorten(textOf(JSON.parse(text)), maxLength);

/** Describes an encoded array without its brackets. */
export const describeArguments = (text: Encoded, maxLength = Infinity): string =>
  shorten(listOf(JSON.parse(text)), maxLength);

const listOf = (items: readonly Json[]): string => items.map(textOf).join(", ");
const braced = (parts: readonly string[]): string => (parts.length === 0 ? "{}" : `{ ${parts.join(", ")} }`);

const fieldsText = (fields: Fields): string =>
  braced(
    Object.entries(fields).map(([key, json]) => `${/^[\w$]+$/.test(key) ? key : JSON.stringify(key)}: ${textOf(json)}`),
  );

const extraText = (fields: Fields): string => (Object.keys(fields).length === 0 ? "" : ` ${fieldsText(fields)}`);

function textOf(json: Json): string {
  if (typeof json !== "object" || json === null) return JSON.stringify(json);
  if (Array.isArray(json)) return `[${listOf(json)}]`;
  if (!Object.hasOwn(json, "$")) return fieldsText(json as Fields);
  const tagged = json as Tagged;
  switch (tagged.$) {
    case "undefined":
      return "undefined";
    case "callback":
      return "[function]";
    case "number":
      return tagged.value;
    case "bigint":
      return `${tagged.value}n`;
    case "Date":
      return typeof tagged.value === "number" ? new Date(tagged.value).toISOString() : "Invalid Date";
    case "Map":
    case "Headers":
      return `${tagged.$} ${braced(tagged.value.map((entry) => (entry as Json[]).map(textOf).join(" => ")))}`;
    case "Set":
      return `Set ${braced(tagged.value.map(textOf))}`;
    case "RegExp":
      return `/${tagged.value.join("/")}`;
    case "DOMException":
      return `${tagged.value[1]}: ${oneLine(tagged.value[0])}`;
    case "URL":
    case "URLSearchParams":
      return `${tagged.$}(${JSON.stringify(tagged.value)})`;
    case "AbortSignal":
      return tagged.value ? "AbortSignal(aborted)" : "AbortSignal";
    case "ArrayBuffer":
      return `ArrayBuffer <${tagged.value}>`;
    case "bytes":
      return `${tagged.class} <${tagged.value}>`;
    case "object":
    case "dictionary":
    case "iterable":
      return fieldsText(tagged.value);
    case "iterator":
      return textOf(tagged.value.items);
    case "instance":
      if (tagged.base !== undefined) return `${textOf(tagged.base)}${extraText(tagged.value)}`;
      return `${classNameOf(tagged.class)} ${fieldsText(tagged.value)}`;
    case "Error": {
      const { name, ...fields } = tagged.value;
      const title = typeof name === "string" ? name : classNameOf(tagged.class);
      return `${oneLine(`${title}: ${tagged.message}`)}${extraText(fields)}`;
    }
  }
}

const oneLine = (text: string): string => text.replace(/\s*\n\s*/g, " ");
