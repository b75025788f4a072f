/** Generates the TypeScript type of a model's `system`, so that a wrong handler fails to compile. */
import { cached } from "../../base/support/index.ts";
import type { Action, Model, Type, Variable } from "../../language/ir/index.ts";
import { type Declarations, declaredNames, parametersOf, property, quoted, TypeText, union } from "../compare/index.ts";
import { isTime } from "./binding.ts";
import {
  canHoldEvents,
  declaredVariables,
  isProcessFault,
  qualifiedName,
  shortestName,
  undrivableConstruct,
} from "./model-interface.ts";
import { actionsOfKey, argumentFields, canAnswer, type Outline, outlineOf } from "./outline.ts";

/** Returns undefined for a model that handlers cannot drive. */
export const systemTypes = (model: Model, declaredFaults: readonly string[]): Declarations | undefined =>
  undrivableConstruct(model) ? undefined : new SystemWriter(model, outlineOf(model, declaredFaults)).declarations();

class SystemWriter {
  readonly #model: Model;
  readonly #outline: Outline;
  readonly #names: Names;
  readonly #instance: string;
  readonly #answers: string;
  readonly #arguments: TypeText;
  readonly #results: TypeText;

  constructor(model: Model, outline: Outline) {
    this.#model = model;
    this.#outline = outline;
    this.#names = new Names(model);
    this.#instance = this.#names.fresh("Instance");
    this.#answers = this.#names.fresh("Answers");
    this.#arguments = new TypeText((name) => this.#names.symmetric(name));
    this.#results = new ResultText(this.#names);
  }

