/** The calls of a system: listing them in a state, and drawing one at random. */
import { cached } from "../../base/support/index.ts";
import { valueFormatter } from "../../checker/counterexample/index.ts";
import { equal, isEvaluatorLimit, type Machine, type State, type Value } from "../../checker/interpreter/index.ts";
import { type Binder, isFixed } from "../../language/ir/index.ts";
import { type DomainScope, excludedArguments, type Values } from "../compare/index.ts";
import type { Random } from "../simulation/index.ts";
import { type HandledAction, SetupError } from "./binding.ts";
import type { FilePoint } from "./owned-server.ts";

/** An action with its process and arguments. The model need not enable it. */
export interface Call {
  readonly handled: HandledAction;
  readonly self: string | undefined;
  readonly args: readonly Value[];
  /** The one or two calls that overlap this one, or directly follow it. */
  readonly partners?: readonly Partner[];
  /** Whether to leave out `shows` afterwards, unless only that can tell which outcome the system has chosen. */
  readonly skipsShows?: boolean;
  /** For a restart: each start that is killed before the one that may finish, at a write or after a time in milliseconds. */
  readonly killedAt?: readonly (FilePoint | number)[] | undefined;
}

export interface Partner {
  readonly call: Call;
  /**
   * In milliseconds from the start of the previous call, but at most until its end. `after` waits for that end. The first
   * partner may instead start at a file operation of the call, which waits for it.
   */
  readonly delay: number | "after" | FilePoint;
}

/** Whether a call has partners, each of which starts only when the previous call has returned. */
export const isSuccession = ({ partners }: Call): boolean => partners?.every(({ delay }) => delay === "after") ?? false;
export const isOverlap = (call: Call): boolean => call.partners !== undefined && !isSuccession(call);

/** The calls of an overlap, in the order of their starts. Each is a new object, so equal calls differ by identity. */
export const membersOf = ({ partners = [], skipsShows: _, ...first }: Call): readonly Call[] => [
  first,
  ...partners.map(({ call }) => ({ ...call })),
];

/** A tour makes every call at every position, so more would not finish. */
const maxCallsPerAction = 10_000;
/** A larger range is sampled without listing it. */
const maxListedRange = 256;

export const fieldsOf = ({ action }: HandledAction) => action.parameters.map(({ local }) => local);
export const actorsOf = ({ action }: HandledAction): readonly (string | undefined)[] =>
  action.process?.members ?? [undefined];

export const callKey = ({ handled, self, args }: Call, machine: Machine): string =>
  `${handled.action.id} ${self} ${args.map((value) => machine.show(value)).join(" ")}`;

export const argumentsOf = ({ handled, self, args }: Call, values: Values): object =>
  Object.assign(values.writeFields(fieldsOf(handled), args), handled.passesSelf ? { self } : undefined);

export function callText({ handled, args }: Call, machine: Machine): string {
  const texts = fieldsOf(handled).map(({ type }, at) => valueFormatter(machine)(args[at]!, type));
  return `${handled.action.name}${texts.length === 0 ? "" : `(${texts.join(", ")})`}`;
}

export class Calls {
  readonly handled: readonly HandledAction[];
  /** Those that are not faults. */
  readonly actions: readonly HandledAction[];
  readonly #machine: Machine;
  /** The values of the domains that are the same in every state. The others have `false`. */
  readonly #fixedDomains = new Map<Binder, readonly Value[] | false>();
  readonly #interned = new Map<string, Call>();

  constructor(machine: Machine, handled: readonly HandledAction[]) {
    this.#machine = machine;
    this.handled = handled.filter((one) => actorsOf(one).length > 0);
    this.actions = this.handled.filter(({ action }) => action.kind === "action" || action.kind === "tick");
  }

