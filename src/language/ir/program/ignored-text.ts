/** Warns of text that has no effect where it is written. This needs only the syntax. */
import type { Diagnostic, Span } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import {
  type CheckDeclaration,
  type Declaration,
  type Expression,
  type FieldDeclaration,
  isSameTree,
  type Name,
  nodesIn,
  type Setting,
  type TypeNode,
  type Unit,
} from "../../syntax/tree.ts";
import { importedParameters, ownParameters } from "./imported-parameters.ts";
import type { Program } from "./program.ts";
import { Reporter } from "./reporter.ts";
import { settingName } from "./settings.ts";

const known = new WeakMap<Unit, readonly Diagnostic[]>();

export function warnOfIgnoredText(reporter: Reporter, program: Program, unit: Unit): void {
  for (const one of [...program.theories.values(), unit])
    for (const warning of cached(known, one, () => warningsOf(one))) reporter.warn(warning);
}

function warningsOf(unit: Unit): readonly Diagnostic[] {
  const reporter = new Reporter();
  for (const node of unit.declarations) {
    if (unit.kind === "theory") warnInTheory(reporter, node);
    if ("settings" in node) warnOfRepeatedSettings(reporter, unit, node.settings ?? []);
    if (node.kind === "check") warnOfUncheckedNames(reporter, node);
    if (node.kind === "object") for (const field of node.fields) warnOfModifiers(reporter, field, "an object");
  }
  for (const node of nodesIn(unit.declarations) as readonly (Expression | TypeNode)[]) {
    if (node.kind === "with") warnOfRepeatedUpdates(reporter, node.settings);
    if (node.kind === "memberType" && node.symmetric && node.ordered)
      warn(reporter, node.span, "`symmetric` has no effect on an `ordered` type", "remove one of the two words");
  }
  return reporter.warnings;
}

const warn = (reporter: Reporter, span: Span, message: string, hint: string): void =>
  reporter.warn({ rule: "no-effect", span, message, hint });

const moveToModel =
  "move it to the model; a theory contributes only its parameters, assumptions, types, symbols, defines, objects and axioms";
const stateInModel = "remove it; to require it of a model, write `axiom Starts: initially(…)`";

/** For each kind of declaration, what to do if a theory has one. Undefined if it has an effect there. */
const hintsInTheory: Readonly<Record<Declaration["kind"], string | undefined>> = {
  param: undefined,
  assume: undefined,
  type: undefined,
  field: undefined,
  define: undefined,
  property: undefined,
  object: undefined,
  satisfies: undefined,
  initially: stateInModel,
  constraint: "write an `axiom` to require it of a model, or move it to the model to limit the search",
  process: "declare a `type` and `state` symbols, which `satisfies` maps to the model's processes",
  message: moveToModel,
  network: moveToModel,
  handler: moveToModel,
  action: moveToModel,
  task: moveToModel,
  procedure: moveToModel,
  after: moveToModel,
  "loop invariant": moveToModel,
  fault: moveToModel,
  fair: moveToModel,
  refines: moveToModel,
  terminal: moveToModel,
  history: moveToModel,
  include: moveToModel,
  check: moveToModel,
  proof: moveToModel,
  run: moveToModel,
};

function warnInTheory(reporter: Reporter, node: Declaration): void {
  const hint = hintsInTheory[node.kind];
  if (hint)
    warn(reporter, node.span, `\`${node.kind === "handler" ? "on" : node.kind}\` has no effect in a theory`, hint);
  if (node.kind === "property" && node.uses && node.form !== "lemma")
    warn(
      reporter,
      node.name.span,
      "a theory cannot choose the hypotheses of a proof",
      `write \`proves ${node.name.text} using …\` in a proof of the model`,
    );
  if (node.kind !== "field") return;
  warnOfModifiers(reporter, node, "a theory");
  if (node.initial) warn(reporter, node.initial.value.span, "an initial value has no effect in a theory", stateInModel);
}

function warnOfModifiers(reporter: Reporter, { storage, timer, span }: FieldDeclaration, owner: string): void {
  if (timer) warn(reporter, span, `time does not pass for a \`timer\` in ${owner}`, "declare an ordinary `state`");
  if (storage === "ghost") warn(reporter, span, `\`ghost\` has no effect in ${owner}`, "write `state`");
}

/** A plain search looks at the names after `checks`, and `--all` at those after `violates`, so the two must agree. */
function warnOfUncheckedNames(reporter: Reporter, { checks, outcomes }: CheckDeclaration): void {
  const expected = outcomes.flatMap((one) => (one.kind === "violates" ? one.properties : []));
  if (!checks || expected.length === 0) return;
  const missing = (names: readonly Name[], from: readonly Name[]): readonly Name[] =>
    names.filter(({ text }) => text !== "deadlock" && !from.some((other) => other.text === text));
  for (const { text, span } of missing(expected, checks))
    warn(reporter, span, `\`${text}\` is expected to fail, but \`checks\` leaves it out`, "add it to `checks`");
  for (const { text, span } of missing(checks, expected))
    warn(
      reporter,
      span,
      `\`--all\` does not check \`${text}\`, because it looks only for the expected violation`,
      `move it to a second check, with \`checks ${text} expect holds\``,
    );
}

function warnOfRepeatedUpdates(reporter: Reporter, updates: readonly Setting[]): void {
  const replaces = (later: Setting, earlier: Setting): boolean =>
    later.target.kind === "key"
      ? isSameTree(later.target, earlier.target)
      : `${settingName(earlier)}.`.startsWith(`${settingName(later)}.`);
  for (const [at, update] of updates.entries())
    if (updates.slice(at + 1).some((later) => replaces(later, update)))
      warn(reporter, update.span, "this update has no effect, because a later one replaces it", "remove one of them");
}

function warnOfRepeatedSettings(reporter: Reporter, unit: Unit, settings: readonly Setting[]): void {
  const imported = importedParameters(unit);
  const declared = [...ownParameters(unit).map(({ name }) => name.text), ...imported.map(({ name }) => name)];
  // `Terms.MaxTerm` is the same setting as `MaxTerm`, unless that sets several declarations.
  const names = settings.map(settingName).map((written) => {
    const plain = imported.find(({ qualifiedName }) => qualifiedName === written)?.name;
    return declared.filter((name) => name === plain).length === 1 ? plain : written;
  });
  for (const [at, { span }] of settings.entries())
    if (names.includes(names[at], at + 1))
      warn(
        reporter,
        span,
        `\`${names[at]}\` is set twice, so this value has no effect`,
        "remove one of the settings; to check both values, write two checks",
      );
}
