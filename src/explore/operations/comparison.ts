/**
 * Compares two outcomes up to a renaming of their generated values. A value is named after the entries in which it
 * occurs, in several rounds, so that a reference is compared by the row that it refers to. That can take two highly
 * symmetric outcomes for equal, although no renaming maps one to the other.
 */
import { cached, groupBy, pairsOf, without } from "../../base/support/index.ts";
import { accessorOf } from "../outcome/value-changes.ts";
import { writeKeyOf } from "../scenario/staging.ts";
import { hasOwnToken } from "./cache-entries.ts";
import { excerptOfPair, excerptOfRow } from "./differing-parts.ts";
import { type GeneratedValues, type Label, type MaskedEntry, markers } from "./generated-values.ts";
import { serialGap } from "./nodes.ts";
import type { IgnoredData, OutcomeDifference } from "./outcome.ts";
import { type Entry, entryPathOf, type OutcomeReader, type RunOutcome, withoutTimerData } from "./run-outcome.ts";
import { isFields, keyOf, type Tree, textOf } from "./trees.ts";
import { similarityOf } from "./variations.ts";

export interface Comparison {
  /** Empty if the outcomes agree. `ignore` is a path that starts with the store or node. */
  readonly differences: readonly OutcomeDifference[];
  readonly ignored: readonly IgnoredData[];
  /** The cache entries that the outcome lacks. */
  readonly absent: readonly MaskedEntry[];
}

/** The name of each label of an outcome, by its index. */
type Names = readonly string[];

/** Stored times count as equal within this many milliseconds, plus the time until they were written. */
const timeTolerance = 100;
/** The same for rounded times. For random times, expiries and times outside the stores, the whole run is added. */
const roughTimeTolerance = 2000;

const entryKey = ({ key }: Entry): string => key;

const namedKey = (tree: Tree, names: Names): string =>
  keyOf(tree, (text) => text.replace(markers, (_, index) => `<${names[index]}>`));

const labelIndexesIn = (tree: Tree): number[] => Array.from(keyOf(tree).matchAll(markers), ([, at]) => Number(at));

/** A generated time, which is compared with the others of its `column`. */
interface ComparedTime {
  readonly time: number;
  readonly column: string;
  readonly tolerance: number;
}

/** One of the two outcomes, without the entries that neither has changed. */
class Side {
  readonly labels: Label[] = [];
  /** By the index of their label. */
  readonly times = new Map<number, ComparedTime>();
  entries: readonly MaskedEntry[];
  names: Names = [];

  constructor(outcome: RunOutcome, generated: GeneratedValues, ignored: IgnoredData[]) {
    const onIgnored = (one: IgnoredData) => ignored.push(one);
    this.entries = outcome.entries.map((entry) => generated.mask(entry, this.labels, { onIgnored }));
    for (const entry of this.entries) this.#addTimes(entry, outcome);
  }

  #addTimes({ entry, place, tree, value }: MaskedEntry, { results, writeTimes, time: end }: RunOutcome): void {
    const isStored = entry.kind !== "expiry" && !entry.effect && !results.has(entry.owner);
    const add = (field: string, text: string, masked: Tree) => {
      const written = Math.min(end, writeTimes.get(writeKeyOf(entryPathOf(entry), field, text)) ?? end);
      for (const at of labelIndexesIn(masked)) {
        const label = this.labels[at]!;
        if (!("time" in label)) continue;
        const rough = roughTimeTolerance + (isStored && label.time % 1000 === 0 ? written : end);
        const tolerance = label.isRough || !isStored ? rough : timeTolerance + written;
        this.times.set(at, { time: label.time, column: `${place}.${field}`, tolerance });
      }
    };
    add("", entry.key, tree);
    // A field may be older than its entry.
    if (isFields(entry.value) && isFields(value))
      for (const [field, part] of entry.value) add(field, keyOf(part), value.get(field) ?? null);
  }

  keyOf({ tree }: MaskedEntry): string {
    return namedKey(tree, this.names);
  }

  randomValuesOf({ tree }: MaskedEntry): readonly string[] {
    const labels = labelIndexesIn(tree).map((at) => this.labels[at]!);
    return labels.flatMap((label) => ("kind" in label && label.kind === "random" && label.identity) || []);
  }

  /** The entries that `other` lacks. */
  surplus(other: Side): readonly MaskedEntry[] {
    const counts = groupBy(other.entries, (entry) => other.keyOf(entry));
    return this.entries.filter((entry) => !counts.get(this.keyOf(entry))?.pop());
  }

  /** Renames each value after its occurrences. `numbers` gives the same names on both sides. */
  refine(numbers: Map<string, number>): void {
    const identities = this.labels.map((label) => ("identity" in label ? label.identity : undefined));
    const occurrences = new Map<string | undefined, string[]>();
    for (const { tree } of this.entries) {
      const own = new Set(labelIndexesIn(tree).map((at) => identities[at]));
      for (const identity of own) {
        const nameAt = (index: number) => `<${identities[index] === identity ? "self " : ""}${this.names[index]}>`;
        const text = keyOf(tree, (part) => part.replace(markers, (_, index) => nameAt(Number(index))));
        cached(occurrences, identity, () => []).push(text);
      }
    }
    this.names = identities.map((identity, index) => {
      const texts = identity === undefined ? undefined : occurrences.get(identity);
      return texts ? `#${cached(numbers, texts.sort().join("\n"), () => numbers.size)}` : this.names[index]!;
    });
  }
}

