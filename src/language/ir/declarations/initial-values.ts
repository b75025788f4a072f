/** Lowers variable initializers (a value, or any element of a set) and determines their evaluation order. */
import { replace, spanText } from "../../../base/source/index.ts";
import type { Expression, TypeNode } from "../../syntax/tree.ts";
import { coerce, expression, mismatchKind, typed } from "../expressions/expected.ts";
import { missingSomeHint } from "../expressions/option-hints.ts";
import { collectionExpression, valuesOfType } from "../expressions/type-values.ts";
import { localOf } from "../model/builders.ts";
import type { Expr, Variable } from "../model/model.ts";
import { includes } from "../model/relations.ts";
import type { Context } from "../names/context.ts";
import type { Scope } from "../names/scope.ts";
import { noUsage } from "../names/usage.ts";
import type { Declared } from "./declare.ts";
import { withoutExtraKeys } from "./extra-keys.ts";

/**
 * Lowers the initializers, and returns the variables in initialization order, with the environment's variables first.
 */
export function initializers(
  context: Context,
  theory: boolean,
  declared: Declared,
  hidden: readonly Variable[],
): readonly Variable[] {
  const rank = (variable: Variable) =>
    variable.storage === "ghost" ? 3 : variable.storage === "volatile" ? 2 : variable.process ? 1 : 0;
  const own = declared.variables.map(({ variable }) => variable);
  const sorted = [0, 1, 2, 3].flatMap((wanted) => own.filter((variable) => rank(variable) === wanted));
  const order = [...hidden, ...sorted];
  for (const { variable, node } of declared.variables) {
    if (node.timer && !variable.process && !theory)
      context.report("field-storage", node.span, "a timer must be declared in a process, which starts and stops it", {
        hint: `move it into a process: \`durable timer ${variable.name}: …\``,
      });
    if (node.timer && !node.initial) {
      variable.initial = {
        mode: "value",
        value: { kind: "construct", caseIndex: 0, arguments: [], type: variable.type, span: node.span },
      };
      continue;
    }
    if (!node.initial && theory) {
      // A theory does not constrain the initial state, so its symbols may start with any value.
      const value: Expr = {
        kind: "domain",
        of: variable.type,
        type: { kind: "set", item: variable.type },
        span: node.span,
      };
      variable.initial = { mode: "choice", value };
      continue;
    }
    if (!node.initial) {
      context.report("missing-initial", node.span, `\`${variable.name}\` has no initial value`, {
        expected: "`= e`, or `in S` for any element of a set",
      });
      continue;
    }
    const usage = noUsage();
    const scope: Scope = {
      names: declared.names,
      self: variable.process,
      reads: variable.storage === "ghost" ? "everything" : "own",
      ghosts: variable.storage === "ghost",
      old: false,
      temporal: false,
      literalMembers: false,
      usage,
    };
    const { mode, value: valueNode } = node.initial;
    const what = `the initial value of \`${variable.name}\``;
    if (mode === "=") {
      const value = node.timer
        ? timerValue(context, scope, valueNode)
        : withoutExtraKeys(context, typed(context, scope, valueNode, variable.type, what), variable.type);
      variable.initial = {
        mode: "value",
        value: coerce(context, value, variable.type, what, includes(variable.type, value.type)),
      };
    } else {
      const written =
        valueNode.kind === "typeValues" && valueNode.type.kind === "variantType"
          ? repeatedVariant(context, variable, node.type, valueNode.type)
          : collectionExpression(context, scope, valueNode, { kind: "set", item: variable.type });
      const value = node.timer ? timerValues(context, written) : written;
      if (value.type.kind !== "set" || !context.fits(variable.type, value.type.item))
        mismatchKind(
          context,
          value,
          "a set of initial values",
          missingSomeHint(value, { kind: "set", item: variable.type }),
        );
      else if (!includes(variable.type, value.type.item) || context.alwaysChecks(variable.type)) {
        const local = context.local(variable.name, value.type.item);
        const item: Expr = { kind: "local", local, type: local.type, span: value.span };
        const checked: Expr = { kind: "checked", operand: item, type: variable.type, span: value.span };
        variable.initial = {
          mode: "choice",
          value: {
            kind: "setOf",
            value: checked,
            binders: [{ local, domain: value }],
            type: { kind: "set", item: variable.type },
            span: value.span,
          },
        };
      } else variable.initial = { mode: "choice", value };
    }
    const at = order.indexOf(variable);
    for (const read of usage.variables) {
      if (order.indexOf(read) >= at) {
        context.report(
          "initial-order",
          valueNode.span,
          `the initial value of \`${variable.name}\` uses \`${read.name}\`, which is not initialized yet`,
          {
            hint: "`state` variables are initialized first, then durable and shared fields, then volatile fields, then ghosts, each in declaration order",
          },
        );
      }
    }
  }
  return order;
}

/** A timer that has `ticks` left. */
const started = (ticks: Expr): Expr => ({
  kind: "construct",
  caseIndex: 1,
  arguments: [ticks],
  type: { kind: "option", item: ticks.type },
  span: ticks.span,
});

/** Lowers the initial value of a timer, which is a number of ticks or an `Option`. */
function timerValue(context: Context, scope: Scope, node: Expression): Expr {
  if (node.kind === "integer" && node.value === 0)
    context.reportAmbiguity({
      rule: "type-mismatch",
      span: node.span,
      message: "a timer that starts at 0 is expired, not stopped",
      hint: "write `None` for a stopped timer, or `Some(0)` for an expired one",
      fix: replace(node.span, "None"),
      otherFix: replace(node.span, "Some(0)"),
    });
  const value = expression(context, scope, node);
  return value.type.kind === "int" ? started(value) : value;
}

/** Converts a set of numbers of ticks to values of a timer. Any other expression is unchanged. */
function timerValues(context: Context, domain: Expr): Expr {
  const { type, span } = domain;
  if (type.kind !== "set" || type.item.kind !== "int") return domain;
  const local = context.local("ticks", type.item);
  const value = started(localOf(local, span));
  return { kind: "setOf", value, binders: [{ local, domain }], type: { kind: "set", item: value.type }, span };
}

/** Lowers `x: A | B in A | B`. Variants are nominal, so the second one must repeat the first, and means that type. */
function repeatedVariant(context: Context, variable: Variable, declared: TypeNode, repeated: TypeNode): Expr {
  const textOf = ({ span }: TypeNode) => spanText(span).replace(/\/\/.*|\s|^\|/g, "");
  if (textOf(declared) === textOf(repeated)) return valuesOfType(variable.type, repeated);
  context.report("type-mismatch", repeated.span, `this is not the declared type of \`${variable.name}\``, {
    hint: "repeat the type exactly to allow all its values, or list some of them in a set: `{A, B}`",
  });
  return context.poison(repeated.span);
}
