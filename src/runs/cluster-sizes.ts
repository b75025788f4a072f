/**
 * Selects the cluster sizes that a simulation tries besides the definition's own: those that the definition lists in
 * `sizes`, or else larger ones derived from the model.
 */
import type { Diagnostic } from "../base/source/index.ts";
import type { Protocol } from "../conformance/protocol/definition/index.ts";
import type { ClusterSize } from "../conformance/simulation/index.ts";
import type { Model } from "../language/ir/index.ts";
import { isAboutSize, type Sizes } from "./node-count.ts";

type Overrides = ClusterSize["set"];

interface Failure {
  readonly diagnostics: readonly Diagnostic[];
}

export interface SizedSystem {
  readonly protocol: Pick<Protocol, "processes" | "sizes">;
  /** The model at the definition's own size. */
  readonly model: Model;
  readonly sizes: Sizes;
  /** The names of the settings that the user gave, which no size may change. */
  readonly pinned: readonly string[];
  lowered(set: Overrides): Model | Failure;
}

export interface OtherSize extends ClusterSize {
  /** Why the campaign must report this size as skipped, instead of running it. */
  readonly unsuited?: string;
}

/** Quorum bugs can hide at three nodes, so the derived sizes include an even count and a count of at least this. */
const largeCount = 5;
/** The number of larger values of a parameter to try for one size. Each attempt lowers the model. */
const maxAttempts = 4;

/** Returns the other sizes, or diagnostics if the definition lists a size that is invalid for its model. */
export const otherSizesOf = (system: SizedSystem): readonly OtherSize[] | Failure =>
  system.protocol.sizes ? listedSizes(system, system.protocol.sizes) : derivedSizes(system);

function listedSizes(system: SizedSystem, listed: readonly Overrides[]): readonly OtherSize[] | Failure {
  const { sizes, pinned, lowered } = system;
  const pinnedSizes = [...sizes.values()].flat().filter((name) => pinned.includes(name));
  const seen = new Set([settingsOf(system.model)]);
  const found: OtherSize[] = [];
  for (const [at, entry] of listed.entries()) {
    if (pinnedSizes.some((name) => name in entry)) continue;
    const set = Object.fromEntries(Object.entries(entry).filter(([name]) => !pinned.includes(name)));
    const model = lowered(set);
    // The model's assumptions may exclude a size only because of other settings. The campaign then reports it as skipped.
    if ("diagnostics" in model && !model.diagnostics.some(isAboutSize))
      return { diagnostics: model.diagnostics.map((diagnostic) => inEntry(diagnostic, at)) };
    const settings = "diagnostics" in model ? JSON.stringify(set) : settingsOf(model);
    if (!seen.has(settings))
      found.push({ set, isDerived: false, ...("diagnostics" in model && { unsuited: model.diagnostics[0]!.message }) });
    seen.add(settings);
  }
  return found;
}

const settingsOf = ({ parameters, faults, actions, byzantine }: Model): string =>
  JSON.stringify([
    parameters.map(({ shown }) => shown),
    faults.map(({ span: _span, ...settings }) => settings),
    byzantine?.forges.map(({ name }) => name),
    byzantine?.remarks,
    actions.map(({ name }) => name),
  ]);

const inEntry = ({ rule, message, expected, hint }: Diagnostic, at: number): Diagnostic => ({
  rule,
  message: `in \`sizes[${at}]\` of the definition: ${message}`,
  expected,
  hint,
});

/**
 * Derives only larger sizes: a smaller cluster may not tolerate the model's faults. A process type with a single
 * instance is left alone, since it is probably meant to be unique.
 */
function derivedSizes({ protocol, model, sizes, pinned, lowered }: SizedSystem): readonly ClusterSize[] {
  const implemented = Object.entries(protocol.processes).flatMap(([kind, { also = [] }]) => [kind, ...also]);
  const countIn = ({ processes }: Model, parameter: string): number =>
    Math.max(
      ...processes.map(({ name, members }) =>
        implemented.includes(name) && sizes.get(name)?.includes(parameter) ? members.length : 0,
      ),
    );
  const valueIn = ({ parameters }: Model, parameter: string) =>
    Number(parameters.find(({ name }) => name === parameter)?.shown);
  const free = model.parameters
    .map(({ name }) => name)
    .filter((name) => !pinned.includes(name) && Number.isSafeInteger(valueIn(model, name)) && countIn(model, name) > 1);
  if (free.length === 0) return [];

  const ownCount = Math.max(...free.map((name) => countIn(model, name)));
  const found: ClusterSize[] = [];
  let reached = ownCount;
  let latest = { set: {} as Overrides, model };
  for (const target of [ownCount + 1, ownCount + 2, largeCount]) {
    // The count may grow in larger steps than the parameter, as in `r[0..3*F]`.
    if (target <= reached) continue;
    const before = latest;
    for (const name of free) {
      const value = valueIn(latest.model, name);
      const missing = target - countIn(latest.model, name);
      for (let more = 1; missing > 0 && more < missing + maxAttempts; more++) {
        const set = { ...latest.set, [name]: value + more };
        const larger = lowered(set);
        if ("diagnostics" in larger || countIn(larger, name) < target) continue;
        latest = { set, model: larger };
        break;
      }
    }
    if (latest === before) continue;
    found.push({ set: latest.set, isDerived: true });
    reached = Math.max(...free.map((name) => countIn(latest.model, name)));
  }
  return found;
}
