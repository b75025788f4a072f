/**
 * Chooses the sizes to try before a run is reported as a failure. A parameter in `grow` may be too small although no
 * value overflows, as in `when balance + cents <= MaxCents`. Logs, `explore` and `simulate` all take their sizes from here.
 *
 * The user lists those parameters, because a model's text does not say which numbers are sizes: `sell(s in 1..Seats)`
 * and `pay(c in 0..MaxCents)` look alike. Nothing could test a guess, since a wrong run may be a behaviour of the wrong
 * instance.
 */
import { cached } from "../../../base/support/index.ts";
import type { State } from "../../../checker/interpreter/index.ts";
import { type Action, allCodeIn, type Code, type Expr, type Model, type Property } from "../../../language/ir/index.ts";
import { influenceOf, namesReadIn } from "../sizes/affected-variables.ts";
import { choiceDomainsOf, codeOfRuns, countedNames, iteratedDomainsOf, variesWith } from "../sizes/dimensions.ts";
import type { FalseFormula } from "../sizes/exact-sizes.ts";
import { sizedTypesIn, storedTypesOf } from "../sizes/sized-types.ts";
import type { ModelSource, RaisedBound } from "../witness/instance.ts";
import { doubled, largestBound, type RaisedBounds } from "./raised-bounds.ts";

/** The point at which a run fails. */
export interface Blockage {
  /** What refuses the event, or may do so. These may belong to any instance of the model. */
  readonly actions: readonly Action[];
  readonly properties: readonly Property[];
  /** The values of the event and of the states around it, as JSON or as values of the model. */
  readonly values: unknown;
  readonly formulas?: readonly FalseFormula[];
  /** The states in which the run fails, and their model. */
  readonly at?: { readonly model: Model; readonly states: readonly State[] };
  /** The variables whose logged values the model does not compute. */
  readonly differences?: readonly { readonly name: string; readonly logged: string }[];
  /** The logged arguments of the refused events, by name. */
  readonly args?: readonly (readonly [string, unknown])[];
}

/** A parameter gets room for a sum of this many numbers. */
const maxTerms = 4;
/** Larger numbers are left out at first. A time beside an id would make `Id minus used` too large to evaluate. */
const maxModestNumber = 2 ** 16;
/** A costly parameter gets room for no more than this, unless it sizes the domain of a larger argument. */
const maxUnrelatedNumber = 8;
/** With room for this, a parameter is still a safe integer. */
const maxValue = 2 ** 51;

/** Names the larger values with which a run failed as well. */
export const triedInVainText = (tried: ReadonlyMap<string, number>): string =>
  `also tried ${Array.from(tried, ([name, to]) => `${name} = ${to}`).join(", ")}; if the exact value matters, set it`;

export const valuesIn = ({ variables }: Pick<Model, "variables">, state: State): readonly unknown[] =>
  variables.flatMap((one) => (one.process?.members ?? [undefined]).map((owner) => state.get(one, owner)));

/** The largest magnitude, up to `limit`, among the numbers in some data and the lengths of its collections. */
function largestIn(data: unknown, limit: number): number {
  if (typeof data !== "object" || data === null) {
    const magnitude = typeof data === "number" || typeof data === "string" ? Math.abs(Number(data)) : 0;
    return magnitude <= limit ? magnitude : 0;
  }
  const parts = Symbol.iterator in data ? [...(data as Iterable<unknown>)] : Object.entries(data);
  return parts.reduce<number>((most, part) => Math.max(most, largestIn(part, limit)), parts.length);
}

const namedIn = ({ source, all }: RaisedBounds, code: readonly Code[]): readonly string[] =>
  all.flatMap((bound) => (code.some((one) => variesWith(source, one, bound)) ? bound.name : []));

interface Roles {
  /** The parameters that may decide the values of earlier steps, as in `level := min(level + amount, Max)`. */
  readonly exact: readonly string[];
  /** The parameters whose size costs time, because a quantifier or a map visits each value. */
  readonly costly: readonly string[];
  /** The parameters that are numbers of ids, and so have nothing to do with the numbers of an event. */
  readonly ofIds: readonly string[];
  /** The code that needs no room: a domain that is visited, and a choice that overflows if its type is too small. */
  readonly ignored: ReadonlySet<Code>;
}

const knownRoles = new WeakMap<ModelSource, Roles>();

export const rolesOf = (bounds: RaisedBounds): Roles =>
  cached(knownRoles, bounds.source, () => {
    const { written } = bounds.source;
    const initial = written.variables.map(({ initial: { value } }) => (value.kind === "mapOf" ? value.value : value));
    const visited = allCodeIn(codeOfRuns(written).flatMap(iteratedDomainsOf));
    const isRange = (one: Expr): boolean => one.kind === "domain" && one.of.kind === "int";
    const ids = storedTypesOf(written)
      .flatMap(sizedTypesIn)
      .filter(({ kind }) => kind === "symmetric");
    return {
      exact: [...countedNames(bounds), ...namedIn(bounds, allCodeIn([initial, written.initially]))],
      costly: namedIn(bounds, visited),
      ofIds: ids.flatMap((type) => bounds.sizing(type).map(({ name }) => name)),
      ignored: new Set([...visited, ...choiceDomainsOf(written.actions).filter(isRange)]),
    };
  });

