/**
 * Warnings for deprecated forms that can be detected only after name resolution and type checking. These forms keep
 * their old meaning, and each warning carries the fix or new name that `fmt` applies. Deprecated syntax is handled
 * earlier, in `syntax/legacy`.
 */
import {
  closest,
  type Diagnostic,
  deprecation,
  replace,
  type Span,
  spanBefore,
  spanText,
} from "../../../base/source/index.ts";
import {
  type Block,
  type Declaration,
  type Expression,
  type MappingDeclaration,
  type Name,
  namesIn,
  nodesIn,
  type Pattern,
  type RunTarget,
  type Unit,
} from "../../syntax/tree.ts";
import type { Deprecation, Variable } from "../model/model.ts";
import type { Program } from "./program.ts";

/** The warning for a name that collides with another meaning. */
export const collidingName = ({ text, span }: Name, message: string): Deprecation => ({
  ...deprecation(span, `${message}; this name collision is deprecated`, "choose another name"),
  rename: text,
});

/** The actions and task steps in `declarations`, including those inside processes. */
const actionsIn = (declarations: readonly Declaration[]): readonly { readonly name: Name; readonly span: Span }[] =>
  declarations.flatMap((node) => {
    if (node.kind === "process") return actionsIn(node.body);
    return node.kind === "task" ? node.steps : node.kind === "action" ? [node] : [];
  });

/** The name of the action, step or property declared at `span`. */
export const nameDeclaredAt = ({ declarations }: Unit, span: Span): Name | undefined =>
  [...actionsIn(declarations), ...declarations.filter((node) => node.kind === "property")].find(
    (node) => node.span.start === span.start && node.span.source === span.source,
  )?.name;

const firstByName = <Node extends { readonly name: Name }>(nodes: readonly Node[]): ReadonlyMap<string, Node> =>
  new Map(nodes.toReversed().map((node) => [node.name.text, node]));

/**
 * Warns about `fair weak X` where X is ambiguous. A process takes precedence over an action, and both over the keyword
 * `model`.
 */
export function ambiguousFairTargets({ declarations }: Unit): readonly Deprecation[] {
  const atoms = declarations.flatMap((node) => (node.kind === "fair" ? node.targets.flatMap((one) => one.atoms) : []));
  const processes = firstByName(declarations.filter((node) => node.kind === "process"));
  const actions = firstByName(actionsIn(declarations));
  return atoms.flatMap((atom) => {
    if (atom.kind !== "name" || atom.process) return [];
    const { text } = atom.name;
    const [process, action] = [processes.get(text), actions.get(text)];
    if (process && action)
      return collidingName(action.name, `\`fair\` refers to the process \`${text}\`, but an action has the same name`);
    const own = text === "model" ? (process ?? action) : undefined;
    return own ? collidingName(own.name, "`fair` refers to this `model` instead of the whole model") : [];
  });
}

/**
 * Whether fairness, a formula or a scenario uses `name` where it could mean either an action or an environment step.
 */
export function usesAmbiguously(unit: Unit, name: string, environmentHasProcess: boolean): boolean {
  const isMeant = (node: Expression) =>
    node.kind === "name" ? node.name === name : node.kind === "field" && node.field.text === name;
  return (nodesIn(unit.declarations) as readonly (Declaration | Expression | RunTarget)[]).some((node) => {
    if (node.kind === "fair")
      return node.targets
        .flatMap(({ atoms }) => atoms)
        .some((atom) => atom.kind === "name" && atom.name.text === name && (environmentHasProcess || !atom.process));
    if ("callee" in node) return /^(?:taken|enabled)$/.test(spanText(node.callee.span)) && node.arguments.some(isMeant);
    if ("verb" in node) return node.verb === name;
    return (
      node.kind === "action" && "picks" in node && node.name.text === name && (environmentHasProcess || !node.process)
    );
  });
}

/**
 * The warning for a property named `deadlock`. If a `checks` list has that name it means both, so no automatic rename
 * is offered.
 */
export function propertyCalledDeadlock(unit: Unit, span: Span): Deprecation {
  const message = "a property is named `deadlock`, which also means the deadlock check in `--only` and `checks`";
  const name = nameDeclaredAt(unit, span);
  const isListed = unit.declarations.some(
    (node) => node.kind === "check" && node.checks?.some(({ text }) => text === "deadlock"),
  );
  if (name && !isListed) return collidingName(name, message);
  return {
    rule: "deprecated",
    span: name?.span ?? span,
    message: `${message}; this name collision is deprecated`,
    hint: "choose another name",
  };
}

