/**
 * Deprecated forms that only show once names and types are known. They keep their earlier meaning; each warning carries the
 * fix or the new name that `fmt` applies. Deprecated syntax is handled before this, in `syntax/legacy`.
 */
import {
  before,
  closest,
  type Diagnostic,
  deprecation,
  replace,
  type Span,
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

/** A name that collides with another meaning. */
export const collidingName = ({ text, span }: Name, message: string): Deprecation => ({
  ...deprecation(span, `${message}, which is deprecated`, "choose another name"),
  rename: text,
});

/** The actions and the steps of tasks among `declarations`, also in processes. */
const actionsIn = (declarations: readonly Declaration[]): readonly { readonly name: Name; readonly span: Span }[] =>
  declarations.flatMap((node) => {
    if (node.kind === "process") return actionsIn(node.body);
    return node.kind === "task" ? node.steps : node.kind === "action" ? [node] : [];
  });

/** The declared name of the action, step or property that stands at `span`. */
export const nameDeclaredAt = ({ declarations }: Unit, span: Span): Name | undefined =>
  [...actionsIn(declarations), ...declarations.filter((node) => node.kind === "property")].find(
    (node) => node.span.start === span.start && node.span.source === span.source,
  )?.name;

const firstByName = <Node extends { readonly name: Name }>(nodes: readonly Node[]): ReadonlyMap<string, Node> =>
  new Map(nodes.toReversed().map((node) => [node.name.text, node]));

/** `fair weak X` where X has two meanings: a process wins over an action, and either over the whole `model`. */
export function ambiguousFairTargets({ declarations }: Unit): readonly Deprecation[] {
  const atoms = declarations.flatMap((node) => (node.kind === "fair" ? node.targets.flatMap((one) => one.atoms) : []));
  const processes = firstByName(declarations.filter((node) => node.kind === "process"));
  const actions = firstByName(actionsIn(declarations));
  return atoms.flatMap((atom) => {
    if (atom.kind !== "name" || atom.process) return [];
    const { text } = atom.name;
    const [process, action] = [processes.get(text), actions.get(text)];
    if (process && action)
      return collidingName(action.name, `\`fair\` means the process \`${text}\`, and an action has its name`);
    const own = text === "model" ? (process ?? action) : undefined;
    return own ? collidingName(own.name, "`fair` means this `model`, which hides the word for the whole model") : [];
  });
}

/** Built-in functions that are newer than models that define their names. */
export const redefinableBuiltins: ReadonlySet<string> = new Set(["indexOf", "bitAnd", "bitOr", "bitXor"]);

/** Whether fairness, a formula or a scenario uses `name` where it could mean both an action and a step of the environment. */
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

/** A property called `deadlock`. Where `checks` lists that word it means both, and renaming would lose one. */
export function propertyCalledDeadlock(unit: Unit, span: Span): Deprecation {
  const message = "a property is called `deadlock`, like the absence of deadlocks in `--only` and `checks`";
  const name = nameDeclaredAt(unit, span);
  const isListed = unit.declarations.some(
    (node) => node.kind === "check" && node.checks?.some(({ text }) => text === "deadlock"),
  );
  if (name && !isListed) return collidingName(name, message);
  return {
    rule: "deprecated",
    span: name?.span ?? span,
    message: `${message}, which is deprecated`,
    hint: "choose another name",
  };
}

/** Code that asks, through the definition `name` at `span`, where another process stands in `task`. */
export const privateTask = (
  span: Span,
  name: string,
  task: { readonly name: string; readonly span: Span },
): Diagnostic => ({
  ...deprecation(
    span,
    `\`${name}\` asks where another process stands in a task that is not shared, which is deprecated in code`,
    `declare \`shared task ${task.name}\``,
  ),
  fix: replace(before(task.span), "shared "),
});

/** A variable that stands for a `var`. It is `None` between steps, so a refinement need not map it. */
export const isScratch = ({ name, process, type }: Variable): boolean =>
  !process && type.kind === "option" && /_scratch(?:_\d+)?$/.test(name);

/** It changes nothing but its own budget. Removing it changes the counts, so `fmt` does not. */
export const duplicationOnSet = (span: Span, messages: string): Diagnostic => ({
  rule: "deprecated",
  span,
  message: `\`fault duplication\` of ${messages} is deprecated: a \`network set\` may deliver a message again anyway`,
  hint: "remove the fault, or name only messages of other networks in `of`",
});

// ----------------------------------------------------------------------------------------------------------- patterns

export interface Arm {
  readonly pattern: Pattern;
  readonly value?: Expression;
  readonly body?: Block;
}

/** Whether a `match` could have been written before patterns nested: each case once, with names for its arguments. */
export function isUnnested(arms: readonly Arm[]): boolean {
  const cases = arms.map(({ pattern }) => pattern.name.text).filter((name) => name !== "_");
  return (
    new Set(cases).size === cases.length &&
    arms.every(({ pattern }) => !pattern.arguments?.some((one) => one.arguments))
  );
}

/** An unused name that resembles one of `cases` is a misspelt case, and stays an error. */
export function capitalizedName(name: Name, arm: Arm, cases: Iterable<string>): Deprecation | undefined {
  if (!namesIn(arm).includes(name.text) && closest(name.text, cases) !== undefined) return undefined;
  const message = `\`${name.text}\` is no case, and matches any value: a capitalized name in a pattern is deprecated`;
  const rename = name.text.replace(/^\p{Lu}/u, (letter) => letter.toLowerCase());
  return { ...deprecation(name.span, message, `write \`${rename}\``), rename };
}

/** An arm that is never taken, which is not the first one. */
export function redundantArm(arms: readonly Arm[], at: number): Diagnostic {
  const endOf = ({ value, body }: Arm) => (value ?? body)!.span.end;
  const { span } = arms[at]!.pattern;
  const removed = { ...span, start: endOf(arms[at - 1]!), end: endOf(arms[at]!) };
  const comments = spanText({ ...removed, end: span.start }).replace(/^((?:\s|\/\/.*\r?\n)*),/, "$1");
  return {
    ...deprecation(span, "nothing is left for this arm, and such arms are deprecated", "remove it"),
    fix: { title: "remove the arm", edits: [{ span: removed, text: comments.includes("//") ? comments : "" }] },
  };
}

// ----------------------------------------------------------------------------------------------------------- theories

/** For a mapping of `PaxosSafety` from before it had `lower` and `answered`: the theory with the axioms of that time. */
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
      hint: "map both symbols, as models/paxos.spec does. Until then only the axioms of `LegacyPaxosSafety` are claimed, which `fmt --write` writes here",
      fix: replace(target.span, theory.name.text),
    },
  };
}
