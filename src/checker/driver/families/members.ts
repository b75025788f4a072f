/**
 * Enumerates the members of `check NAME for p in S where P`. Each member is a list of `--set` arguments, so that it can
 * be rechecked, saved and replayed on its own. The sets are evaluated from left to right, each with the parameters
 * chosen so far.
 */

import type { Diagnostic, Phase, Span } from "../../../base/source/index.ts";
import { assert } from "../../../base/support/index.ts";
import {
  type Configuration,
  cardinality,
  lower,
  type Program,
  parameterNamesOf,
  settingName,
} from "../../../language/ir/index.ts";
import { type Binder, type Expression, readSettings, type Setting, type Unit } from "../../../language/syntax/index.ts";
import { literalFormatter } from "../../counterexample/index.ts";
import { createMachine } from "../../interpreter/index.ts";
import { sliceFor } from "./slice.ts";

/** For example, `["Generals=4", "M=2"]`. */
export type FamilyMember = readonly string[];

const maxChoices = 100_000;
const memberPath = "a member of a family";

export function settingsOfMember(member: FamilyMember): readonly Setting[] {
  const settings = readSettings(memberPath, member);
  assert(settings.length === member.length, "formatted values must parse as settings");
  return settings;
}

/** Moves a diagnostic about one of a member's values, which are in no file, to `location`. */
export const locatedInFile = (diagnostic: Diagnostic, location: Span): Diagnostic =>
  diagnostic.span?.source.path === memberPath ? { ...diagnostic, span: location } : diagnostic;

/** Like `locatedInFile`, but also adds the member's values to the message. */
export function inMember(diagnostic: Diagnostic, member: FamilyMember, location: Span): Diagnostic {
  if (member.length === 0) return diagnostic;
  return { ...locatedInFile(diagnostic, location), message: `${diagnostic.message} (for ${member.join(", ")})` };
}

interface FamilyContext {
  readonly program: Program;
  readonly unit: Unit;
  readonly settings: readonly Setting[];
}

/**
 * Returns the members of a family. Parameters in `given` are fixed to that value. If all are fixed, there is a single
 * member with no settings.
 */
export function membersOfFamily(
  program: Program,
  unit: Unit,
  { family, settings, span }: Configuration,
  given: readonly Setting[] = [],
): Phase<readonly FamilyMember[]> {
  const context = { program, unit, settings: [...settings, ...given] };
  const open = withDomains(family?.binders ?? []).filter(({ name }) => !given.map(settingName).includes(name.text));
  let choices: readonly FamilyMember[] = [[]];
  for (const [at, binder] of open.entries()) {
    const chosen = choose(binder, open.slice(at), choices, context);
    if (!chosen.value) return chosen;
    choices = chosen.value;
  }
  if (choices.length === 0) return familyError(span, "the family has no members, because one of its sets is empty");
  if (!family?.where || open.length === 0) return { value: choices, diagnostics: [] };
  const evaluate = conditionEvaluator(family.where, context);
  const members: FamilyMember[] = [];
  for (const choice of choices) {
    const { value, diagnostics } = evaluate(choice);
    if (!value) return { diagnostics };
    if (value.isTrue) members.push(choice);
  }
  if (members.length > 0) return { value: members, diagnostics: [] };
  return familyError(
    family.where.span,
    `the family has no members, because \`where\` is false for all ${choices.length} combinations`,
  );
}

type Ranging = Binder & { readonly domain: Expression };

/** In `p, q in S` both range over S. */
const withDomains = (binders: readonly Binder[]): readonly Ranging[] =>
  binders.flatMap(({ name }, at) => {
    const domain = binders.slice(at).find((later) => later.domain)?.domain;
    return domain ? [{ name, domain }] : [];
  });

/**
 * Extends each of `choices` with each value of one more parameter. `open` lists the parameters that have no value yet.
 */
function choose(
  { name, domain }: Ranging,
  open: readonly Binder[],
  choices: readonly FamilyMember[],
  context: FamilyContext,
): Phase<readonly FamilyMember[]> {
  const { span } = domain;
  const { mentioned } = sliceFor(domain, context.unit, context.settings);
  const early = open.find((other) => mentioned.has(other.name.text))?.name.text;
  if (early !== undefined) {
    const hint = early === name.text ? "list its values explicitly" : `put \`${early}\` before \`${name.text}\``;
    return familyError(span, `this set depends on \`${early}\`, which has no value yet`, hint);
  }
  // Wrapping S in `∃ x ∈ S: True` reuses the normal type checking and evaluation. The name of x cannot clash with a
  // name in the model.
  const binders = [{ name: { ...name, text: `${name.text}'` }, domain }];
  const body: Expression = { kind: "boolean", value: true, span };
  const evaluate = conditionEvaluator(
    { kind: "quantifier", quantifier: "exists", symbol: "∃", binders, body, span },
    context,
  );
  const longer: FamilyMember[] = [];
  for (const choice of choices) {
    const { value, diagnostics } = evaluate(choice);
    if (!value) return { diagnostics };
    const values = value.values();
    if (longer.length + values.length > maxChoices) return tooMany(span);
    for (const text of values) longer.push([...choice, `${name.text}=${text}`]);
  }
  return { value: longer, diagnostics: [] };
}

interface ConditionResult {
  readonly isTrue: boolean;
  /** For a quantifier: the values that it ranges over, as source text. */
  values(): readonly string[];
}

/** Returns a function that evaluates a condition on parameters, by making it the only formula of a stateless model. */
function conditionEvaluator(
  condition: Expression,
  context: FamilyContext,
): (choice: FamilyMember) => Phase<ConditionResult> {
  const { program, unit, settings } = context;
  const { span } = condition;
  const { declarations, mentioned } = sliceFor(condition, unit, settings);
  for (const node of unit.declarations)
    if (node.kind === "field" && mentioned.has(node.name.text))
      return () =>
        familyError(span, `\`${node.name.text}\` is not a parameter, and a family cannot depend on the state`);
  const slice: Unit = { ...unit, declarations: [...declarations, { kind: "terminal", condition, span }] };
  const parameters = parameterNamesOf(unit);
  return (choice) => {
    const refuse = (all: readonly Diagnostic[]) => ({ diagnostics: all.map((one) => inMember(one, choice, span)) });
    const own = [...settings, ...settingsOfMember(choice)].filter((setting) => parameters.has(settingName(setting)));
    const { value: model, diagnostics } = lower({ ...program, variants: new Map() }, slice, own, {
      largeSets: true,
      skipsImportedAssumptions: true,
    });
    const formula = model?.terminal[0];
    if (!model || !formula) return refuse(diagnostics);
    const binder = formula.kind === "quantifier" ? formula.binders[0] : undefined;
    if (binder?.domain.kind === "domain" && cardinality(binder.local.type) > maxChoices) return tooMany(span);
    const machine = createMachine(model);
    const state = machine.stateWith([], []);
    const result = machine.evaluate(formula, state);
    if ("failure" in result) return refuse(familyError(result.failure.span, result.failure.message).diagnostics);
    const write = literalFormatter(machine);
    const values = () =>
      ((binder && machine.items(binder.domain, state)) ?? []).map((item) => write(item, binder?.local.type));
    return { value: { isTrue: result.value, values }, diagnostics: [] };
  };
}

const tooMany = (span: Span) =>
  familyError(
    span,
    `this family has more than the maximum of ${maxChoices.toLocaleString("en")} combinations`,
    "use smaller sets",
  );

const familyError = (span: Span, message: string, hint?: string): Phase<never> => ({
  diagnostics: [{ rule: "family", span, message, hint }],
});
