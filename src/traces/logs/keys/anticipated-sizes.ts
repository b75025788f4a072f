/**
 * Chooses the sizes with which the search of a key starts, from all its logged values at once. That saves a search for
 * each value that would overflow. The sizes depend on that key alone.
 */
import { cached } from "../../../base/support/index.ts";
import { type Action, allCodeIn, type Code, type Expr, recordSize, type Type } from "../../../language/ir/index.ts";
import { rolesOf } from "../model/larger-sizes.ts";
import { actionNamesOf } from "../model/mapping.ts";
import type { Excess, RaisedBounds } from "../model/raised-bounds.ts";
import { isConstrained } from "../sizes/assumptions.ts";
import { codeOfRuns, variesWith } from "../sizes/dimensions.ts";
import { constantOf, limitOf } from "../sizes/sized-types.ts";
import type { ModelSource } from "../witness/instance.ts";
import type { EventContent } from "./event-reader.ts";
import type { KeyEvent } from "./key-event.ts";
import type { KeyModel } from "./key-model.ts";

const coarseFactor = 16;
const maxCoarseValue = 2 ** 32;
const unread = new WeakMap<ModelSource, readonly string[]>();

/** The parameters that only size variables and arguments. */
const unreadParameters = ({ source, all }: RaisedBounds): readonly string[] =>
  cached(unread, source, () => {
    const { written } = source;
    const domains = written.actions.flatMap(({ parameters }) => parameters.map(({ domain }) => domain));
    const sizes = new Set<Code>(domains.map((one) => (one.kind === "range" ? one.high : one)));
    const code = codeOfRuns(written).filter((one) => !sizes.has(one));
    return all.filter((bound) => !code.some((one) => variesWith(source, one, bound))).map(({ name }) => name);
  });

/** A type that must hold the values of a logged field: the largest, their sum, or as many ids. */
interface Demand {
  readonly field: string;
  readonly type: Type;
  readonly measure: "largest" | "sum" | "distinct";
}

/** The type of a range such as `1..MaxCents`, with that text as its declaration. */
function typeOfRange(domain: Expr): Type | undefined {
  if (domain.kind !== "range" || domain.type.kind !== "set" || constantOf(domain.high) === undefined) return undefined;
  const type = { ...domain.type.item };
  recordSize(type, { declaration: domain.span, size: domain.span });
  return type;
}

/** Knows, for the model with which every key starts, which types the logged values have to fit. */
export class SizeAnticipator {
  readonly #model: KeyModel;
  readonly #ofVariables: readonly Demand[];
  /** By the logged name of an action. */
  readonly #ofArguments = new Map<string, readonly Demand[]>();

