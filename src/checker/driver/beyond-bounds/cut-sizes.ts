/** Chooses the sizes that take walks one step beyond the bounds of a pass. */
import { namesAt, spanText } from "../../../base/source/index.ts";
import { cached, distinct } from "../../../base/support/index.ts";
import {
  allCodeIn,
  type Bound,
  BoundNames,
  componentsOf,
  cuttingBoundsOf,
  type Expr,
  type Model,
  type Network,
  partsOf,
  polarityOf,
  type Resizing,
  type Type,
} from "../../../language/ir/index.ts";
import type { Statistics } from "../../counterexample/index.ts";
import { limitsOf } from "../../engine/index.ts";
import { createMachine } from "../../interpreter/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { neighboursOf, type Size, sizeSetting, sizesOf } from "../selection/neighbours.ts";
import { raisedJob } from "../selection/raised-job.ts";
import type { Job } from "../selection/selection.ts";
import { parseSettings } from "../selection/settings.ts";
import { countInitialBatches, maxInitialBatches } from "../selection/smaller-models.ts";

/** If the search could not tell which bounds cut steps, any of them may have. */
const boundsThatCut = (model: Model, { cut, cutBy }: Statistics): readonly Bound[] => {
  const { bounds } = cuttingBoundsOf(model);
  return cutBy ? cutBy.flatMap(({ bound }) => bounds.find(({ text }) => text === bound) ?? []) : cut > 0 ? bounds : [];
};

/** The names of the parameters whose bounds have cut the search. */
export const parametersThatCut = (model: Model, statistics: Statistics): readonly string[] => [
  ...new Set([
    ...boundsThatCut(model, statistics).flatMap(({ settings }) => settings.map(({ name }) => name)),
    ...(statistics.fullNetworks ?? []).flatMap(({ parameters }) => parameters),
  ]),
];

/** The setting that gives a network its own capacity, whatever its parameters are. */
export const capacityOf = ({ capacitySetting, capacity }: Network): Size => ({
  name: capacitySetting,
  value: capacity!,
});

/** Adds the setting that keeps a network at its own capacity. */
export const withOwnCapacity = (sizes: readonly Size[], network: Network): readonly Size[] => [
  ...sizes.filter(({ name }) => name !== capacityOf(network).name),
  capacityOf(network),
];

/** Whether its capacity changes what the system does, and so may be part of the design. */
const dropsOrBlocks = ({ overflow }: Network): boolean => overflow === "drop" || overflow === "block";

/** The networks with `overflow drop` or `block` that have another capacity in `raised`. */
export const enlargedNetworks = (own: Model, raised: Model): readonly Network[] =>
  own.networks.filter((one) => dropsOrBlocks(one) && raised.networks[one.id]!.capacity !== one.capacity);

/** The jobs of one configuration at larger sizes. */
export class RaisedJobs {
  readonly #job: Job;
  readonly #watch: CheckerSupervisor;
  readonly #jobs = new Map<string, Job | null>();

  constructor(job: Job, watch: CheckerSupervisor) {
    this.#job = job;
    this.#watch = watch;
  }