/** Gives labels their first names. The times of a column that are close to each other get the same one. */
function nameLabels(sides: readonly Side[]): void {
  const times = sides.flatMap((side) => [...side.times.values()]).sort((one, other) => one.time - other.time);
  const groups = new Map<ComparedTime | undefined, number>();
  for (const all of groupBy(times, ({ column }) => column).values()) {
    const tolerance = all.reduce((most, one) => Math.max(most, one.tolerance), 0);
    for (const [at, one] of all.entries())
      groups.set(one, at > 0 && one.time - all[at - 1]!.time <= tolerance ? groups.get(all[at - 1])! : one.time);
  }
  for (const side of sides)
    side.names = side.labels.map((one, at) => ("time" in one ? `time ${groups.get(side.times.get(at))}` : one.kind));
}

/** The entries of the serial side `other` that are copies in a cache, and that `own` merely lacks. */
function absentCacheEntries(own: Side, other: Side, actual: RunOutcome, serial: RunOutcome): readonly MaskedEntry[] {
  const extra = own.surplus(other);
  const originals = serial.entries
    .filter(
      ({ owner, kind, cacheHint, effect }) => !cacheHint && !effect && kind !== "expiry" && !serial.results.has(owner),
    )
    .map(entryKey);
  return other.surplus(own).filter((masked) => {
    const { owner, keys, kind, cacheHint } = masked.entry;
    if (!cacheHint || extra.some(({ place }) => place === masked.place)) return false;
    // A list may be absent only as a whole.
    const isRest = (one: Entry) => one.owner === owner && String(one.keys) === String(keys);
    if (kind !== "row" && actual.entries.some(isRest)) return false;
    return cacheHint !== "likely" || (kind === "value" && !hasOwnToken(other.randomValuesOf(masked), originals));
  });
}

/** `initial` is the data before the operations of both runs. `counters` are paths. */
export function compare(
  actual: RunOutcome,
  serial: RunOutcome,
  { initial, counters }: Pick<OutcomeReader, "initial" | "counters">,
  generated: GeneratedValues,
): Comparison {
  const ignored: IgnoredData[] = [];
  const keptBy = (entries: readonly Entry[], outcome: RunOutcome) =>
    without(entries, without(entries, outcome.entries, entryKey), entryKey);
  const unchanged = keptBy(keptBy(initial, actual), serial);
  // A heartbeat has had more rounds in the longer run.
  const areUneven = Math.abs(actual.time - serial.time) > serialGap || actual.skipsRounds || serial.skipsRounds;
  const end = Math.max(actual.time, serial.time);
  const uneven = areUneven ? [...actual.timerPaths, ...serial.timerPaths].filter(({ from }) => from <= end) : [];
  const skipped = new Set(uneven.map(({ path }) => path));
  for (const { path, isShared } of uneven) if (isShared) ignored.push({ path, reason: "timer" });
  const sideOf = (outcome: RunOutcome) => {
    const changed = withoutTimerData(without(outcome.entries, unchanged, entryKey), skipped);
    return new Side({ ...outcome, entries: changed }, generated, ignored);
  };
  const [own, other] = [sideOf(actual), sideOf(serial)];
  nameLabels([own, other]);
  const items = own.entries.filter(({ entry }) => entry.kind === "item");
  for (const [path, all] of groupBy(items, ({ place }) => place))
    if (all.some(({ entry }) => entry.key !== all[0]!.entry.key)) ignored.push({ path, reason: "order" });

  const absent = absentCacheEntries(own, other, actual, serial).filter(
    ({ entry }) => entry.cacheHint === "declared" || !counters.has(entryPathOf(entry)),
  );
  ignored.push(...absent.map(({ place }): IgnoredData => ({ path: place, reason: "absent" })));
  const rootOf = ({ owner, keys }: Entry) => `${owner}.${keys[0]}`;
  const absentKeys = new Set(absent.map(({ entry }) => rootOf(entry)));
  for (const entry of actual.entries) absentKeys.delete(rootOf(entry));
  const isAbsentExpiry = (entry: Entry) => entry.kind === "expiry" && absentKeys.has(rootOf(entry));
  other.entries = other.entries.filter((one) => !absent.includes(one) && !isAbsentExpiry(one.entry));

  for (let round = 0, nameCount = -1; ; round++) {
    const differences = differencesOf(own, other, round > 0);
    const count = new Set([...own.names, ...other.names]).size;
    if (differences.length > 0 || count === nameCount) return { differences, ignored, absent };
    nameCount = count;
    const numbers = new Map<string, number>();
    for (const side of [own, other]) side.refine(numbers);
  }
}

