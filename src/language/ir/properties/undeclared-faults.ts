/**
 * Warns if a property is conditional on a fault that the model never has, as `not up(p) leadsto up(p)` is without
 * `fault crash`. Such a condition is a constant, so the search takes it for one that a parameter disables on purpose.
 */
import type { Setting, Unit } from "../../syntax/tree.ts";
import type { Model } from "../model/model.ts";
import { conjunctsOf } from "../model/parts.ts";
import { allCodeIn } from "../model/traversal.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import type { Program } from "../program/program.ts";
import { type FaultKind, faultKinds, settingName } from "../program/settings.ts";

/** The faults that the model or any of its configurations mentions, even with a budget of 0. */
export function declaredFaults(unit: Unit, names: Names): readonly FaultKind[] {
  const settings = unit.declarations.flatMap((node) => ("settings" in node ? (node.settings ?? []) : []));
  return faultKinds.filter(
    (fault) => names.faults.has(fault) || settings.some((setting) => settingName(setting).startsWith(`${fault}.`)),
  );
}

/** Notes the faults that a component has on its own, but not in `unit`, which does not inherit them. */
export function noteOmittedFaults(context: Context, program: Program, unit: Unit, names: Names): void {
  const isOff = (setting: Setting): boolean =>
    settingName(setting) === "total" && setting.value.kind === "integer" && setting.value.value === 0;
  for (const node of unit.declarations) {
    if (node.kind !== "include") continue;
    const omitted = (program.models.get(node.model.text)?.declarations ?? []).flatMap((one) =>
      one.kind === "fault" && !names.faults.has(one.fault.text) && !one.settings?.some(isOff)
        ? `\`fault ${one.fault.text}\``
        : [],
    );
    if (omitted.length > 0)
      context.warn({
        rule: "omitted-fault",
        span: node.name.span,
        message: `\`${node.name.text}\` is checked without ${omitted.join(" and ")} of ${node.model.text}`,
        hint: "faults are not inherited; declare those that the whole system must tolerate",
      });
  }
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
