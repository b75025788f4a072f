/**
 * Finds the `sent` queries whose value a Byzantine process controls. Such a query is simply true wherever forging can
 * only enable a step or violate an invariant. Any other use needs a record of what has been forged.
 */
import { isIn, localOf } from "../model/builders.ts";
import { isHandshake } from "../model/handshakes.ts";
import type { Action, Expr, Local, Message, Model, Property, Stmt } from "../model/model.ts";
import { conjunctsOf, expressionsOf } from "../model/parts.ts";
import { allCodeIn, type Code, type CodeHolder, codeOf, eachStatement, isExpr } from "../model/traversal.ts";
import { codeTriedBy } from "../model/tried-code.ts";
import type { Type } from "../model/types.ts";
import { correctIf, type Direction, type Influence, Influences, type Query, type Sizes } from "./influence.ts";

export type Byzantine = NonNullable<Model["byzantine"]>;

/** The members of `type` that the fault can affect. */
export function suspectsOf({ variable }: Pick<Byzantine, "variable">, type: Type): readonly string[] {
  const membersOf = (of: Type) => (of.kind === "process" ? of.kinds.flatMap(({ members }) => members) : []);
  const { value } = variable.initial;
  const listed = value.kind === "set" ? value.items : undefined;
  const affected = listed?.every((item) => item.kind === "member")
    ? listed.map(({ name }) => name)
    : membersOf(variable.type.kind === "set" ? variable.type.item : type);
  return membersOf(type).filter((member) => affected.includes(member));
}

export function isForgeable(byzantine: Byzantine, { inFlight, message, from }: Query): boolean {
  if (inFlight || !byzantine.forges.includes(message)) return false;
  const suspects = suspectsOf(byzantine, from?.type ?? message.from);
  return from?.kind === "member" ? suspects.includes(from.name) : suspects.length > 0;
}

export const influencesOfForging = (byzantine: Byzantine, sizes?: Sizes): Influences =>
  new Influences((query, isFromCorrect) => !isFromCorrect && isForgeable(byzantine, query), sizes);

/** Splits an action into the conditions that enable an instance, and the rest of its body. */
export function preconditionsOf({ parameters, guard, bound, body }: Action): {
  readonly preconditions: readonly Expr[];
  readonly rest: readonly Stmt[];
} {
  const preconditions = parameters.map(({ local, domain }) => isIn(localOf(local, domain.span), domain, domain.span));
  preconditions.push(...conjunctsOf(guard));
  const rest = [...body];
  const lets: Extract<Stmt, { kind: "let" }>[] = [];
  const uses = (code: CodeHolder, local: Local): boolean =>
    allCodeIn(code).some((part) => part.kind === "local" && part.local.id === local.id);
  const closed = (condition: Expr): Expr =>
    lets.reduceRight<Expr>(
      (inner, { local, value }) =>
        uses(inner, local) ? { kind: "letIn", local, value, body: inner, type: inner.type, span: inner.span } : inner,
      condition,
    );
  // A step that its bound cuts is enabled whatever its body requires.
  for (const statement of bound ? [] : body) {
    if (statement.kind === "let") lets.push(statement);
    else if (statement.kind === "require" && !statement.cuts)
      preconditions.push(...conjunctsOf(statement.condition).map(closed));
    else break;
    rest.shift();
  }
  for (const statement of lets.toReversed()) if (uses(rest, statement.local)) rest.unshift(statement);
  return { preconditions, rest };
}

const queriesExcept = (harmless: Direction | undefined, influences: readonly Influence[]): readonly Query[] =>
  influences.filter(({ direction }) => direction !== harmless).map(({ query }) => query);

/** The direction in which forging everything is the case that decides a property. */
const decisive: Readonly<Record<Property["kind"], Direction | undefined>> = {
  invariant: -1,
  reachable: 1,
  "step invariant": undefined,
  refinement: undefined,
};

