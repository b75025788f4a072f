/**
 * Generates TypeScript types from a model for the code that implements it: an interface per process type with its
 * variables, messages and actions, and a constant for the model. Code that uses a name that the model does not have
 * then fails to compile.
 */
import type { Field, Model, ProcessKind, Type } from "../../language/ir/index.ts";
import { comparedVariables } from "./code/compared-fields.ts";

/** `path` is the path by which the model file will be loaded. */
export function kindTypes(model: Model, path: string): string {
  const taken = new Set([model.name, ...model.processes.map(({ name }) => name)]);
  /** Imports are renamed if the model itself uses their name. */
  const localName = (name: string) => (taken.has(name) ? `${name}Of` : name);
  const imported = (name: string) => (taken.has(name) ? `${name} as ${localName(name)}` : name);
  const some = localName("Some");
  const kinds = model.processes.map((kind) => new KindWriter(model, kind, some));
  const texts = kinds.map((kind) => kind.text()).join("\n");
  const names = texts.includes(` ${some}<`) ? ["Model", "Some"] : ["Model"];
  const implemented = kinds.map((kind) => kind.implemented()).join("; ");
  // A line break in the file name would end the generated comment.
  const shown = path.replace(controlCharacters, "·");
  const file = quoted(path).replace(controlCharacters, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
  return `// The names of the model ${model.name} (${shown}), for code. Written by \`check types\`: do not edit.
import type { ${names.map(imported).join(", ")} } from "lockstep";

${texts}
/** For \`lockstep(${model.name}, { … })\`, and as the \`model\` of a protocol. */
export const ${model.name}: ${localName("Model")}<{ ${implemented} }> = { file: ${file} };
`;
}

/** Control characters that a terminal or an editor would interpret. */
const controlCharacters = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

class KindWriter {
  readonly #model: Model;
  readonly #kind: ProcessKind;
  /** The local name of the imported type `Some`. */
  readonly #some: string;
  /** The symmetric types that are used. They become type parameters, because the code chooses their values. */
  readonly #open = new Set<string>();

  constructor(model: Model, kind: ProcessKind, some: string) {
    this.#model = model;
    this.#kind = kind;
    this.#some = some;
  }

  text(): string {
    const kind = this.#kind;
    const model = this.#model;
    const { name, members, single } = kind;
    const isThis = (other: ProcessKind) => other.name === name;
    const variables = comparedVariables(model, name);
    const durable = variables.filter(({ storage }) => storage === "durable").map((variable) => quoted(variable.name));
    const own = model.actions.filter(({ process }) => process?.name === name);
    const received = model.messages
      .filter(({ to }) => to.kinds.some(isThis))
      .map((one) => this.#typed(one.name, `from: ${nameOf(one.from.kinds)}`, one.fields, false));
    const asked = own
      .filter((action) => action.kind === "action")
      .map((one) =>
        this.#typed(
          one.name,
          "from: string",
          one.parameters.map(({ local }) => local),
          false,
        ),
      );
    const timers = model.variables
      .filter(({ role, process }) => role === "timer" && process?.name === name)
      .map((one) => this.#typed(one.name, "from: string", [], false));
    const sent = model.messages
      .filter(({ from }) => from.kinds.some(isThis))
      .map((one) => this.#typed(one.name, `to: ${this.#some}<${nameOf(one.to.kinds)}>`, one.fields, true));
    const actions = own.filter((action) => implemented.has(action.kind)).map((action) => quoted(action.name));
    const nodes = model.processes.map((other) =>
      property(other.name, other.single ? `readonly [${nameOf([other])}]` : `readonly ${nameOf([other])}[]`),
    );
    const first = members[0] ?? "";
    const state = variables.length === 0 ? "object" : block(this.#fields(variables, true));
    const [parameters, itself] = this.#generic();
    const lines = [
      property("name", single ? quoted(first) : `\`${first.replace(/\d+$/, "")}\${number}\``),
      property("state", state),
      property("disk", durable.length === 0 ? "object" : `Pick<${itself}["state"], ${union(durable)}>`),
      property("inputs", choices(grouped([...received, ...asked, ...timers]))),
      property("sends", choices(grouped(sent))),
      property("actions", union(actions)),
      property("nodes", `{ ${nodes.join("; ")} }`),
    ];
    return `export interface ${name}${parameters} {\n${lines.map((line) => `  ${line};\n`).join("")}}\n`;
  }

  /** The entry in the model's type. It accepts code with any values for the symmetric types. */
  implemented(): string {
    const { name } = this.#kind;
    const given = [...this.#open].map(() => "never").join(", ");
    return `${name}: ${name}${given === "" ? "" : `<${given}>`}`;
  }

  /** Returns the interface's type parameter list, and its own name with those parameters applied. */
  #generic(): readonly [parameters: string, itself: string] {
    const types = [...this.#open];
    if (types.length === 0) return ["", this.#kind.name];
    return [`<${types.map((type) => `${type} = unknown`).join(", ")}>`, `${this.#kind.name}<${types.join(", ")}>`];
  }

  #typed(type: string, who: string, fields: readonly Field[], isWritten: boolean): Message {
    return { type: quoted(type), rest: [`readonly ${who}`, ...this.#fields(fields, isWritten)].join("; ") };
  }

  /** In values that the code writes, option fields may be omitted. */
  #fields(fields: readonly Field[], isWritten: boolean): readonly string[] {
    return fields.map(({ name, type }) => property(name, this.#typeOf(type), isWritten && type.kind === "option"));
  }

  /** Returns the TypeScript type for a model type, matching the representation of `Values`. */
  #typeOf(type: Type): string {
    switch (type.kind) {
      case "bool":
        return "boolean";
      case "int":
        return "number";
      case "variant":
        return union(
          type.cases.map(({ name, fields }) => {
            const given = fields.map((field) => this.#typeOf(field.type)).join(", ");
            return fields.length === 0 ? quoted(name) : `{ ${property(name, `readonly [${given}]`)} }`;
          }),
        );
      case "record":
        return type.fields.length === 0 ? "object" : `{ ${this.#fields(type.fields, false).join("; ")} }`;
      case "tuple":
        return `readonly [${type.items.map((item) => this.#typeOf(item)).join(", ")}]`;
      case "option": {
        const item = this.#typeOf(type.item);
        return type.item.kind === "option" ? `{ readonly Some: readonly [${item}] } | null` : `${item} | null`;
      }
      case "set":
      case "seq":
      case "bag": {
        const item = this.#typeOf(type.item);
        return `readonly ${/ \| |^readonly /.test(item) ? `(${item})` : item}[]`;
      }
      case "map":
        return this.#map(type.key, type.value);
      case "symmetric":
        this.#open.add(type.name);
        return type.name;
      case "process":
        return nameOf(type.kinds);
      case "never":
        return "never";
    }
  }

  /** A map is an object if its keys are names or numbers, and a list of pairs otherwise. */
  #map(key: Type, value: Type): string {
    const [from, to] = [this.#typeOf(key), this.#typeOf(value)];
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

const implemented: ReadonlySet<Model["actions"][number]["kind"]> = new Set(["action", "step", "handler"]);

/** A message or an input: its type, and its other fields. */
interface Message {
  readonly type: string;
  readonly rest: string;
}

/** Merges messages with the same fields into one union member. */
function grouped(messages: readonly Message[]): readonly string[] {
  const groups = new Map<string, string[]>();
  for (const { type, rest } of messages) groups.set(rest, [...(groups.get(rest) ?? []), type]);
  return [...groups].map(([rest, types]) => `{ readonly type: ${union(types)}; ${rest} }`);
}

const quoted = (text: string): string => JSON.stringify(text);
const union = (texts: readonly string[]): string => [...new Set(texts)].join(" | ") || "never";
const nameOf = (kinds: readonly ProcessKind[]): string => union(kinds.map(({ name }) => `${name}["name"]`));

const block = (fields: readonly string[]): string => `{\n${fields.map((field) => `    ${field};\n`).join("")}  }`;
const choices = (texts: readonly string[]): string =>
  texts.length < 2 ? union(texts) : texts.map((text) => `\n    | ${text}`).join("");

const property = (name: string, type: string, isOptional = false): string => {
  const key = /^[\p{ID_Start}$_][\p{ID_Continue}$]*$/u.test(name) ? name : quoted(name);
  return `readonly ${key}${isOptional ? "?" : ""}:${type.startsWith("\n") ? "" : " "}${type}`;
};
