/**
 * The members of `check NAME for p in S where P`. Each is written as `--set` would have it, so that whatever is said of one can
 * be asked again, saved and replayed. Sets are evaluated from left to right, each with the parameters that are chosen so far.
 */

import { assert, type Diagnostic, type Phase, type Span } from "../../../base/source/index.ts";
import { type Configuration, cardinality, lower, type Program, settingName } from "../../../language/ir/index.ts";
import { type Binder, type Expression, readSettings, type Setting, type Unit } from "../../../language/syntax/index.ts";
import { writer } from "../../counterexample/index.ts";
import { createMachine } from "../../interpreter/index.ts";
import { sliceFor } from "./slice.ts";

/** `["Generals=4", "M=2"]`. */
export type FamilyMember = readonly string[];

const mostChoices = 100_000;
const memberPath = "a member of a family";

export function settingsOfMember(member: FamilyMember): readonly Setting[] {
  const settings = readSettings(memberPath, member);
  assert(settings.length === member.length, "values are written as they are read");
  return settings;
}

/** A mistake that shows with these values only. What is wrong with a value itself is shown at `place`. */
export function inMember(mistake: Diagnostic, member: FamilyMember, place: Span): Diagnostic {
  if (member.length === 0) return mistake;
  const span = mistake.span?.source.path === memberPath ? place : mistake.span;
  return { ...mistake, span, message: `${mistake.message} (for ${member.join(", ")})` };
}

interface Surroundings {
  readonly program: Program;
  readonly unit: Unit;
  readonly settings: readonly Setting[];
}

/** Parameters that are `given` have that value only. Where none is left to choose, there is one member, which sets nothing. */
export function membersOfFamily(
  program: Program,
  unit: Unit,
  { family, settings, span }: Configuration,
  given: readonly Setting[] = [],
): Phase<readonly FamilyMember[]> {
  const around = { program, unit, settings: [...settings, ...given] };
  const open = withDomains(family?.binders ?? []).filter(({ name }) => !given.map(settingName).includes(name.text));
  let choices: readonly FamilyMember[] = [[]];
  for (const [at, binder] of open.entries()) {
    const chosen = choose(binder, open.slice(at), choices, around);
    if (!chosen.value) return chosen;
    choices = chosen.value;
  }
  if (choices.length === 0) return refusal(span, "no value is left: a set is empty");
  if (!family?.where || open.length === 0) return { value: choices, diagnostics: [] };
  const ask = question(family.where, around);
  const members: FamilyMember[] = [];
  for (const choice of choices) {
    const { value, diagnostics } = ask(choice);
    if (!value) return { diagnostics };
    if (value.isTrue) members.push(choice);
  }
  if (members.length > 0) return { value: members, diagnostics: [] };
  return refusal(family.where.span, `no value is left: \`where\` is false for all ${choices.length}`);
}

type Ranging = Binder & { readonly domain: Expression };

/** In `p, q in S` both range over S. */
const withDomains = (binders: readonly Binder[]): readonly Ranging[] =>
  binders.flatMap(({ name }, at) => {
    const domain = binders.slice(at).find((later) => later.domain)?.domain;
    return domain ? [{ name, domain }] : [];
  });

/** Each of `choices` with each value of one more parameter; `open`: those that have no value yet. */
function choose(
  { name, domain }: Ranging,
  open: readonly Binder[],
  choices: readonly FamilyMember[],
  around: Surroundings,
): Phase<readonly FamilyMember[]> {
  const { span } = domain;
  const { mentioned } = sliceFor(domain, around.unit, around.settings);
  const early = open.find((other) => mentioned.has(other.name.text))?.name.text;
  if (early !== undefined) {
    const hint = early === name.text ? "write out its values" : `put \`${early}\` before \`${name.text}\``;
    return refusal(span, `this set depends on \`${early}\`, which has no value yet`, hint);
  }
  // `∃ x ∈ S: True` has S typed and evaluated as everywhere; no model can have a name like this x.
  const binders = [{ name: { ...name, text: `${name.text}'` }, domain }];
  const body: Expression = { kind: "boolean", value: true, span };
  const ask = question({ kind: "quantifier", quantifier: "exists", symbol: "∃", binders, body, span }, around);
  const longer: FamilyMember[] = [];
  for (const choice of choices) {
    const { value, diagnostics } = ask(choice);
    if (!value) return { diagnostics };
    const values = value.values();
    if (longer.length + values.length > mostChoices) return tooMany(span);
    for (const text of values) longer.push([...choice, `${name.text}=${text}`]);
  }
  return { value: longer, diagnostics: [] };
}

interface Answer {
  readonly isTrue: boolean;
  /** Of a quantifier: what it ranges over, as expressions. */
  values(): readonly string[];
}

/** Evaluates a condition on parameters, as the only formula of a model without state. */
function question(condition: Expression, around: Surroundings): (choice: FamilyMember) => Phase<Answer> {
  const { program, unit, settings } = around;
  const { span } = condition;
  const { declarations, mentioned } = sliceFor(condition, unit, settings);
  for (const node of unit.declarations)
    if (node.kind === "field" && mentioned.has(node.name.text))
      return () => refusal(span, `members are chosen before there is a state: \`${node.name.text}\` is no parameter`);
  const slice: Unit = { ...unit, declarations: [...declarations, { kind: "terminal", condition, span }] };
  return (choice) => {
    const refuse = (all: readonly Diagnostic[]) => ({ diagnostics: all.map((one) => inMember(one, choice, span)) });
    const own = [...settings, ...settingsOfMember(choice)].filter((setting) => mentioned.has(settingName(setting)));
    const { value: model, diagnostics } = lower({ ...program, variants: new Map() }, slice, own, { largeSets: true });
    const formula = model?.terminal[0];
    if (!model || !formula) return refuse(diagnostics);
    const binder = formula.kind === "quantifier" ? formula.binders[0] : undefined;
    if (binder?.domain.kind === "domain" && cardinality(binder.local.type) > mostChoices) return tooMany(span);
    const machine = createMachine(model);
    const state = machine.stateWith([], []);
    const result = machine.evaluate(formula, state);
    if ("failure" in result) return refuse(refusal(result.failure.span, result.failure.message).diagnostics);
    const write = writer(machine);
    const values = () =>
      ((binder && machine.items(binder.domain, state)) ?? []).map((item) => write(item, binder?.local.type));
    return { value: { isTrue: result.value, values }, diagnostics: [] };
  };
}

const tooMany = (span: Span) =>
  refusal(
    span,
    `a family has ${mostChoices.toLocaleString("en")} choices at most, and these are more`,
    "take smaller sets",
  );

const refusal = (span: Span, message: string, hint?: string): Phase<never> => ({
  diagnostics: [{ rule: "family", span, message, hint }],
});
