/** The calls of a system: listing them in a state, drawing one at random, and saving one as text. */
import { cached } from "../../base/support/index.ts";
import { valueFormatter } from "../../checker/counterexample/index.ts";
import { isEvaluatorLimit, type Machine, type State, type Value } from "../../checker/interpreter/index.ts";
import { type Binder, isFixed } from "../../language/ir/index.ts";
import { ConversionError } from "../../traces/logs/index.ts";
import { type DomainScope, excludedArguments, Values } from "../compare/index.ts";
import type { Random } from "../simulation/index.ts";
import { type HandledAction, SetupError } from "./binding.ts";

/** An action with its process and arguments. The model need not enable it. */
export interface Call {
  readonly handled: HandledAction;
  readonly self: string | undefined;
  readonly args: readonly Value[];
}

/** A tour makes every call at every position, so more would not finish. */
const maxCallsPerAction = 10_000;
/** A larger range is sampled without listing it. */
const maxListedRange = 256;

const fieldsOf = ({ action }: HandledAction) => action.parameters.map(({ local }) => local);
const actorsOf = ({ action }: HandledAction): readonly (string | undefined)[] => action.process?.members ?? [undefined];
const nameOf = ({ action }: HandledAction, self: string | undefined): string =>
  self === undefined ? action.name : `${self}.${action.name}`;

export const argumentsOf = ({ handled, self, args }: Call, values: Values): object => ({
  ...values.writeFields(fieldsOf(handled), args),
  ...(handled.passesSelf && { self }),
});

export function callText({ handled, args }: Call, machine: Machine): string {
  const texts = fieldsOf(handled).map(({ type }, at) => valueFormatter(machine)(args[at]!, type));
  return `${handled.action.name}${texts.length === 0 ? "" : `(${texts.join(", ")})`}`;
}

/** The form in a saved test: `broker.reserve {"w":1}`. */
export const savedCall = ({ handled, self, args }: Call): string =>
  `${nameOf(handled, self)} ${JSON.stringify(new Values().writeFields(fieldsOf(handled), args))}`;

export class Calls {
  readonly handled: readonly HandledAction[];
  readonly #machine: Machine;
  readonly #interned = new Map<string, Call>();

  constructor(machine: Machine, handled: readonly HandledAction[]) {
    this.#machine = machine;
    this.handled = handled.filter((one) => actorsOf(one).length > 0);
  }

  /** Lists the calls for any of these states. A domain such as `id in paid` is a guard, so other ids are included. */
  all(states: readonly State[]): readonly Call[] {
    const calls = this.handled.flatMap((handled) => {
      const isConstant = handled.action.parameters.every(({ domain }) => isFixed(domain));
      return actorsOf(handled).flatMap((self) =>
        (isConstant ? states.slice(0, 1) : states).flatMap((state) => this.#list({ handled, self, args: [] }, state)),
      );
    });
    const keyOf = ({ handled, self, args }: Call): string =>
      `${handled.action.id} ${self} ${args.map((value) => this.#machine.show(value)).join(" ")}`;
    return [...new Set(calls.map((call) => cached(this.#interned, keyOf(call), () => call)))];
  }

  /** Returns undefined if a parameter has no value. */
  draw(handled: HandledAction, state: State, random: Random): Call | undefined {
    const call = {
      handled,
      self: actorsOf(handled)[random.between(0, actorsOf(handled).length - 1)],
      args: [] as Value[],
    };
    for (const parameter of handled.action.parameters) {
      const scope = this.#scope(call, state);
      const included = this.#sampleOfRange(parameter, scope, random) ?? this.#domain(parameter, scope);
      const isValid = included.length > 0 && random.chance(0.5);
      const values = isValid ? included : this.#withExcluded(call, parameter, included, scope);
      if (values.length === 0) return undefined;
      call.args.push(random.pick(values));
    }
    return call;
  }

  /** Returns the calls that a saved text can mean. The faults `crash` and `restart` both have an action `restart`. */
  parse(text: string): readonly Call[] {
    const [, name, data] = /^(\S+) (.*)$/s.exec(text) ?? [];
    try {
      return this.handled.flatMap((handled) =>
        actorsOf(handled)
          .filter((self) => nameOf(handled, self) === name)
          .map((self) => ({ handled, self, args: [...new Values().readFields(fieldsOf(handled), JSON.parse(data!))] })),
      );
    } catch (error) {
      if (error instanceof ConversionError || error instanceof SyntaxError) return [];
      throw error;
    }
  }

  /** Lists the calls that begin with the arguments of `call`. */
  #list(call: Call, state: State): readonly Call[] {
    const { action } = call.handled;
    const parameter = action.parameters[call.args.length];
    if (!parameter) return [call];
    const scope = this.#scope(call, state);
    const calls: Call[] = [];
    for (const value of this.#withExcluded(call, parameter, this.#domain(parameter, scope), scope))
      if (calls.push(...this.#list({ ...call, args: [...call.args, value] }, state)) > maxCallsPerAction)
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

  /** A domain may fail where the guard is false, as `head(queue)` does. */
  #domain(parameter: Binder, { machine, state, locals, self }: DomainScope): readonly Value[] {
    const items = machine.items(parameter.domain, state, undefined, locals, self);
    if (!items && isEvaluatorLimit(machine.itemsFailure(parameter.domain, state, locals, self)!))
      throw tooManyArguments(parameter);
    return items ?? [];
  }

  /** The ends of a large range, a value near its start, and any other. */
  #sampleOfRange({ domain }: Binder, scope: DomainScope, random: Random): readonly Value[] | undefined {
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

const tooManyArguments = ({ local, domain }: Binder): SetupError =>
  new SetupError(
    `there are too many calls to try for the parameter \`${local.name}\``,
    "make its domain a small one for `compare`; `simulate` samples a large range of integers",
    domain.span,
  );
