/** Lowers the `with { name: value }` of a scenario's step. A pick that cannot match would make `expect disabled` pass. */
import { closest, didYouMean, spanText } from "../../../base/source/index.ts";
import type { Setting } from "../../syntax/tree.ts";
import { expression, mismatch } from "../expressions/expected.ts";
import { handshakeReceiversOf } from "../model/handshakes.ts";
import type { Action, RunTarget, Stmt } from "../model/model.ts";
import { blocksOf } from "../model/parts.ts";
import { compatible } from "../model/relations.ts";
import type { Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import type { Scope } from "../names/scope.ts";
import { settingName } from "../program/settings.ts";

interface Choice {
  readonly name: string;
  readonly type: Type;
  /** Whether one step may make it several times. */
  readonly repeats: boolean;
}

export function lowerPicks(
  context: Context,
  scope: Scope,
  actions: readonly Action[],
  settings: readonly Setting[],
): RunTarget["picks"] {
  if (settings.length === 0) return [];
  const choices = actions.flatMap((action) => choicesOf(scope.names, action));
  return settings.map((setting, at) => {
    const { span } = setting;
    const name = settingName(setting);
    const value = expression(context, scope, setting.value);
    // The step has an error, or is a fault whose budget is 0.
    if (actions.length === 0) return { name, value };
    const named = choices.filter((choice) => choice.name === name);
    const earlier = settings.slice(0, at).filter((one) => settingName(one) === name);
    if (!named[0]) {
      const known = [...new Set(choices.map((choice) => choice.name))];
      context.report("unknown-name", span, `this step has no pick \`${name || spanText(span)}\``, {
        ...(known.length > 0 && { expected: known.join(", ") }),
        hint: "`with` names the variables of `pick`; an action's arguments go in parentheses",
        ...didYouMean(closest(name, known), span, name),
      });
    } else if (!named.some(({ type }) => compatible(type, value.type)))
      mismatch(context, value, named[0].type, `the pick \`${name}\``);
    else if (earlier.length >= named.length && !named.some(({ repeats }) => repeats))
      context.report("duplicate-name", span, `this step does not pick \`${name}\` again`, {
        hint: "write one line for each value",
      });
    return { name, value };
  });
}

/** The choices that the label of a step may record. */
function choicesOf(names: Names, action: Action): readonly Choice[] {
  const choicesIn = (body: readonly Stmt[], repeats: boolean): readonly Choice[] =>
    body.flatMap((statement): readonly Choice[] => {
      if (statement.kind === "send" && names.networks[statement.message.network]?.overflow === "drop")
        return [{ name: "dropped", type: { kind: "set", item: statement.message.to }, repeats: true }];
      const binders = statement.kind === "pick" ? statement.binders : [];
      return [
        ...binders.map(({ local: { name, type } }) => ({ name, type, repeats })),
        ...choicesIn(blocksOf(statement).flat(), repeats || statement.kind === "for"),
      ];
    });
  const receivers = handshakeReceiversOf(names, action).flatMap(({ handlers }) => handlers);
  return [
    ...[action, ...receivers].flatMap(({ body }) => choicesIn(body, false)),
    ...(action.rounds ?? []).flatMap(({ body }) => choicesIn(body, true)),
  ];
}
