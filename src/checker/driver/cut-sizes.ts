/** Chooses the sizes that take walks one step beyond the bounds of a pass. */
import { spanText, wordsOfText } from "../../base/source/index.ts";
import { cached } from "../../base/support/index.ts";
import {
  type Bound,
  BoundNames,
  capacitySetting,
  cuttingBoundsOf,
  type Expr,
  type Model,
  type Network,
  partsOf,
  polarityOf,
} from "../../language/ir/index.ts";
import type { Statistics } from "../counterexample/index.ts";
import { limitsOf } from "../engine/index.ts";
import { createMachine } from "../interpreter/index.ts";
import type { CheckerSupervisor } from "./environment.ts";
import { neighboursOf, type Size, sizeSetting, sizesOf } from "./neighbours.ts";
import { raisedJob } from "./raised-job.ts";
import type { Job } from "./selection.ts";
import { countInitialBatches, maxInitialBatches } from "./smaller-models.ts";

/** If the search could not tell which bounds cut steps, any of them may have. */
const boundsThatCut = (model: Model, { cut, cutBy }: Statistics): readonly Bound[] => {
  const { bounds } = cuttingBoundsOf(model);
  return cutBy ? cutBy.flatMap(({ bound }) => bounds.find(({ text }) => text === bound) ?? []) : cut > 0 ? bounds : [];
};

/** The names of the parameters under `cut by`. */
export const parametersThatCut = (model: Model, statistics: Statistics): readonly string[] => [
  ...new Set([
    ...boundsThatCut(model, statistics).flatMap(({ settings }) => settings.map(({ name }) => name)),
    ...(statistics.fullNetworks ?? []).flatMap(({ parameters }) => parameters),
  ]),
];

/** The setting that gives a network its own capacity, whatever its parameters are. */
export const capacityOf = ({ id, capacity }: Network): Size => ({ name: capacitySetting(id), value: capacity! });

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

  /**
   * Raises by one as many as possible of the sizes that cut the search, apart from those in `kept`. A capacity whose
   * parameter cannot be raised, or that is written as a number, is raised by its own setting.
   */
  sizesBeyond(statistics: Statistics, kept: readonly string[]): readonly Size[] {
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

/** What no bound decides: the processes, the faults, and the rounds of a synchronous network. */
const settingOf = ({ processes, faults, networks }: Model): string =>
  JSON.stringify([
    processes.map(({ members }) => members),
    faults.map(({ kind, total, atOnce, members }) => [kind, total, atOnce, members]),
    networks.map(({ rounds, handshake }) => [rounds, handshake]),
  ]);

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
      const text = spanText(lower.span);
      return lower.kind === "literal" && !text.includes("-") && wordsOfText(text).includes(name);
    }
    if (condition.kind === "apply") return isIn(condition.define.body, isPositive);
    if (condition.kind === "quantifier") return isIn(condition.body, isPositive);
    if (condition.kind !== "not" && condition.kind !== "logic") return false;
    return partsOf(condition).some((part, at) => isIn(part, isPositive !== (polarityOf(condition, at) === "negative")));
  };
  return [...actions.flatMap(({ bound }) => bound ?? []), ...constraints].some((one) => isIn(one, true));
}