export function pathOf({ owner, keys, kind, value }: Entry, namesRow: boolean): string {
  const id = namesRow && kind === "row" && isFields(value) ? value.get("id") : undefined;
  return `${owner}${keys.map(accessorOf).join("")}${id === undefined ? "" : `[id ${textOf(id)}]`}`;
}

/** Whether two rows have the same id, which is not generated. */
function hasSameId(one: MaskedEntry, other: MaskedEntry): boolean {
  const [first, second] = [one, other].map(({ entry, value }) =>
    entry.kind === "row" && isFields(value) ? value.get("id") : undefined,
  );
  return first !== undefined && first === second && String(first).search(markers) < 0;
}

/** If `areReferences`, the entries agree except in what their generated values refer to, so they are shown whole. */
function differencesOf(own: Side, other: Side, areReferences: boolean): readonly OutcomeDifference[] {
  const [extra, missing] = [own.surplus(other), other.surplus(own)];
  const pairs = pairsOf(extra, missing, (one, two) =>
    one.place === two.place ? Number(hasSameId(one, two)) + similarityOf(own.keyOf(one), other.keyOf(two)) : -1,
  );
  const paired = new Set(pairs.flat());
  const compared = ({ names }: Side, value: Tree, masked: Tree) => ({
    value,
    masked,
    keyOf: (tree: Tree) => namedKey(tree, names),
  });

  /** Each side is a value and its masked form, whose fields are in the same order. */
  function between(path: string, ignore: string, one: readonly Tree[], two: readonly Tree[]): OutcomeDifference[] {
    const [actual, maskedActual, serial, maskedSerial] = [...one, ...two] as [Tree, Tree, Tree, Tree];
    if (namedKey(maskedActual, own.names) === namedKey(maskedSerial, other.names)) return [];
    const whole = () => {
      const excerpt = excerptOfPair(compared(own, actual, maskedActual), compared(other, serial, maskedSerial));
      return [{ path, actual: textOf(actual), serial: textOf(serial), ...excerpt, ignore }];
    };
    if (areReferences || !isFields(actual) || !isFields(serial) || !isFields(maskedActual) || !isFields(maskedSerial))
      return whole();
    if (actual.size !== serial.size || [...actual.keys()].some((key) => !serial.has(key))) return whole();
    const partsOf = (value: typeof actual, masked: typeof actual, key: string) =>
      [value.get(key), [...masked.values()][[...value.keys()].indexOf(key)]] as Tree[];
    const parts = [...actual.keys()].flatMap((key) =>
      between(
        path + accessorOf(key),
        `${ignore}.${key}`,
        partsOf(actual, maskedActual, key),
        partsOf(serial, maskedSerial, key),
      ),
    );
    return parts.length > 0 ? parts : whole();
  }

  const changed = pairs.flatMap(([one, two]): readonly OutcomeDifference[] => {
    const [path, actual, serial] = [pathOf(one.entry, true), textOf(one.entry.value), textOf(two.entry.value)];
    if (one.entry.kind === "status")
      return [{ path, actual: String(one.entry.value), serial: String(two.entry.value) }];
    const parts = between(path, one.place, [one.entry.value, one.value], [two.entry.value, two.value]);
    return parts.length > 0 ? parts : [{ path, actual, serial, ignore: one.place }];
  });
  const isTimeIn =
    ({ labels }: Side) =>
    (masked: Tree) =>
      typeof masked === "string" &&
      masked.replace(markers, (marker, index) => ("time" in labels[Number(index)]! ? "" : marker)) === "" &&
      masked !== "";
  const unpaired = (entries: readonly MaskedEntry[], side: "actual" | "serial", holder: Side) =>
    entries
      .filter((one) => !paired.has(one))
      .map(({ entry, place, value }) => ({
        path: pathOf(entry, false),
        [side]: textOf(entry.value),
        ...excerptOfRow(side, compared(holder, entry.value, value), isTimeIn(holder)),
        ...((entry.kind === "row" || entry.kind === "item") && { isItem: true as const }),
        ...(entry.effect && { effect: entry.effect.name }),
        ignore: place,
      }));
  return [...changed, ...unpaired(extra, "actual", own), ...unpaired(missing, "serial", other)];
}
