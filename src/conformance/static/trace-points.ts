/**
 * Finds trace points in code, such as `turn.trace("on Vote", { … })`, and compares their names and argument names with
 * the model's actions in both directions. The names must be statically known.
 */
import { type CallExpression, Node, SyntaxKind } from "ts-morph";
import { closest, type Diagnostic, type Span } from "../../base/source/index.ts";
import type { Action, Model } from "../../language/ir/index.ts";
import { calleeOf, isFunction, nameOf, unwrap } from "./calls.ts";
import type { Codebase } from "./code.ts";
import { type CodeNames, isNamed } from "./names.ts";

interface TracePoint {
  /** `commit`, or `Coordinator.commit` if several processes have an action of that name. */
  readonly name: string;
  readonly span: Span;
  /** The names of its arguments, or undefined if they cannot be determined statically. */
  readonly args?: readonly string[];
}

interface TracePoints {
  readonly points: readonly TracePoint[];
  readonly diagnostics: readonly Diagnostic[];
}

/** `known` holds the names of the model's actions. */
export function findTracePoints(code: Codebase, names: CodeNames, known: ReadonlySet<string>): TracePoints {
  const points: TracePoint[] = [];
  const diagnostics: Diagnostic[] = [];
  for (const file of code.project.getSourceFiles()) {
    if (!code.isChecked(file)) continue;
    for (const call of file.getDescendantsOfKind(SyntaxKind.CallExpression)) {
      const callee = calleeOf(call);
      if (!callee || !isNamed(names.trace, callee.name, callee.receivers) || isInside(call, names.trace)) continue;
      const candidates = namesIn(call);
      const named =
        candidates.find(({ texts }) => texts.every((text) => known.has(text))) ??
        candidates.find(({ isFirst }) => isFirst);
      if (named) {
        const span = code.spanOf(call);
        const args = named.args === "unknown" ? undefined : argumentNames(named.args);
        points.push(...named.texts.map((name) => ({ name, span, ...(args ? { args } : {}) })));
      } else if (!isInside(call, names.trace.map(lastWord))) {
        diagnostics.push({
          rule: "unreadable-trace-point",
          span: code.spanOf(call.getArguments()[0] ?? call),
          message: "the name of this trace point cannot be determined statically",
          hint: "pass the action's name as a string literal at the point where the step is taken",
        });
      }
    }
  }
  return { points, diagnostics };
}

interface NameCandidate {
  readonly texts: readonly string[];
  /** True for the first argument, which is assumed to be a name even if the model has no such action. */
  readonly isFirst: boolean;
  /** The expression with the action's arguments, or "unknown" if the next argument may be something else. */
  readonly args: Node | undefined | "unknown";
}

/**
 * Returns the candidates for the action's name in a call: string arguments, and the `action` field of object arguments.
 * Only a string in first position is assumed to be followed by the action's arguments.
 */
function namesIn(call: CallExpression): readonly NameCandidate[] {
  const given = call.getArguments();
  return given.flatMap((argument, at): readonly NameCandidate[] => {
    const texts = literals(argument);
    if (texts) return [{ texts, isFirst: at === 0, args: at === 0 ? given[1] : "unknown" }];
    const object = unwrap(argument);
    if (!Node.isObjectLiteralExpression(object)) return [];
    const field = (name: string) => {
      const property = object.getProperty(name);
      return property && Node.isPropertyAssignment(property) ? property.getInitializer() : undefined;
    };
    const action = field("action");
    const inside = action && literals(action);
    return inside ? [{ texts: inside, isFirst: at === 0, args: field("args") ?? "unknown" }] : [];
  });
}

/**
 * Whether the call is inside one of these functions. A trace function that calls another is a wrapper, and its callers are
 * the real trace points.
 */
function isInside(call: CallExpression, patterns: readonly string[]): boolean {
  return call.getAncestors().some((node) => {
    const owner = node.getParentIfKind(SyntaxKind.ClassDeclaration)?.getName();
    return isFunction(node) && isNamed(patterns, nameOf(node), owner ? [owner] : []);
  });
}

const lastWord = (pattern: string): string => pattern.slice(pattern.lastIndexOf(".") + 1);

/**
 * Returns the strings that an expression can evaluate to, if it is a literal, a conditional of such expressions, or a
 * constant bound to one.
 */