const isIn = (some: readonly { name: string }[], { name }: { name: string }) => some.some((one) => one.name === name);

/** The written formulas of the violated properties. If nothing is violated or refused, the run has failed to finish. */
export const formulasOf = ({ properties, terminal }: Model, blockage: Blockage): readonly Expr[] =>
  blockage.actions.length + blockage.properties.length === 0
    ? terminal
    : properties.filter((one) => isIn(blockage.properties, one)).map(({ formula }) => formula);

/** The parts of the written model that a blockage names. `bound` clauses are off. */
function codeOf(model: Model, blockage: Blockage): readonly Code[] {
  return allCodeIn([
    model.actions
      .filter((one) => isIn(blockage.actions, one))
      .map((one) => [one.parameters, one.guard, one.body, one.rounds]),
    formulasOf(model, blockage),
  ]);
}

/** The parameters that reach a blockage through variables, as `Max` does through `done := n >= Max`. */
export function indirectParameters({ source, all }: RaisedBounds, blockage: Blockage): readonly RaisedBound[] {
  const { formulas = [], differences = [], actions } = blockage;
  if (all.length === 0) return [];
  const failed = formulas.length + differences.length > 0 ? formulas.map(({ formula }) => formula) : actions;
  const names = [...namesReadIn(failed), ...differences.map(({ name }) => name)];
  return all.filter(({ name }) => names.some((one) => influenceOf(source, name).affected.has(one)));
}

/** The largest value that such a parameter may need. An amount is no reason for a limit on retries to be as large. */
export function largestPlausible(source: ModelSource, { name, to }: RaisedBound, blockage: Blockage): number {
  const { at, differences = [] } = blockage;
  const isOperand = (one: { name: string }): boolean => influenceOf(source, name).operands.has(one.name);
  const values = at?.states.map((state) => valuesIn({ variables: at.model.variables.filter(isOperand) }, state));
  const logged = differences.filter(isOperand).map((one) => one.logged);
  return Math.max(doubled(to), maxTerms * largestIn([values, logged], maxValue));
}

/** The arguments whose domain a parameter sizes: for `Seats`, the seat of a booking, but not its price. */
function argumentsSizedBy(bounds: RaisedBounds, name: string, { actions, args = [] }: Blockage): readonly unknown[] {
  const sized = bounds.source.written.actions
    .filter((action) => actions.some((one) => one.name === action.name))
    .flatMap(({ parameters }) => parameters)
    .filter(({ domain }) => namedIn(bounds, allCodeIn([domain])).includes(name));
  return args.filter(([key]) => sized.some(({ local }) => local.name === key)).map(([, value]) => value);
}

/**
 * Yields larger sizes in the order in which to try them: first doubled values, which may be the exact ones, and then
 * values with room for the numbers of the blockage. In each round the parameters grow one at a time, because another may
 * be a quorum, and then together, as `n < A and n < B` needs.
 */
export function* largerSizes(bounds: RaisedBounds, blockage: Blockage): Generator<RaisedBounds> {
  if (bounds.sizes.frozen || bounds.all.length === 0) return;
  const { exact, costly, ofIds, ignored } = rolesOf(bounds);
  const code = codeOf(bounds.source.written, blockage).filter((one) => !ignored.has(one));
  // An amount of 4999 is no reason for as many users, unless the refusing code compares something with their number.
  const roomy = [...namedIn(bounds, code), ...exact.filter((name) => !costly.includes(name))].filter(
    (name) => !ofIds.includes(name),
  );
  const numbers = [blockage.values, code.flatMap((one) => (one.kind === "literal" ? one.value : []))];
  const factors = 1 + code.filter((one) => one.kind === "arithmetic" && one.operator === "*").length;
  const withRoomUpTo =
    (limit: number, power = 1) =>
    (value: number, name: string) => {
      const needed = costly.includes(name)
        ? Math.max(
            Math.min(largestIn(numbers, limit), maxUnrelatedNumber),
            largestIn(argumentsSizedBy(bounds, name, blockage), Math.min(limit, largestBound)),
          )
        : maxTerms * largestIn(numbers, limit) ** power;
      let larger = doubled(value);
      while (larger < Math.min(needed, maxValue)) larger *= 2;
      return larger;
    };
  const tried = new Set([bounds.key]);
  for (const [listed, change] of [
    [exact, doubled],
    [roomy, withRoomUpTo(maxModestNumber)],
    [roomy, withRoomUpTo(maxValue)],
    // For `quantity * price <= MaxCents`.
    [roomy, withRoomUpTo(maxValue, factors)],
  ] as const)
    for (const names of [...listed.map((name) => [name]), listed])
      for (const sparesOthers of [true, false]) {
        const larger = bounds.withValues(new Set(names), change, sparesOthers);
        if (!tried.has(larger.key)) yield larger;
        tried.add(larger.key);
      }
}
