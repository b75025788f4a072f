/**
 * Warns if a system includes a specification at sizes at which nothing checks its implementation. An allocator that
 * refines its specification for two clients says nothing about a system with three.
 */
import type { Diagnostic } from "../../../base/source/index.ts";
import {
  cardinality,
  configurations,
  directImplementationsOf,
  expectsFailure,
  lower,
  type Model,
  type Program,
  proofsOf,
  settingName,
} from "../../../language/ir/index.ts";
import { readSettings, type Setting, type Unit } from "../../../language/syntax/index.ts";
import type { IncludeDeclaration } from "../../../language/syntax/tree.ts";
import { membersOfFamily, settingsOfMember } from "../families/members.ts";
import type { Job } from "../selection/selection.ts";

/** The values of a specification's parameters, and the numbers of values of its types, by what they belong to. */
type Sizes = ReadonlyMap<string, string>;

/** `prefix` selects a component. Types are found through their uses, since `with` and `refines` can rename them. */
function sizesOf({ parameters, messages, variables }: Model, prefix = ""): Sizes {
  const sizes = [
    ...parameters.flatMap(({ name, shown, isUnused }) => (isUnused ? [] : [[name, shown] as const])),
    ...messages.flatMap(({ name, from, to, fields }) => [
      [`${name}'s senders`, cardinality(from)] as const,
      [`${name}'s receivers`, cardinality(to)] as const,
      ...fields.map((field) => [`${name}'s values of ${field.name}`, cardinality(field.type)] as const),
    ]),
    ...variables.flatMap(({ name, type, process }) =>
      process ? [] : [[`${name}'s values`, cardinality(type)] as const],
    ),
  ];
  return new Map(
    sizes.flatMap(([name, size]) => (name.startsWith(prefix) ? [[name.slice(prefix.length), `${size}`]] : [])),
  );
}

class Implementation {
  readonly #program: Program;
  readonly #unit: Unit;
  /** The name of the model after its `refines`. */
  readonly #refined: string;
  readonly #wanted: Sizes;

  constructor(program: Program, unit: Unit, refined: string, wanted: Sizes) {
    this.#program = program;
    this.#unit = unit;
    this.#refined = refined;
    this.#wanted = wanted;
  }

  #lower(settings: readonly Setting[]): Model | undefined {
    return lower(this.#program, this.#unit, settings).value;
  }

  /** The names of the system's sizes that the implementation does not have with these settings. */
  differences(settings: readonly Setting[]): readonly string[] {
    const refinement = this.#lower(settings)?.properties.find(({ name }) => name === this.#refined);
    const own = refinement?.abstraction && sizesOf(refinement.abstraction.model);
    return [...this.#wanted].flatMap(([name, size]) => (!own || (own.get(name) ?? size) !== size ? name : []));
  }

  /** The settings of the checks that claim the refinement. Undefined if all checks expect a failure, as for a known bug. */
  checked(): readonly (readonly Setting[])[] | undefined {
    const holding = configurations(this.#unit).filter((one) => !expectsFailure(one));
    if (holding.length === 0) return undefined;
    return holding
      .filter(({ checks }) => checks?.includes(this.#refined) ?? true)
      .flatMap((one) =>
        (one.family ? (membersOfFamily(this.#program, this.#unit, one).value ?? []) : [[]]).map((member) => [
          ...one.settings,
          ...settingsOfMember(member),
        ]),
      );
  }

  /** Sets one parameter after the other to a size of the system. Undefined if that does not give all of its sizes. */
  fittingSettings(): readonly string[] | undefined {
    const differencesWith = (texts: readonly string[]) => this.differences(readSettings("a system's sizes", texts));
    let [texts, left]: [readonly string[], readonly string[]] = [[], differencesWith([])];
    for (const { name } of this.#lower([])?.parameters ?? [])
      for (const size of new Set(left.map((one) => this.#wanted.get(one)))) {
        const tried = [...texts.filter((text) => !text.startsWith(`${name} `)), `${name} = ${size}`];
        const rest = /^(\d{1,3}|True|False)$/.test(size!) ? differencesWith(tried) : left;
        if (rest.length < left.length) [texts, left] = [tried, rest];
      }
    return left.length === 0 ? texts : undefined;
  }

  /** A proof holds for all values of the parameters that it does not set. */
  isProvedWith(texts: readonly string[]): boolean {
    const fitting = readSettings("a system's sizes", texts);
    return proofsOf(this.#unit).some(
      ({ claims, settings }) =>
        (claims?.some(({ name }) => name === this.#refined) ?? true) &&
        this.differences([
          ...fitting.filter((one) => !settings.map(settingName).includes(settingName(one))),
          ...settings,
        ]).length === 0,
    );
  }
}

function warningsOfInclude(program: Program, model: Model, { name, model: specification }: IncludeDeclaration) {
  const wanted = sizesOf(model, `${name.text}.`);
  return directImplementationsOf(program, specification.text).flatMap(({ unit, node }): readonly Diagnostic[] => {
    const implementation = new Implementation(program, unit, node.target.text, wanted);
    const checked = implementation.checked();
    if (!checked || checked.some((settings) => implementation.differences(settings).length === 0)) return [];
    const fitting = implementation.fittingSettings();
    if (fitting && implementation.isProvedWith(fitting)) return [];
    const sizes = fitting?.length
      ? fitting
      : implementation.differences([]).map((one) => `${one} = ${wanted.get(one)}`);
    const line = `check for${model.name} { ${fitting?.join(", ")} } expect holds`;
    return [
      {
        rule: "unchecked-size",
        span: name.span,
        message: `no check or proof of ${unit.name.text} has the sizes of \`${name.text}\`${sizes.length > 0 ? `: ${sizes.join(", ")}` : ""}`,
        gist: `${unit.name.text} is not checked at these sizes`,
        hint: fitting
          ? `add \`${line}\` to ${unit.name.text}`
          : `give ${unit.name.text} a parameter for each of these sizes, and a \`check\` that sets it`,
      },
    ];
  });
}

export const componentSizeWarnings = ({ model, program }: Job): readonly Diagnostic[] =>
  program()
    .models.get(model.name)!
    .declarations.flatMap((node) => (node.kind === "include" ? warningsOfInclude(program(), model, node) : []));