  /**
   * Undefined if the sizes break an `assume`, give another error, or change the processes or faults, as through a
   * parameter that is computed from one of them. It is also undefined if there are too many initial states to list.
   */
  at(sizes: readonly Size[]): Job | undefined {
    const lower = (): Job | null => {
      const { value: job } = raisedJob(this.#job, { sizes });
      return job && settingOf(job.model) === settingOf(this.#job.model) && canBeWalked(job.model) ? job : null;
    };
    return cached(this.#jobs, sizes.map(sizeSetting).join(), () => this.#watch.cancellable(lower)) ?? undefined;
  }

  /** The model at these sizes with further changes. Undefined if it has an error or cannot be walked. */
  changedAt(sizes: readonly Size[], changes: Resizing): Model | undefined {
    if (!this.at(sizes)) return undefined;
    const settings = parseSettings(sizes.map(sizeSetting), []).value!;
    const { value } = this.#watch.cancellable(() => this.#job.resized!(settings, changes));
    return value && canBeWalked(value) ? value : undefined;
  }

  /**
   * The sizes of each round of walks. A larger `drop` or `block` capacity removes losses and dilutes the walks, so the
   * first round raises only the other sizes, and the second those too.
   */
  roundsBeyond(statistics: Statistics, kept: readonly string[]): readonly (readonly Size[])[] {
    const { model } = this.#job;
    const fullNetworks = statistics.fullNetworks?.filter(({ network }) => !dropsOrBlocks(model.networks[network - 1]!));
    const bounds = this.#sizesBeyond({ ...statistics, fullNetworks }, kept);
    const enlarged = bounds.length > 0 ? enlargedNetworks(model, this.at(bounds)!.model) : [];
    const rounds = [this.acceptedOf(enlarged.reduce(withOwnCapacity, bounds)), this.#sizesBeyond(statistics, kept)];
    return distinct(rounds, (sizes) => sizes.map(sizeSetting).join()).filter((sizes) => sizes.length > 0);
  }

  /** Each size once, without the settings that keep a network at its own capacity. */
  raisedOf(sizes: readonly Size[]): readonly Size[] {
    const own = this.#job.model.networks.map((one) => sizeSetting(capacityOf(one)));
    return distinct(sizes, sizeSetting).filter((one) => !own.includes(sizeSetting(one)));
  }

  /**
   * Raises by one as many as possible of the sizes that cut the search, apart from those in `kept`. A capacity whose
   * parameter cannot be raised, or that is written as a number, is raised by its own setting.
   */
  #sizesBeyond(statistics: Statistics, kept: readonly string[]): readonly Size[] {
    const { model } = this.#job;
    const { bounds, indices } = cuttingBoundsOf(model);
    const cutting = boundsThatCut(model, statistics);
    const names = parametersThatCut(model, statistics).filter(
      (one) => !kept.includes(one) && !isLowerLimit(one, model),
    );
    const parameters = neighboursOf(sizesOf(model).filter(({ name }) => names.includes(name)));
    const networks = model.networks.filter(
      (one) =>
        !one.handshake &&
        (cutting.includes(bounds[indices.get(one)!]!) ||
          statistics.fullNetworks?.some(({ network }) => network === one.id + 1)),
    );
    const capacitiesBeside = (raised: readonly Size[]): readonly Size[] => {
      const covered = [...kept, ...raised.map(({ name }) => name)];
      const isCovered = (one: Network): boolean =>
        new BoundNames(model).ofNetwork(one).settings.some(({ name }) => covered.includes(name));
      return neighboursOf(networks.filter((one) => !isCovered(one)).map(capacityOf));
    };
    const all = [...parameters, ...capacitiesBeside(parameters)];
    if (all.length === 0 || this.at(all)) return all;
    const accepted = this.acceptedOf(parameters);
    return this.acceptedOf([...accepted, ...capacitiesBeside(accepted)]);
  }

  /** As many of the sizes as the model accepts together. */
  acceptedOf(sizes: readonly Size[]): readonly Size[] {
    if (sizes.length === 0 || this.at(sizes)) return sizes;
    // With `assume Low <= High`, a size may fit only after a later one.
    return [...sizes, ...sizes].reduce<readonly Size[]>((accepted, size) => {
      const more = sizes.filter((one) => one === size || accepted.includes(one));
      return this.at(more) ? more : accepted;
    }, []);
  }
}

/** What no bound decides: the processes and other ids, the faults, and the rounds of a synchronous network. */
export const settingOf = (model: Model): string =>
  JSON.stringify([
    model.processes.map(({ members }) => members),
    idsOf(model),
    model.faults.map(({ kind, of, total, atOnce, members }) => [kind, of, total, atOnce, members]),
    model.networks.map(({ rounds, handshake }) => [rounds, handshake]),
  ]);

/**
 * The members of the interchangeable types, such as `symmetric n[1..N]`, which exist from the start as processes do. A
 * type that `fresh` draws from is left out, because its size is a bound.
 */
function idsOf({ variables, messages, actions }: Model): readonly (readonly string[])[] {
  const holders = [
    ...variables,
    ...messages.flatMap(({ fields }) => fields),
    ...actions.flatMap(({ parameters }) => parameters.map(({ local }) => local)),
  ];
  const types = new Set<Type>(holders.map(({ type }) => type));
  for (const type of types) for (const inner of componentsOf(type)) types.add(inner);
  for (const code of allCodeIn(actions))
    if (code.kind === "require" && code.cuts && code.condition.kind === "quantifier")
      types.delete(code.condition.binders[0]!.local.type);
  return [...types].flatMap((type) => (type.kind === "symmetric" && !type.ordered ? [type.members] : []));
}

const canBeWalked = (model: Model): boolean =>
  limitsOf(model).length === 0 &&
  (model.variables.every(({ initial }) => initial.mode === "value") ||
    countInitialBatches(createMachine(model)) <= maxInitialBatches);

/** Whether a bound has the parameter as in `x >= Min`, so that raising it would cut more steps instead of fewer. */
function isLowerLimit(name: string, { actions, constraints }: Model): boolean {
  const isIn = (condition: Expr, isPositive: boolean): boolean => {
    if (condition.kind === "compare") {
      const { operator, left, right } = condition;
      if (operator === "=" || operator === "!=") return false;
      const lower = operator.startsWith("<") === isPositive ? left : right;
      return lower.kind === "literal" && !spanText(lower.span).includes("-") && namesAt(lower.span).includes(name);
    }
    if (condition.kind === "apply") return isIn(condition.define.body, isPositive);
    if (condition.kind === "quantifier") return isIn(condition.body, isPositive);
    if (condition.kind !== "not" && condition.kind !== "logic") return false;
    return partsOf(condition).some((part, at) => isIn(part, isPositive !== (polarityOf(condition, at) === "negative")));
  };
  return [...actions.flatMap(({ bound }) => bound ?? []), ...constraints].some((one) => isIn(one, true));
}