/**
 * The warning for code that reads another process's current step in `task`, through the definition `name` at `span`.
 */
export const privateTask = (
  span: Span,
  name: string,
  task: { readonly name: string; readonly span: Span },
): Diagnostic => ({
  ...deprecation(
    span,
    `\`${name}\` reads the step of another process's task that is not shared; doing so in code is deprecated`,
    `declare \`shared task ${task.name}\``,
  ),
  fix: replace(spanBefore(task.span), "shared "),
});

/**
 * Whether this is a variable that `fmt` of an earlier release generated for a `var`. It is `None` between steps, so a
 * refinement need not map it.
 */
export const isScratch = ({ name, process, type }: Variable): boolean =>
  !process && type.kind === "option" && /_scratch(?:_\d+)?$/.test(name);

/**
 * The warning for duplication on a `network set`, which only uses up its budget. `fmt` does not remove it, because that
 * would change the state counts.
 */
export const duplicationOnSet = (span: Span, messages: string): Diagnostic => ({
  rule: "deprecated",
  span,
  message: `\`fault duplication\` of ${messages} is deprecated, because a \`network set\` can already deliver a message repeatedly`,
  hint: "remove the fault, or list only messages of other networks in `of`",
});

// Patterns

export interface Arm {
  readonly pattern: Pattern;
  readonly value?: Expression;
  readonly body?: Block;
}

/**
 * Whether a `match` was valid before nested patterns were added: each case occurs once, with plain names as arguments.
 */
export function isUnnested(arms: readonly Arm[]): boolean {
  const cases = arms.map(({ pattern }) => pattern.name.text).filter((name) => name !== "_");
  return (
    new Set(cases).size === cases.length &&
    arms.every(({ pattern }) => !pattern.arguments?.some((one) => one.arguments))
  );
}

/**
 * The warning for a capitalized variable in a pattern. Undefined if it is unused and resembles one of `cases`, since it
 * is then a misspelled case and remains an error.
 */
export function capitalizedName(name: Name, arm: Arm, cases: Iterable<string>): Deprecation | undefined {
  if (!namesIn(arm).includes(name.text) && closest(name.text, cases) !== undefined) return undefined;
  return capitalizedVariable(name);
}

/** The warning for a capitalized name that a pattern binds. */
export function capitalizedVariable(name: Name): Deprecation {
  const message = `\`${name.text}\` is not a case, so it matches any value; capitalized variable names in patterns are deprecated`;
  const rename = name.text.replace(/^\p{Lu}/u, (letter) => letter.toLowerCase());
  return { ...deprecation(name.span, message, `write \`${rename}\``), rename };
}

/** The warning for an unreachable arm. `at` must be greater than 0. */
export function redundantArm(arms: readonly Arm[], at: number): Diagnostic {
  const endOf = ({ value, body }: Arm) => (value ?? body)!.span.end;
  const { span } = arms[at]!.pattern;
  const removed = { ...span, start: endOf(arms[at - 1]!), end: endOf(arms[at]!) };
  const comments = spanText({ ...removed, end: span.start }).replace(/^((?:\s|\/\/.*\r?\n)*),/, "$1");
  return {
    ...deprecation(span, "this `match` arm is unreachable; unreachable arms are deprecated", "remove it"),
    fix: { title: "remove the arm", edits: [{ span: removed, text: comments.includes("//") ? comments : "" }] },
  };
}

// Theories

/**
 * For a `PaxosSafety` mapping written before the theory had `lower` and `answered`, returns the old version of the
 * theory and a warning.
 */
export function earlierTheory(
  program: Program,
  { target, mapping }: MappingDeclaration,
): { readonly theory: Unit; readonly warning: Diagnostic } | undefined {
  const theory = program.theories.get("LegacyPaxosSafety");
  const isEarlier =
    target.text === "PaxosSafety" && !mapping.some(({ name }) => /^(?:lower|answered)$/.test(name.text));
  if (!theory || !isEarlier || program.theories.get(target.text)?.span.source !== theory.span.source) return undefined;
  return {
    theory,
    warning: {
      rule: "deprecated",
      span: target.span,
      message: "`PaxosSafety` without `lower` and `answered` is deprecated: P2c and P1a are not checked",
      hint: "map both symbols, as models/paxos.spec does. Until then, only the axioms of `LegacyPaxosSafety` are checked, and `fmt --write` changes the name to that",
      fix: replace(target.span, theory.name.text),
    },
  };
}
