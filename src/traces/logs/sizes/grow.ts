/** Interprets `grow`, the list of the parameters that may take larger values to fit a run. */
import { closest, namesAt } from "../../../base/source/index.ts";
import { declaredSizeOf, type Model, settingName, usedImports } from "../../../language/ir/index.ts";
import { namesIn } from "../../../language/syntax/index.ts";
import type { ModelSource } from "../witness/instance.ts";

type Definitions = Pick<ModelSource, "unit" | "settings">;

/** Returns an error message unless `grow` is absent, or lists integer parameters of the model. */
export function growProblem(grow: unknown, model: Model, source?: Definitions): string | undefined {
  if (grow === undefined) return undefined;
  if (!Array.isArray(grow) || grow.some((name) => typeof name !== "string"))
    return '`grow` must be a list of parameters, such as `["MaxTerm", "MaxLog"]`';
  const known = model.parameters.filter(({ shown }) => Number.isSafeInteger(Number(shown))).map(({ name }) => name);
  const unknown = grow.find((name) => !known.includes(name));
  if (unknown === undefined) return processProblem(grow, model, source);
  const near = closest(unknown, known);
  const hint = near ? `did you mean \`${near}\`?` : `it has ${known.join(", ") || "none"}`;
  return `\`grow\` lists \`${unknown}\`, but ${model.name} has no such integer parameter; ${hint}`;
}

function processProblem(grow: readonly string[], { processes }: Model, source?: Definitions): string | undefined {
  for (const kind of processes) {
    const size = declaredSizeOf(kind)?.size;
    const words = size ? namesAt(size) : [];
    const name = grow.find((one) =>
      words.some((word) => (source ? namesDerivedFrom(source, one).has(word) : word === one)),
    );
    if (name)
      return `\`grow\` lists \`${name}\`, but the number of ${kind.name} processes cannot grow; set its real value`;
  }
  return undefined;
}

/** The declared name of a parameter, and those of the parameters, defines and types that are computed from it. */
export function namesDerivedFrom({ unit, settings = [] }: Definitions, parameter: string): ReadonlySet<string> {
  const isOwn = unit.declarations.some((node) => node.kind === "param" && node.name.text === parameter);
  // The theory `Terms` declares `Terms.MaxTerm` as `MaxTerm`.
  const names = new Set([isOwn ? parameter : parameter.split(".").at(-1)!]);
  const values = new Map(settings.map((one) => [settingName(one), one.value]));
  const declarations = [...unit.declarations, ...usedImports(unit).keys()].flatMap((node) =>
    node.kind === "param" || node.kind === "define" || node.kind === "type"
      ? [{ name: node.name.text, used: namesIn(values.get(node.name.text) ?? node) }]
      : [],
  );
  // The iteration also visits the names that it adds.
  for (const known of names) for (const { name, used } of declarations) if (used.includes(known)) names.add(name);
  return names;
}
