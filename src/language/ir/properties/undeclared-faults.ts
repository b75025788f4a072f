/**
 * Warns if a property is conditional on a fault that the model never has, as `not up(p) leadsto up(p)` is without
 * `fault crash`. Such a condition is a constant, so the search takes it for one that a parameter disables on purpose.
 */

import type { Declaration, Setting, Unit } from "../../syntax/tree.ts";
import type { Model } from "../model/model.ts";
import { conjunctsOf } from "../model/parts.ts";
import { allCodeIn } from "../model/traversal.ts";
import type { Context } from "../names/context.ts";
import { nameList } from "../names/name-lists.ts";
import type { Names } from "../names/names.ts";
import { declares } from "../program/exports.ts";
import { isPartOf } from "../program/includes.ts";
import type { Program } from "../program/program.ts";
import { type FaultKind, faultKinds, settingName } from "../program/settings.ts";

/** The faults that the model or any of its configurations mentions, even with a budget of 0. */
export function declaredFaults(unit: Unit, names: Names): readonly FaultKind[] {
  const settings = unit.declarations.flatMap((node) => ("settings" in node ? (node.settings ?? []) : []));
  return faultKinds.filter(
    (fault) => names.faults.has(fault) || settings.some((setting) => settingName(setting).startsWith(`${fault}.`)),
  );
}

/** Warns of the faults that a component has on its own, but not in `unit`, which does not inherit them. */
export function warnOfOmittedFaults(context: Context, program: Program, unit: Unit, names: Names, model: Model): void {
  const isOff = (setting: Setting): boolean =>
    settingName(setting) === "total" && setting.value.kind === "integer" && setting.value.value === 0;
  const components = new Map(unit.declarations.map(({ span: { component } }) => [component?.name, component]));
  for (const node of unit.declarations) {
    if (node.kind !== "include") continue;
    const prefix = node.name.text;
    const declarations = program.models.get(node.model.text)?.declarations ?? [];
    // A component that declares a fault has decided on it for its own components too.
    const decided = unit.declarations
      .flatMap((outer) => (outer.kind === "include" && isPartOf(outer.name.text, node.span) ? outer.model.text : []))
      .flatMap((name) => program.models.get(name)?.declarations ?? [])
      .flatMap((one) => (one.kind === "fault" ? one.fault.text : []));
    const omitted = declarations.flatMap((one) => {
      if (one.kind !== "fault" || one.settings?.some(isOff) || decided.includes(one.fault.text)) return [];
      const { text } = one.fault;
      if (!declaredFaults(unit, names).some((kind) => kind === text)) return `\`fault ${text}\``;
      const kind = ["loss", "duplication", "attacker"].includes(text) ? "message" : "process";
      const targets = affectedNames(declarations, kind, one.settings ?? []).map(
        (name) => (kind === "process" && components.get(prefix)?.names.get(name)) || `${prefix}.${name}`,
      );
      const spared = [...new Set(targets)].filter((target) => isSpared(model, names, text, target));
      return spared.length > 0 ? `\`fault ${text}\` (for ${spared.join(", ")})` : [];
    });
    if (omitted.length > 0)
      context.warn({
        rule: "omitted-fault",
        span: node.name.span,
        message: `\`${prefix}\` is checked without ${omitted.join(" and ")} of ${node.model.text}`,
        gist: `${prefix} lacks a fault`,
        hint: "faults are not included; declare those that the whole system must tolerate, and the others with `total: 0`",
      });
  }
}

/** The messages or process types among `declarations` that a fault with these settings can affect. */
function affectedNames(
  declarations: readonly Declaration[],
  kind: "message" | "process",
  settings: readonly Setting[],
): readonly string[] {
  const [of, who] = ["of", "who"].map((name) => {
    const setting = settings.find((one) => settingName(one) === name);
    return setting && nameList(setting.value).map(({ text }) => text);
  });
  const all = declarations.filter((node) => node.kind === "message" || node.kind === "process");
  const listed = all.filter((node) => node.kind === kind && (of?.includes(node.name.text) ?? true));
  // The `who` of a Byzantine fault can be any expression.
  const chosen = listed.filter((node) => who?.some((name) => declares([node], name)));
  return (chosen.length > 0 ? chosen : listed).map(({ name }) => name.text);
}

/** Whether the model has a fault of this kind, but its `of` or `who` leaves out the process type or message `target`. */
function isSpared({ faults }: Model, names: Names, kind: string, target: string): boolean {
  const fault = faults.find((one) => one.kind === kind);
  const process = names.kinds.get(target);
  if (!fault || !(process || names.messages.has(target))) return false;
  const { of, members } = fault;
  return !of.includes(target) || (members !== undefined && !process?.members.some((one) => members.includes(one)));
}

export function warnOfUndeclaredFaults(context: Context, unit: Unit, names: Names, model: Model): void {
  const declared = declaredFaults(unit, names);
  // A theory may cover faults that this model does not have.
  const formulas = [
    ...model.properties.flatMap(({ theory, formula }) => (theory ? [] : formula)),
    ...model.behaviours.properties.flatMap(({ theory, written }) => (theory ? [] : (written?.() ?? []))),
  ];
  for (const code of allCodeIn(formulas)) {
    if (code.kind !== "logic" && code.kind !== "temporal") continue;
    if (code.operator !== "implies" && code.operator !== "leadsto") continue;
    for (const condition of conjunctsOf(code.operands[0])) {
      const isNegated = condition.kind === "not";
      const query = isNegated ? condition.operand : condition;
      const fault = context.absentFaults.get(query);
      if (!fault || declared.includes(fault) || query.kind !== "literal" || query.value !== isNegated) continue;
      context.warn({
        rule: "empty-implication",
        span: condition.span,
        message: `this condition is never true, because the model has no \`fault ${fault}\``,
        hint: `declare the fault; to leave it off by default, write \`fault ${fault} { total: 0 }\``,
      });
    }
  }
}
