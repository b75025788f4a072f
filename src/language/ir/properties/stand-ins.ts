/**
 * Checks the includes of specifications: models with messages that another model refines. A check of the includer says
 * something about that implementation only if the includer behaves like a caller (see `callers.ts`).
 */
import { cached } from "../../../base/support/index.ts";
import type { IncludeDeclaration, Unit } from "../../syntax/tree.ts";
import type { Model, Variable } from "../model/model.ts";
import { type Code, calledBodyOf, childrenOf, codeOf, observesOnly } from "../model/traversal.ts";
import type { Context } from "../names/context.ts";
import { isPartOf } from "../program/includes.ts";
import type { Program } from "../program/program.ts";
import { settingName } from "../program/settings.ts";
import { isCaller } from "./callers.ts";

const knownNonCallers = new WeakMap<Unit, readonly string[]>();

/** `model` is the lowered `unit`. `lowerAlone` lowers another model with its defaults. */
export function checkStandIns(
  context: Context,
  { models }: Program,
  unit: Unit,
  model: Model,
  lowerAlone: (unit: Unit) => Model | undefined,
): void {
  for (const node of unit.declarations) {
    if (node.kind !== "include" || node.span.component) continue;
    const { text } = node.model;
    const specification = models.get(text);
    const implementation = [...models.values()].find(({ declarations }) =>
      declarations.some((one) => one.kind === "refines" && one.target.text === text),
    );
    if (!implementation || !specification?.declarations.some(({ kind }) => kind === "message")) continue;
    const reason = `${text} stands in for ${implementation.name.text}`;
    const nonCallers = cached(knownNonCallers, specification, () => {
      const alone = lowerAlone(specification);
      return alone?.processes.flatMap((kind) => (isCaller(alone, kind) ? [] : kind.name)) ?? [];
    });
    for (const setting of node.settings ?? []) {
      const name = settingName(setting);
      if (nonCallers.includes(name))
        context.report("refinement", setting.span, `${reason}, which is checked only with what ${name} does there`, {
          hint: `make ${name} stand for any user: give it no fields, and for each of its messages an action without a guard that only sends it, with any fields to any receiver`,
        });
    }
    reportAccesses(context, model, node, reason);
  }
}

/** Reports where the code of other processes depends on, or changes, a variable of the component. */
function reportAccesses(context: Context, { actions }: Model, node: IncludeDeclaration, reason: string): void {
  const { text } = node.name;
  const isInside = (name: string | undefined) => name?.startsWith(`${text}.`);
  const report = ({ name, process }: Variable, { span }: Code): void => {
    if (isInside(process?.name ?? name))
      context.report("refinement", span, `${reason}, so code outside \`${text}\` cannot use its \`${name}\``, {
        hint: `ask ${text} with a message; only properties, assertions and ghost updates may read its variables`,
      });
  };
  const seen = new Set<Code>();
  const visit = (code: Code): void => {
    if (seen.has(code)) return;
    seen.add(code);
    if (code.kind === "assign") report(code.place.root.variable, code);
    if (code.kind === "read") report(code.variable, code);
    if (!observesOnly(code)) [...childrenOf(code), ...calledBodyOf(code)].forEach(visit);
  };
  for (const { kind, process, parameters, guard, body, rounds, span } of actions)
    if (writtenKinds.has(kind) && !isInside(process?.name) && !isPartOf(text, span))
      codeOf([parameters, guard, rounds, body]).forEach(visit);
}

/** The kinds of action that run code which the user wrote. */
const writtenKinds: ReadonlySet<string> = new Set(["action", "step", "handler", "round", "restart"]);
