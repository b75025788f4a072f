/** Lowers the model of a job with smaller values of its integer parameters and fault budgets. */
import { namesAt, type Span } from "../../../base/source/index.ts";
import { canEnumerate, defaultSampleAbove, type Model, settingName, withSampling } from "../../../language/ir/index.ts";
import { limitsOf } from "../../engine/index.ts";
import type { Machine } from "../../interpreter/index.ts";
import { settingsOfMember } from "../families/members.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { Job } from "./selection.ts";
import { isLarger, type StaticSizes, staticSizesOf } from "./static-sizes.ts";

/** The values that are below the job's, by the name of the parameter or fault setting. */
export type LoweredValues = Readonly<Record<string, number>>;

/** A parameter or a fault's total. Its levels are `least`, `raise(least)` and so on, up to `own`. */
export interface Dimension {
  readonly name: string;
  readonly least: number;
  readonly own: number;
  readonly raise: (value: number) => number;
}

/** The interpreter reports progress after each batch of 1024 candidates for an initial state. */
export const maxInitialBatches = 16;

interface SmallerModel {
  readonly set: LoweredValues;
  /** The dimensions in `set`. */
  readonly lowered: readonly Dimension[];
  /** Absent if the values are invalid, or if the model cannot be searched. */
  readonly model?: Model;
  /** The lowered dimensions that an error names. After `assume Servers > 1` fails, only a raise of `Servers` can help. */
  readonly blamed: readonly Dimension[];
}

export class SmallerModels {
  /** The dimensions that the probes so far have found safe to lower. */
  readonly dimensions: Dimension[] = [];
  readonly #job: Job;
  readonly #watch: CheckerSupervisor;
  readonly #unprobed: Dimension[];
  /** The lowest valid values that the probes have reached. */
  #probed: LoweredValues = {};
  #ownSizes: StaticSizes | undefined;

  /** The job must have `modelWith`. */
  constructor(job: Job, watch: CheckerSupervisor) {
    this.#job = job;
    this.#watch = watch;
    this.#unprobed = dimensionsOf(job);
  }

  get isProbed(): boolean {
    return this.#unprobed.length === 0;
  }

  /**
   * Keeps the next dimension at the job's value if a lower one enlarges the model, as in `p[1..2000 div Shard]`. It
   * descends in steps (500, 499, 62, 7, 1), because a model that has grown by much can take long even to lower. Returns
   * the number of steps.
   */
  probeNext(): number {
    const dimension = this.#unprobed.shift()!;
    const { name, least, own } = dimension;
    let set = this.#probed;
    let steps = 0;
    let grows = false;
    for (let value = own; value > least && !grows; steps++) {
      value = value === own ? own - 1 : Math.max(least, Math.floor(value / 8));
      const model = this.#lower({ ...set, [name]: value }).value;
      if (!model) continue;
      set = { ...set, [name]: value };
      grows = this.#isLarger(model);
    }
    if (!grows) {
      this.#probed = set;
      this.dimensions.push(dimension);
    }
    return steps;
  }

  /** `values` has one for each dimension. */
  modelWith(values: readonly number[]): SmallerModel {
    const lowered = this.dimensions.filter(({ own }, at) => values[at]! < own);
    const set = Object.fromEntries(lowered.map((one) => [one.name, values[this.dimensions.indexOf(one)]!]));
    const { value: model, diagnostics } = this.#lower(set);
    const blamed = lowered.filter(({ name }) => mentions(diagnostics[0]?.span, name));
    return { set, lowered, blamed, ...(model && !this.#isLarger(model) && isSearchable(model) && { model }) };
  }

  #lower(set: LoweredValues) {
    const settings = settingsOfMember(Object.entries(set).map(([name, value]) => `${name}=${value}`));
    return this.#watch.cancellable(() => this.#job.modelWith!(settings));
  }

  #isLarger(model: Model): boolean {
    this.#ownSizes ??= staticSizesOf(this.#job.model);
    return isLarger(staticSizesOf(model), this.#ownSizes);
  }
}

const mentions = (span: Span | undefined, name: string): boolean => span !== undefined && namesAt(span).includes(name);

/** Whether the engine supports the model, and a search would not have to enumerate a range that walks sample. */
const isSearchable = (model: Model): boolean =>
  limitsOf(model).length === 0 && canEnumerate(model) && !withSampling(model, defaultSampleAbove).sampling;

/** Enumerates the initial states, which the machine keeps. Gives up as soon as the count exceeds the maximum. */
export function countInitialBatches(machine: Machine): number {
  let batches = 0;
  try {
    machine.initialStates(() => {
      if (++batches > maxInitialBatches) throw new RangeError("too many candidates for an initial state");
    });
  } catch (error) {
    if (batches <= maxInitialBatches) throw error;
  }
  return batches;
}

/** A parameter such as `Quorum = N div 2 + 1` is left out, so that it follows the others. */
function dimensionsOf({ model, settings }: Job): Dimension[] {
  const { parameters, networks, faults } = model;
  const namesInValueOf = (name: string) => {
    const setting = settings.find((one) => settingName(one) === name);
    return setting ? namesAt(setting.value.span) : (model.namesUsedBy?.(name) ?? []);
  };
  const count = { least: 1, raise: (value: number) => value + 1 };
  const capacity = { least: 3, raise: (value: number) => 3 * value };
  const isCapacity = (name: string) => networks.some((one) => one.capacity && mentions(one.span, name));
  return [
    ...parameters
      .filter(({ name, shown }) => /^\d+$/.test(shown) && namesInValueOf(name).length === 0)
      .map(({ name, shown }) => ({ ...(isCapacity(name) ? capacity : count), name, own: Number(shown) })),
    ...faults.map(({ kind, total = 0 }) => ({ ...count, least: 0, name: `${kind}.total`, own: total })),
  ].filter(({ least, own }) => least < own);
}