  declarations(): Declarations {
    const model = this.#model;
    const [name, base] = [this.#names.fresh(`${model.name}System`), this.#names.fresh("System")];
    const parameters = Object.entries(parametersOf(model)).map(([key, value]) => property(key, typeof value));
    const answers = literals(spellings(this.#outline.answers));
    const overlapping = [...spellings(model.actions.filter((one) => !isTime(one))), ...this.#outline.unusedHandlers];
    const events = declaredVariables(model).filter(canHoldEvents);
    const timers = model.variables.filter(({ role }) => role === "timer");
    const members = [
      `start(parameters: ${inline(parameters)}${events.length > 0 ? ", emit?: any" : ""}): ${this.#awaitable(this.#instance)}`,
      property("actions", this.#actions()),
      `shows?(system: ${this.#instance}): ${this.#awaitable(this.#shown())}`,
      property("uncompared", `readonly (${literals(spellings([...declaredVariables(model), ...timers]))})[]`, true),
      property("events", literals(spellings(events)), true),
      property("answers", `readonly (${this.#answers} | ${answers})[]`, true),
      property("assumeValid", `readonly (${literals(spellings(model.actions))})[]`, true),
      property("overlap", `false | readonly (${literals(overlapping)})[]`, true),
    ];
    const generics = [
      this.#instance,
      `${this.#answers} extends ${answers} = never`,
      ...this.#names.typeParameters.map((type) => `${type} = string`),
    ];
    return {
      imports: [base === "System" ? base : `System as ${base}`],
      text: `/** The \`system\` of a definition. \`${this.#instance}\` is the result of \`start\`, and \`${this.#answers}\` repeats the names in \`answers\`. */
export interface ${name}<${generics.join(", ")}> extends ${base}<${this.#instance}> ${block(members, "")}
`,
    };
  }

  /** The required keys may be plain, qualified, or qualified where they are ambiguous. Every mixture would be 2^n types. */
  #actions(): string {
    const { actions, processes } = this.#model;
    // `server` supplies the handlers of these faults.
    const required = actions.filter((action) => !action.urgent && !isProcessFault(action));
    const styles = [({ name }: Action) => name, (action: Action) => shortestName(action, actions), qualifiedName];
    const choices = styles.map((style) => required.map(style));
    const isOptional = (key: string): boolean => choices.some((keys) => !keys.includes(key));
    const unused = this.#outline.unusedHandlers.flatMap((key) => [
      key,
      ...processes.map(({ name }) => `${name}.${key}`),
    ]);
    const handlers = block(
      [
        ...spellings(actions).map((key) =>
          property(key, this.#handler(actionsOfKey(key, this.#model)), isOptional(key)),
        ),
        ...unused.map((key) =>
          property(key, `(system: ${this.#instance}, args: { readonly self: string }) => unknown`, true),
        ),
      ],
      "  ",
    );
    if (!choices.flat().some(isOptional)) return handlers;
    return `${handlers} & (${union(choices.map((keys) => `{ readonly [key in ${literals(keys)}]: object }`))})`;
  }

  #handler(actions: readonly Action[]): string {
    const args = actions.map((action) => inline(this.#arguments.fields(argumentFields(action, this.#model), false)));
    const results = [...new Set(actions.map((action) => this.#result(action)))];
    const result = results.length === 1 ? results[0] : union(results.map((one) => `(${one})`));
    return `(system: ${this.#instance}, args: ${union(args)}) => ${result}`;
  }

  #result(action: Action): string {
    const cases = this.#outline.answers
      .filter((one) => canAnswer([action], one))
      .flatMap((one) =>
        spellings([one]).map(
          (name) => `${quoted(name)} extends ${this.#answers} ? ${this.#awaitable(this.#results.of(one.type))}`,
        ),
      );
    return [...cases, "unknown"].join(" : ");
  }

  /** Each variable is optional, because it may be uncompared, or its process may be down. */
  #shown(): string {
    const { flat, nested } = this.#outline;
    const fields = (variables: readonly Variable[]) =>
      variables.map(({ name, type }) => property(name, this.#results.of(type), true));
    const parts = nested.map(
      ({ process, variables }) => `{ readonly [key in ${process.name}["name"]]?: ${block(fields(variables), "  ")} }`,
    );
    return [...(flat.length > 0 ? [block(fields(flat), "  ")] : []), ...parts].join(" & ") || "object";
  }

  #awaitable(type: string): string {
    return `${type} | ${this.#names.global("PromiseLike")}<${type}>`;
  }
}

/** Chooses names that differ from those that the generated file takes from the model. */
class Names {
  readonly #taken: Set<string>;
  readonly #symmetric = new Map<string, string>();

  constructor(model: Model) {
    this.#taken = new Set(declaredNames(model));
  }

  fresh(wanted: string): string {
    if (this.#taken.has(wanted)) return this.fresh(`${wanted}Of`);
    this.#taken.add(wanted);
    return wanted;
  }

  global(name: string): string {
    return this.#taken.has(name) ? `globalThis.${name}` : name;
  }

  /** The type parameter for a symmetric type. The suffix keeps it apart from keywords and global types. */
  symmetric(name: string): string {
    return cached(this.#symmetric, name, () => this.fresh(`${name.replace(/\P{ID_Continue}/gu, "")}Value`));
  }

  /** Sorted, so that moving a declaration of the model does not change their positions. */
  get typeParameters(): readonly string[] {
    return [...this.#symmetric.values()].sort();
  }
}

/** Adds the further forms in which a system may return a value. */
class ResultText extends TypeText {
  readonly #names: Names;

  constructor(names: Names) {
    super((name) => names.symmetric(name));
    this.#names = names;
  }

  override of(type: Type): string {
    switch (type.kind) {
      case "process":
        return "string";
      case "option":
        return `${super.of(type)} | undefined`;
      case "record":
        return inline(this.fields(type.fields, true));
      case "set":
      case "seq":
        return `${super.of(type)} | ${this.#names.global("ReadonlySet")}<${this.of(type.item)}>`;
      case "map":
        return `${super.of(type)} | ${this.#names.global("ReadonlyMap")}<${this.of(type.key)}, ${this.of(type.value)}>`;
      default:
        return super.of(type);
    }
  }
}

const spellings = (items: readonly (Action | Variable)[]): readonly string[] => [
  ...new Set(items.flatMap((item) => [item.name, qualifiedName(item)])),
];
const literals = (names: readonly string[]): string => union(names.map(quoted));
const inline = (fields: readonly string[]): string => (fields.length === 0 ? "object" : `{ ${fields.join("; ")} }`);
const block = (fields: readonly string[], indent: string): string =>
  `{\n${fields.map((field) => `${indent}  ${field};\n`).join("")}${indent}}`;