  /** Lists the calls for any of these states. A domain such as `id in paid` is a guard, so other ids are included. */
  all(states: readonly State[]): readonly Call[] {
    const calls = this.handled.flatMap((handled) => {
      const isConstant = handled.action.parameters.every(({ domain }) => isFixed(domain));
      return actorsOf(handled).flatMap((self) =>
        (isConstant ? states.slice(0, 1) : states).flatMap((state) => this.#list({ handled, self, args: [] }, state)),
      );
    });
    return [...new Set(calls.map((call) => cached(this.#interned, callKey(call, this.#machine), () => call)))];
  }

  /** Lists the calls that have the given arguments, and any value of its domain for each that is undefined. */
  completions(call: Call, given: readonly (Value | undefined)[], state: State): readonly Call[] {
    return this.#list({ ...call, args: [] }, state, (at, included) =>
      given[at] === undefined ? included() : [given[at]],
    );
  }

  /** Returns undefined if a parameter has no value. With `like`, it favours the arguments of that call, such as its key. */
  draw(handled: HandledAction, state: State, random: Random, like?: Call): Call | undefined {
    const call = {
      handled,
      self: actorsOf(handled)[random.between(0, actorsOf(handled).length - 1)],
      args: [] as Value[],
    };
    for (const parameter of handled.action.parameters) {
      const scope = this.#scope(call, state);
      const sample = this.#sampleOfRange(parameter, scope, random);
      const included = sample ?? this.#domain(parameter, scope);
      const isValid = included.length > 0 && random.chance(0.5);
      const values = isValid ? included : this.#withExcluded(call, parameter, included, scope);
      if (values.length === 0) return undefined;
      const shared = like && sharedArgument(parameter, like, random);
      const isInRange = sample && typeof shared === "number" && sample[0]! <= shared && shared <= sample[1]!;
      const isShared = shared !== undefined && (isInRange || values.some((value) => equal(value, shared)));
      call.args.push(isShared ? shared : random.pick(values));
    }
    return call;
  }

  /** Lists the calls that begin with the arguments of `call`. `choose` replaces the values of each further parameter. */
  #list(
    call: Call,
    state: State,
    choose?: (at: number, included: () => readonly Value[]) => readonly Value[],
  ): readonly Call[] {
    const { action } = call.handled;
    const parameter = action.parameters[call.args.length];
    if (!parameter) return [call];
    const scope = this.#scope(call, state);
    const calls: Call[] = [];
    const included = (): readonly Value[] => this.#domain(parameter, scope);
    for (const value of choose?.(call.args.length, included) ?? this.#withExcluded(call, parameter, included(), scope))
      if (calls.push(...this.#list({ ...call, args: [...call.args, value] }, state, choose)) > maxCallsPerAction)
        throw tooManyArguments(parameter);
    return calls;
  }

  #withExcluded(
    { handled }: Call,
    parameter: Binder,
    included: readonly Value[],
    scope: DomainScope,
  ): readonly Value[] {
    if (handled.isAssumedValid || handled.action.kind !== "action") return included;
    return [...included, ...excludedArguments(handled.action, parameter, included, scope)];
  }

  #domain(parameter: Binder, scope: DomainScope): readonly Value[] {
    const list = (): readonly Value[] => this.#itemsOf(parameter, scope);
    return cached(this.#fixedDomains, parameter, () => isFixed(parameter.domain) && list()) || list();
  }

  /** A domain may fail where the guard is false, as `head(queue)` does. */
  #itemsOf(parameter: Binder, { machine, state, locals, self }: DomainScope): readonly Value[] {
    const items = machine.items(parameter.domain, state, undefined, locals, self);
    if (!items && isEvaluatorLimit(machine.itemsFailure(parameter.domain, state, locals, self)!))
      throw tooManyArguments(parameter);
    return items ?? [];
  }

  /** The ends of a large range, a value near its start, and any other. */
  #sampleOfRange({ domain }: Binder, scope: DomainScope, random: Random): readonly number[] | undefined {
    const { machine, state, locals, self } = scope;
    const [low, high] =
      domain.kind === "range"
        ? [domain.low, domain.high].map((end) => machine.value(end, state, undefined, locals, self))
        : domain.kind === "domain" && domain.of.kind === "int"
          ? [domain.of.low, domain.of.high]
          : [];
    if (typeof low !== "number" || typeof high !== "number" || high - low < maxListedRange) return undefined;
    return [low, high, low + random.between(1, 16), random.between(low, high)];
  }

  #scope({ handled, self, args }: Call, state: State): DomainScope {
    const locals = new Map(args.map((value, at) => [handled.action.parameters[at]!.local.id, value]));
    return { machine: this.#machine, state, self, locals };
  }
}

/** Half of the time the argument with the same name, and a quarter of the time any, as for a transfer back. */
function sharedArgument({ local }: Binder, { handled, args }: Call, random: Random): Value | undefined {
  const roll = random.fraction();
  const named = args[fieldsOf(handled).findIndex(({ name }) => name === local.name)];
  if (roll < 0.5 && named !== undefined) return named;
  return roll < 0.75 && args.length > 0 ? random.pick(args) : undefined;
}

const tooManyArguments = ({ local, domain }: Binder): SetupError =>
  new SetupError(
    `there are too many calls to try for the parameter \`${local.name}\``,
    "make its domain a small one for `compare`; `simulate` samples a large range of integers",
    domain.span,
  );
