/** Finds the settings of parameters that a model does not use. */
import type { Diagnostic } from "../../../base/source/index.ts";
import type { Declaration, Setting, Unit } from "../../syntax/tree.ts";
import { mentionedIn } from "./exports.ts";
import { importedParameters, ownParameters } from "./imported-parameters.ts";
import type { Program } from "./program.ts";
import { settingName } from "./settings.ts";
import { namesUsedBy } from "./used-imports.ts";

/**
 * The warnings for a check or a proof with these settings. They are not among the model's own warnings, because an
 * implementation can read any parameter.
 */
export function unusedSettings(program: Program, unit: Unit, settings: readonly Setting[]): readonly Diagnostic[] {
  const own = settings.filter((setting) => ownParameters(unit).some(({ name }) => name.text === settingName(setting)));
  if (own.length === 0) return [];
  const used = new Set([
    ...importedParameters(unit).map(({ name }) => name),
    ...mentionedIn(settings),
    ...unit.declarations.flatMap((node) => namesNeededBy(program, node)),
  ]);
  const values = unit.declarations.filter((node) => node.kind === "param" || node.kind === "define");
  for (const name of used)
    for (const node of values) if (node.name.text === name) for (const other of namesUsedBy(node)) used.add(other);
  return own
    .filter((setting) => !used.has(settingName(setting)))
    .map((setting) => ({
      rule: "no-effect",
      span: setting.span,
      message: `setting \`${settingName(setting)}\` has no effect, because ${unit.name.text} does not use it`,
      hint: "use the parameter in the model, or remove the setting",
    }));
}

/** The names that a declaration uses even if nothing refers to it. */
function namesNeededBy({ models }: Program, node: Declaration): readonly string[] {
  if (node.kind === "param" || node.kind === "define") return [];
  if (node.kind === "proof" || node.kind === "run") return [...namesUsedBy({ ...node, settings: [] })];
  if (node.kind === "check") return mentionedIn(node.family);
  const abstract = node.kind === "refines" && models.get(node.target.text);
  return [...namesUsedBy(node), ...(abstract ? ownParameters(abstract).map(({ name }) => name.text) : [])];
}