function literals(expression: Node): readonly string[] | undefined {
  const node = unwrap(expression);
  if (Node.isStringLiteral(node) || Node.isNoSubstitutionTemplateLiteral(node)) return [node.getLiteralText()];
  if (Node.isConditionalExpression(node)) {
    const [yes, no] = [literals(node.getWhenTrue()), literals(node.getWhenFalse())];
    return yes && no && [...yes, ...no];
  }
  if (!Node.isIdentifier(node) && !Node.isPropertyAccessExpression(node)) return undefined;
  const symbol = node.getSymbol();
  const declared = (symbol?.isAlias() ? symbol.getAliasedSymbol() : symbol)?.getDeclarations()[0];
  if (!declared || (!Node.isVariableDeclaration(declared) && !Node.isPropertyAssignment(declared))) return undefined;
  const isConstant =
    !Node.isVariableDeclaration(declared) || declared.getVariableStatement()?.getDeclarationKind() === "const";
  const value = declared.getInitializer();
  return isConstant && value ? literals(value) : undefined;
}

function argumentNames(node: Node | undefined): readonly string[] | undefined {
  if (node === undefined) return [];
  const object = unwrap(node);
  if (!Node.isObjectLiteralExpression(object)) return undefined;
  const properties = object.getProperties();
  if (properties.some((property) => Node.isSpreadAssignment(property))) return undefined;
  return properties.map((property) => ("getName" in property ? property.getName() : ""));
}

/** Returns the actions that code implements. Steps of the environment are excluded. */
export const implementedActions = (model: Model): readonly Action[] =>
  model.actions.filter(({ kind }) => kind === "action" || kind === "step" || kind === "handler" || kind === "round");

const qualified = ({ process, name }: Action): string => (process ? `${process.name}.${name}` : name);

/** Returns an action's plain and qualified names, such as `commit` and `Coordinator.commit`. */
export const namesOf = (action: Action): readonly string[] => [action.name, qualified(action)];

export function compareActions(
  model: Model,
  { points, diagnostics }: TracePoints,
  names: CodeNames,
): readonly Diagnostic[] {
  const actions = implementedActions(model);
  const known = [...new Set(actions.flatMap(namesOf))];
  const found: Diagnostic[] = [...diagnostics];
  for (const untraced of names.untraced)
    if (!known.includes(untraced))
      found.push({
        rule: "unknown-action",
        message: `\`${untraced}\` is listed as untraced, but ${model.name} has no such action`,
        hint: suggestion(untraced, known),
      });
  for (const action of actions) {
    const own = namesOf(action);
    if (own.some((name) => names.untraced.includes(name) || points.some((point) => point.name === name))) continue;
    if (found.some((item) => item.rule === "missing-trace-point" && item.span?.start === action.span.start)) continue;
    found.push({
      rule: "missing-trace-point",
      span: action.span,
      message: `the code has no trace point for \`${qualified(action)}\``,
      hint: "end the code that implements this action with a trace point of the same name",
    });
  }
  for (const point of points) {
    const matching = actions.filter((action) => action.name === point.name || qualified(action) === point.name);
    if (matching.length === 0) {
      found.push({
        rule: "unknown-trace-point",
        span: point.span,
        message: `${model.name} has no action \`${point.name}\``,
        hint: suggestion(point.name, known),
      });
      continue;
    }
    const parameters = matching.map((action) => action.parameters.map(({ local }) => local.name));
    const { args } = point;
    if (args === undefined || parameters.some((wanted) => sameNames(wanted, args))) continue;
    found.push({
      rule: "trace-arguments",
      span: point.span,
      message: `the arguments of this trace point do not match the parameters of \`${point.name}\``,
      expected: listed(parameters[0] ?? []),
      found: listed(args),
    });
  }
  return found;
}

const sameNames = (one: readonly string[], other: readonly string[]) =>
  one.length === other.length && one.every((name) => other.includes(name));

const listed = (names: readonly string[]) =>
  names.length === 0 ? "none" : names.map((name) => `\`${name}\``).join(", ");

function suggestion(name: string, known: readonly string[]): string | undefined {
  const near = closest(name, known);
  return near === undefined ? undefined : `did you mean \`${near}\`?`;
}
