/** Writes the types of a model as TypeScript types, in the representation of `Values`. */
import type { Field, Model, ProcessKind, Type } from "../../language/ir/index.ts";

export class TypeText {
  readonly #symmetric: (name: string) => string;

  /** `symmetric` gives the text for a symmetric type, whose values the code chooses. */
  constructor(symmetric: (name: string) => string) {
    this.#symmetric = symmetric;
  }

  /** In values that the code writes, option fields may be omitted. */
  fields(fields: readonly Field[], isWritten: boolean): readonly string[] {
    return fields.map(({ name, type }) => property(name, this.of(type), isWritten && type.kind === "option"));
  }

  of(type: Type): string {
    switch (type.kind) {
      case "bool":
        return "boolean";
      case "int":
        return "number";
      case "variant":
        return union(
          type.cases.map(({ name, fields }) => {
            const given = fields.map((field) => this.of(field.type)).join(", ");
            return fields.length === 0 ? quoted(name) : `{ ${property(name, `readonly [${given}]`)} }`;
          }),
        );
      case "record":
        return type.fields.length === 0 ? "object" : `{ ${this.fields(type.fields, false).join("; ")} }`;
      case "tuple":
        return `readonly [${type.items.map((item) => this.of(item)).join(", ")}]`;
      case "option": {
        const item = this.of(type.item);
        return type.item.kind === "option" ? `{ readonly Some: readonly [${item}] } | null` : `${item} | null`;
      }
      case "set":
      case "seq":
      case "bag": {
        const item = this.of(type.item);
        return `readonly ${/ \| |^readonly /.test(item) ? `(${item})` : item}[]`;
      }
      case "map":
        return this.#map(type.key, type.value);
      case "symmetric":
        return this.#symmetric(type.name);
      case "process":
        return nameOf(type.kinds);
      case "never":
        return "never";
    }
  }

  /** A map is an object if its keys are names or numbers, and a list of pairs otherwise. */
  #map(key: Type, value: Type): string {
    const [from, to] = [this.of(key), this.of(value)];
    const pairs = `{ readonly "#map"?: readonly (readonly [${from}, ${to}])[] }`;
    switch (key.kind) {
      case "bool":
        return `{ readonly [key in "true" | "false"]?: ${to} }`;
      case "int":
      case "process":
        return `{ readonly [key in ${from}]?: ${to} }`;
      case "variant":
        return key.cases.some(({ fields }) => fields.length > 0) ? pairs : `{ readonly [key in ${from}]?: ${to} }`;
      case "symmetric":
        return `{ readonly [name: string]: ${to} } | ${pairs}`;
      default:
        return pairs;
    }
  }
}

/** Control characters that a terminal or an editor would interpret. */
export const controlCharacters = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

export const quoted = (text: string): string =>
  JSON.stringify(text).replace(controlCharacters, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
export const union = (texts: readonly string[]): string => [...new Set(texts)].join(" | ") || "never";
export const nameOf = (kinds: readonly ProcessKind[]): string => union(kinds.map(({ name }) => `${name}["name"]`));

/** The names that a file of generated types declares. The process `Log.Server` is in the namespace `Log`. */
export const declaredNames = ({ name, processes }: Model): readonly string[] => [
  name,
  ...processes.map((process) => process.name.split(".")[0]!),
];

export const propertyKey = (name: string): string =>
  /^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u.test(name) ? name : quoted(name);

export const property = (name: string, type: string, isOptional = false): string =>
  `readonly ${propertyKey(name)}${isOptional ? "?" : ""}:${type.startsWith("\n") ? "" : " "}${type}`;