  constructor(model: KeyModel) {
    this.#model = model;
    this.#ofVariables = model.machine.model.variables.flatMap(({ name: field, type }) =>
      this.#isHarmless(type) ? { field, type, measure: "largest" as const } : [],
    );
  }

  /** Makes room for the values of some events, and returns whether a parameter has grown. */
  grow(bounds: RaisedBounds, events: readonly KeyEvent[]): boolean {
    if (bounds.all.length === 0) return false;
    const { sizes } = bounds;
    const values = new Map<string, number>();
    for (const excess of this.#excessesOf(events)) {
      bounds.grow(excess);
      for (const [at, { name, to }] of bounds.all.entries())
        if (to > (values.get(name) ?? sizes.raised[at]!.to)) values.set(name, to);
      bounds.sizes = sizes;
    }
    if (values.size === 0) return false;
    const coarse = (name: string): number => {
      const to = values.get(name)!;
      // Each combination of sizes costs a model, so several parameters take fewer, larger steps.
      const isCoarse = values.size > 1 && to <= maxCoarseValue && unreadParameters(bounds).includes(name);
      let value = isCoarse && !isConstrained(bounds.source, name) ? coarseFactor : to;
      while (value < to) value *= coarseFactor;
      return value;
    };
    bounds.sizes = bounds.withValues(new Set(values.keys()), (_, name) => coarse(name)).sizes;
    return true;
  }

  #excessesOf(events: readonly KeyEvent[]): readonly Excess[] {
    const needs = new Map<Type, number>();
    const sums = new Map<Type, number>();
    const ids = new Map<Type, Set<unknown>>();
    const add = ({ type, measure }: Demand, value: unknown): void => {
      let needed = value as number;
      if (measure === "distinct" && value !== undefined) needed = cached(ids, type, () => new Set()).add(value).size;
      if (!Number.isSafeInteger(needed) || needed <= 0) return;
      if (measure === "sum") {
        needed += sums.get(type) ?? 0;
        sums.set(type, needed);
      }
      if (needed > (needs.get(type) ?? limitOf(type)!)) needs.set(type, needed);
    };
    for (const { content } of events) {
      const { action, args = {}, set } = JSON.parse(content) as EventContent;
      for (const demand of this.#demandsOf(action)) add(demand, args[demand.field]);
      for (const demand of set ? this.#ofVariables : []) add(demand, set![demand.field]);
    }
    return Array.from(needs, ([type, needed]) => ({ type, limit: limitOf(type), needed }));
  }

  #demandsOf(logged: string): readonly Demand[] {
    return cached(this.#ofArguments, logged, () => {
      const { settings, machine } = this.#model;
      const [name] = actionNamesOf(settings.mapping, logged);
      const [action, other] = machine.model.actions.filter((one) => one.name === name);
      return action && !other ? [...this.#domainsOf(action), ...this.#sumsOf(action)] : [];
    });
  }

  #domainsOf({ parameters }: Action): readonly Demand[] {
    return parameters.flatMap(({ local: { name: field }, domain }): Demand | [] => {
      const type = domain.kind === "domain" ? domain.of : typeOfRange(domain);
      if (type?.kind === "symmetric") return { field, type, measure: "distinct" };
      const isWanted = type?.kind === "int" && (domain.kind === "domain" || this.#isHarmless(type));
      return isWanted ? { field, type, measure: "largest" } : [];
    });
  }

  /**
   * After `total += cents`, the total may be the sum of all such arguments. It may be less, so no formula may see the size.
   * A total that is also lowered or reset may stay far below the sum.
   */
  #sumsOf({ parameters, body }: Action): readonly Demand[] {
    const { bounds } = this.#model.fitted;
    return allCodeIn(body).flatMap((code): Demand | [] => {
      if (code.kind !== "arithmetic" || code.operator !== "+") return [];
      const { left, right } = code;
      const isArgument = right.kind === "local" && parameters.some(({ local }) => local === right.local);
      const names = left.type.kind === "int" ? bounds.sizing(left.type).map(({ name }) => name) : [];
      return isArgument &&
        this.#onlyRises(left) &&
        names.length > 0 &&
        names.every((name) => unreadParameters(bounds).includes(name))
        ? { field: right.local.name, type: left.type, measure: "sum" }
        : [];
    });
  }

  /** Whether every assignment to the variables in `total` is an addition. */
  #onlyRises(total: Expr): boolean {
    const variables = allCodeIn(total).flatMap((code) => (code.kind === "read" ? code.variable : []));
    return codeOfRuns(this.#model.machine.model).every(
      (code) =>
        code.kind !== "assign" ||
        !variables.includes(code.place.root.variable) ||
        (code.value.kind === "arithmetic" && code.value.operator === "+"),
    );
  }

  /** Whether a logged integer, which may be wrong, can size this type without slowing the search. */
  #isHarmless(type: Type): boolean {
    const { bounds } = this.#model.fitted;
    const sizing = type.kind === "int" ? bounds.sizing(type) : [];
    const mayGrow = ({ name }: { name: string }): boolean => !rolesOf(bounds).costly.includes(name);
    return sizing.length > 0 && sizing.every(mayGrow);
  }
}