/** The formulas of a model apart from those of its `properties`. */
const conditionsOf = ({ behaviours, terminal, constraints, initially, variables }: Model): readonly Expr[] => [
  ...behaviours.atoms,
  ...terminal,
  ...constraints,
  ...initially,
  ...variables.map(({ initial }) => initial.value),
];

/** Every expression and statement that can affect a verdict. */
export const allCodeOf = (model: Model): readonly Code[] =>
  allCodeIn([model.actions, model.properties.map(({ formula }) => formula), conditionsOf(model)]);

/** The message types that are read by something that distinguishes the initial state from later ones. */
export function messagesReadFromStart(model: Model, looksAt: (property: string) => boolean): readonly Message[] {
  const { properties, behaviours } = model;
  const mappings = properties.filter(({ kind, name }) => kind === "refinement" && looksAt(name));
  const seesStart = behaviours.properties.some(({ formula, name }) => formula.kind !== "always" && looksAt(name));
  const code = allCodeIn([mappings.map(({ formula }) => formula), seesStart ? behaviours.atoms : []]);
  return [...code, ...codeTriedBy(model, code)].flatMap((part) => (part.kind === "sent" ? part.message : []));
}

/** The actions that some `enabled` asks about. */
export const testedActionsOf = (model: Model): ReadonlySet<Action> =>
  new Set(allCodeOf(model).flatMap((code) => (code.kind === "enabled" ? code.actions() : [])));

/** The uses of `enabled` that the mere possibility of a forged delivery can make true. */
export function testsOfForgedDelivery(model: Model, byzantine: Byzantine): readonly Code[] {
  const acceptsForgery = ({ receives, guard, rounds, unaided }: Action): boolean => {
    if (rounds) return unaided !== undefined;
    if (!receives || (guard && correctIf(guard, true).includes(receives.sender))) return false;
    return byzantine.forges.includes(receives.message) && suspectsOf(byzantine, receives.message.from).length > 0;
  };
  return allCodeOf(model).filter((code) => code.kind === "enabled" && code.actions().some(acceptsForgery));
}

/** The queries for which it matters that a Byzantine process has not sent a message. */
export function queriesOfSilence(
  model: Model,
  byzantine: Byzantine,
  isForProof: boolean,
): Record<"inSystem" | "inSafetyClaims" | "inLemmas", readonly Query[]> {
  const influences = influencesOfForging(byzantine, isForProof ? "all sizes" : "one size");
  const tested = testedActionsOf(model);
  const inAction = (action: Action): readonly Query[] => {
    const { preconditions, rest } = preconditionsOf(action);
    const affectsOthers = action.urgent || tested.has(action) || isHandshake(model, action.receives?.message);
    const found: Query[] = [];
    const add = (exprs: readonly Expr[], harmless?: Direction) =>
      found.push(...exprs.flatMap((expr) => queriesExcept(harmless, influences.onCode(expr))));
    add(preconditions, affectsOthers ? undefined : 1);
    for (const code of codeOf([action.bound, action.rounds, rest]))
      if (isExpr(code)) add([code]);
      else eachStatement([code], (one) => add(expressionsOf(one), one.kind === "assert" ? -1 : undefined));
    return found;
  };
  const inProperties = (isChosen: (property: Property) => boolean): readonly Query[] =>
    model.properties
      .filter(isChosen)
      .flatMap(({ kind, formula, isStepClaim }) =>
        queriesExcept(isStepClaim ? undefined : decisive[kind], influences.onFormula(formula)),
      );
  // A proof of other claims is valid if its lemmas read `sent` as the guards do.
  const hasClaims = model.properties.some(({ isLemma, kind }) => !isLemma && kind !== "reachable");
  const isAuxiliary = ({ isLemma }: Property): boolean => hasClaims && isLemma === true;
  return {
    inSystem: [
      ...model.actions.flatMap(inAction),
      ...conditionsOf(model).flatMap((formula) => queriesExcept(undefined, influences.onFormula(formula))),
    ],
    inSafetyClaims: inProperties((property) => !isAuxiliary(property)),
    inLemmas: inProperties(isAuxiliary),
  };
}
