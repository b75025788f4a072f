/** Repeats a rejected search with other sizes, because the rejection may be due to those that the fitter chose. */
import { type Action, allCodeIn, type CodeHolder } from "../../language/ir/index.ts";
import { shortenedIn, shortenedText } from "./legacy/huge-types.ts";
import { wideReading } from "./legacy/readings.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { NoInitialState, OutOfBounds } from "./model/out-of-bounds.ts";
import { doubled, type RaisedBounds } from "./model/raised-bounds.ts";
import { BetterSizes, Refitter } from "./refitter.ts";
import type { BlockedEvent } from "./rejection.ts";
import type { SearchResult } from "./search.ts";
import { countedDimensions, dimensionKey, dimensionText, leastValue, variesWith } from "./sizes/dimensions.ts";
import { fixedLimitText, quoted } from "./sizes/sized-types.ts";
import { TooFewMembers } from "./values.ts";

/** A rejected search, and the means to repeat it with another model. */
export interface RejectedSearch {
  readonly fitted: FittedModel;
  readonly result: SearchResult;
  searchWith(fitted: FittedModel, genuineErrors: ReadonlySet<string>): SearchResult;
}

const maxRefits = 64;

/** The number of events that a search has explained. It is infinite for an accepted one. */
export const progressOf = (result: SearchResult | undefined): number =>
  result?.verdict === "accepted" ? Infinity : (result?.furthest?.explained ?? -1);

/** Repeats a search, and lets `bounds` grow as it needs. Undefined if the model cannot be fitted. */
export function repeatWith({ fitted, searchWith }: RejectedSearch, bounds: RaisedBounds): SearchResult | undefined {
  const refitter = new Refitter({ bounds });
  for (let round = 0; round < maxRefits; round++) {
    const other = fitted.withBounds(bounds);
    try {
      return other && searchWith(other, refitter.genuineErrors);
    } catch (problem) {
      if (problem instanceof NoInitialState || (problem instanceof TooFewMembers && refitter.isFixed(problem))) break;
      if (!(problem instanceof OutOfBounds || problem instanceof TooFewMembers)) throw problem;
      refitter.refit(problem);
    }
  }
  return undefined;
}

/** Throws `BetterSizes` if allowed sizes avoid the rejection. Returns a reason if only another guess would. */
export function doubtAboutSizes(search: RejectedSearch, blocked: readonly BlockedEvent[]): string | undefined {
  const { bounds } = search.fitted;
  const shortened = bounds.sizes.resized.length > 0 && shortenedIn(search.fitted.whole.actions);
  if (shortened) return shortenedText(shortened);
  if (bounds.source.grow) tryLargerValues(search, blocked);
  const steps = blocked.flatMap(({ refusals, mismatches }) => [...refusals, ...mismatches.flatMap((one) => one.steps)]);
  const least = tryLeastSizes(
    search,
    steps.map(({ label }) => label.action),
  );
  const wide = least === undefined && wideReading(bounds.source, bounds.sizes.resized);
  if (!wide || repeatWith(search, bounds.fork({ isWide: true }))?.verdict !== "accepted") return least;
  return fixedLimitText(quoted(wide.cause.declaration));
}

/** A listed parameter that an action or an initial value reads may be too small, although no value overflows. */
function tryLargerValues(search: RejectedSearch, blocked: readonly BlockedEvent[]): void {
  const { bounds } = search.fitted;
  const { source } = bounds;
  const { actions, variables } = source.written;
  const refusals = blocked.flatMap((one) => one.refusals);
  const initial = variables.flatMap(({ initial: { value } }) => (value.kind === "mapOf" ? value.value : value));
  const together = bounds.fork();
  let triedCount = 0;
  for (const bound of bounds.sizes.frozen || blocked.length === 0 ? [] : bounds.all) {
    const varies = (holder: CodeHolder): boolean => allCodeIn(holder).some((code) => variesWith(source, code, bound));
    const guards = refusals.filter(({ formula }) => varies(formula));
    const raised = [{ ...bound, to: doubled(bound.to) }];
    const isRead = varies(initial) || countedDimensions(source, { raised, resized: [] }, actions).length > 0;
    const candidates = guards.map(({ values }) => {
      let to = doubled(bound.to);
      for (const { value } of values) while (typeof value === "number" && to <= value) to *= 2;
      return to;
    });
    for (const to of new Set(isRead ? [...candidates, doubled(bound.to)] : candidates)) {
      const larger = bounds.fork();
      larger.change(bound, to);
      if (progressOf(repeatWith(search, larger)) > progressOf(search.result))
        throw new BetterSizes(larger.sizes, actions[0]!.span);
      bounds.triedInVain.set(bound.name, Math.max(to, bounds.triedInVain.get(bound.name) ?? to));
    }
    if (!isRead && candidates.length === 0) continue;
    together.change(bound, Math.max(doubled(bound.to), ...candidates));
    triedCount++;
  }
  // For a guard such as `n < A and n < B`.
  if (triedCount > 1 && progressOf(repeatWith(search, together)) > progressOf(search.result))
    throw new BetterSizes(together.sizes, actions[0]!.span);
}

/** Doubling invents values, which a loop or a quantifier in one of the actions sees. */
function tryLeastSizes(search: RejectedSearch, actions: readonly Action[]): string | undefined {
  let { bounds } = search.fitted;
  const { source, sizes } = bounds;
  if (sizes.frozen) return undefined;
  const guessed: string[] = [];
  for (const dimension of countedDimensions(source, sizes, actions)) {
    const before = bounds;
    let isAccepted = false;
    const least = leastValue(dimension.from, dimension.to, (value) => {
      const smaller = before.fork({ frozen: [...(before.sizes.frozen ?? []), dimensionKey(dimension)] });
      smaller.change(dimension, value);
      const progress = progressOf(repeatWith(search, smaller));
      // A search that ends elsewhere than the first has probably run out of room.
      if (progress !== Infinity && (isAccepted || progress !== progressOf(search.result))) return false;
      [bounds, isAccepted] = [smaller, progress === Infinity];
      return true;
    });
    if ("name" in dimension && !source.grow && least < dimension.to) guessed.push(dimensionText(dimension, least));
    if (!isAccepted) continue;
    if (guessed.length === 0) throw new BetterSizes(bounds.sizes, actions[0]!.span);
    return `the log conforms with ${guessed.join(" and ")}, but not with the size that was guessed; set the real value, or list the parameter in \`grow\``;
  }
  return undefined;
}
