/** Reads the outcome of a run from its last state: the data in all stores, the effects, and each operation's result. */
import { cached, distinct, isNativeMap } from "../../base/support/index.ts";
import { type ServerKind, serverOf } from "../databases/index.ts";
import type { DataItem, Effect, RunEnd } from "../scenario/staging.ts";
import { type CacheHint, cacheHintOf } from "./cache-entries.ts";
import { finalReadNode, type GivenOperations } from "./options.ts";
import type { OperationResult } from "./outcome.ts";
import { isFields, keyOf, List, type Tree, treeOfJson, treeOfValue } from "./trees.ts";

/** A row, a key, an item of a list, a field of a store, an effect, or a part of an operation's result. */
export interface Entry {
  /** The store or the node. */
  readonly owner: string;
  /** The table, or the keys that lead to the value. */
  readonly keys: readonly string[];
  readonly value: Tree;
  /** `row` and `item` are one of several under the same keys. */
  readonly kind: "row" | "item" | "expiry" | "value" | "status";
  /** Set if the entry may be a copy in a cache. It may then be absent, and its `expiry` with it. */
  readonly cacheHint?: CacheHint;
  /** Set for an `item` that is the content of this request or message. */
  readonly effect?: Effect;
  /** Equal for entries with the same data. */
  readonly key: string;
}

export interface RunOutcome extends Pick<RunEnd, "time" | "writeTimes" | "hasFaults" | "timerPaths" | "skipsRounds"> {
  /** The nodes of the operations, in the order of a serial run. */
  readonly order: readonly string[];
  readonly entries: readonly Entry[];
  /** By node. Undefined for one that has not ended by `until`. */
  readonly results: ReadonlyMap<string, OperationResult | undefined>;
  /** Set for a serial run in which each operation had the whole budget of faults. */
  readonly hasRenewedFaults?: true;
}

/** The table, key or field of an entry. Keys that differ only in their numbers or random parts have the same one. */
const dataPathOf = ({ owner, keys }: Entry): string =>
  [owner, ...keys.map((key) => key.replace(/[\da-f-]*\d[\da-f-]*/gi, "*"))].join(".");

export const entryPathOf = ({ owner, keys }: Entry): string => [owner, ...keys].join(".");

/** Leaves out the entries and the fields that `timerPaths` names. */
export const withoutTimerData = (entries: readonly Entry[], paths: ReadonlySet<string>): readonly Entry[] =>
  entries.flatMap((entry) => {
    const [place, { owner, keys, value, kind }] = [entryPathOf(entry), entry];
    if (paths.has(place) || paths.has(dataPathOf(entry))) return [];
    if (!isFields(value)) return entry;
    const kept = new Map([...value].filter(([field]) => !paths.has(`${place}.${field}`)));
    return kept.size === value.size ? entry : { ...entry, ...entryOf(owner, keys, kept, kind) };
  });

/** The entry as a part of its owner. */
export const treeOfEntry = ({ keys, value }: Pick<Entry, "keys" | "value">): Tree =>
  keys.reduceRight((inner: Tree, key) => new Map([[key, inner]]), value);

const entryOf = (owner: string, keys: readonly string[], value: Tree, kind: Entry["kind"]): Entry => ({
  owner,
  keys,
  value,
  kind,
  key: keyOf(treeOfEntry({ keys: [owner, ...keys], value })),
});

const expiryField = "(expiry)";

const patternOf = (glob: string): RegExp =>
  new RegExp(`^${glob.replace(/[^\w*]/g, "\\$&").replaceAll("*", ".*")}$`, "s");

/** The id of a stream's entry is a time and a position. */
function treeOfRedis(value: unknown): Tree {
  if (Array.isArray(value))
    return new List(
      Array.from(value, (item) => treeOfRedis(item.fields ?? item)),
      false,
    );
  if (typeof value === "object") return new Map(Object.entries(value!).map(([key, part]) => [key, treeOfRedis(part)]));
  return treeOfJson(value);
}

function statusOf(result: OperationResult | undefined): Tree {
  if (!result) return "unfinished";
  const { status, error, bodyError } = result;
  return bodyError === undefined ? (status ?? (error === undefined ? "returns" : "throws")) : `a ${bodyError}`;
}

/** HTTP defines PUT and DELETE as idempotent, so a retry may repeat them. */
function withoutRepeats(effects: readonly Entry[]): readonly Entry[] {
  const firsts = distinct(effects, ({ key }) => key);
  return effects.filter((entry) => firsts.includes(entry) || !/^(?:PUT|DELETE) /.test(entry.effect!.name));
}

/** Leaves out the effects of these kinds, to which a later run may add. */
function withoutRecorded(outcome: RunOutcome, kinds: ReadonlySet<string>): RunOutcome {
  if (!outcome.entries.some(({ effect }) => effect)) return outcome;
  return {
    ...outcome,
    get entries() {
      return outcome.entries.filter(({ effect }) => !effect || !kinds.has(effect.kind));
    },
  };
}

export class OutcomeReader {
  /** The entries of `ignore` that have matched, and the parts of stores that could not be read. */
  readonly usedIgnores = new Set<string>();
  readonly unreadable = new Set<string>();
  /** The paths of the entries that are known to be counters. */
  readonly counters = new Set<string>();
  /** The latest time of an outcome. */
  longestRun = 0;
  readonly #stores: ReadonlyMap<string, object>;
  readonly #kinds: ReadonlyMap<string, ServerKind | undefined>;
  readonly #given: GivenOperations;
  readonly #twins: ReadonlyMap<string, string>;
  readonly #ignores: readonly (readonly [string, RegExp])[];
  /** The entries of `caches`, and the paths that lead to them. */
  readonly #caches: readonly RegExp[] | undefined;
  readonly #cacheParents: readonly RegExp[];
  readonly #isIgnored = new Map<string, boolean>();
  readonly #recordedKinds = new Set<string>();
  #initial: readonly Entry[] | undefined;

  constructor(stores: ReadonlyMap<string, object>, given: GivenOperations, twins: ReadonlyMap<string, string>) {
    this.#kinds = new Map(Array.from(stores, ([name, store]) => [name, serverOf(store)?.kind]));
    this.#stores = stores;
    this.#given = given;
    this.#twins = twins;
    this.#ignores = (given.ignore ?? []).map((glob) => [glob, patternOf(glob)]);
    this.#caches = given.caches?.flatMap((glob) => [patternOf(glob), patternOf(`${glob}.*`)]);
    this.#cacheParents = (given.caches ?? []).flatMap((glob) =>
      Array.from(glob.matchAll(/\./g), ({ index }) => patternOf(glob.slice(0, index))),
    );
  }

  /** The data before the first operation. It is known once an outcome has been read. */
  get initial(): readonly Entry[] {
    return this.#initial!;
  }

  /** A reader that has read nothing yet. */
  emptyCopy(): OutcomeReader {
    return new OutcomeReader(this.#stores, this.#given, this.#twins);
  }

  /** Adds what another reader has found. */
  adopt(other: OutcomeReader): void {
    this.#initial ??= other.#initial;
    this.longestRun = Math.max(this.longestRun, other.longestRun);
    for (const glob of other.usedIgnores) this.usedIgnores.add(glob);
    for (const path of other.unreadable) this.unreadable.add(path);
    for (const path of other.counters) this.counters.add(path);
    for (const kind of other.#recordedKinds) this.#recordedKinds.add(kind);
  }

  /** An outcome of a reader that has been adopted, as this one would have read it. */
  adopted(outcome: RunOutcome): RunOutcome {
    return withoutRecorded(outcome, this.#recordedKinds);
  }

  /** The name of a store or a node in the option `ignore`. */
  nameOf(owner: string): string {
    return [...this.#twins].find(([, twin]) => twin === owner)?.[0] ?? owner;
  }

  /** `order` are the nodes of the operations. Unless `hasResults`, it is for a retry, which compares only data and effects. */
  read(end: RunEnd, order: readonly string[], hasResults: boolean): RunOutcome {
    const stores = [...this.#kinds.keys()];
    this.#initial ??= stores.flatMap((name) => this.#entriesOf(name, end.initialValueOf(name), end));
    for (const store of stores) for (const key of end.countersOf(store)) this.counters.add(`${store}.${key}`);
    const nodes = [...order, ...(hasResults && this.#given.finalRead ? [finalReadNode] : [])];
    const results = new Map(nodes.map((name) => [name, end.valueOf(name) as OperationResult | undefined]));
    const effects = end.effects.flatMap((effect) => this.#effectEntryOf(effect) ?? []);
    const entries = [
      ...stores.flatMap((name) => this.#entriesOf(name, end.valueOf(name), end)),
      ...stores.flatMap((name) => this.#expiriesOf(name, end)),
      ...(hasResults ? effects : withoutRepeats(effects)),
      ...(hasResults ? [...results].flatMap(([name, result]) => this.#resultEntriesOf(name, result, end)) : []),
    ];
    for (const kind of end.recordedKinds) this.#recordedKinds.add(kind);
    const { time, writeTimes, hasFaults, timerPaths, skipsRounds } = end;
    this.longestRun = Math.max(this.longestRun, time);
    return withoutRecorded(
      { order, entries, results, time, writeTimes, hasFaults, timerPaths, skipsRounds },
      this.#recordedKinds,
    );
  }

  /** The data and the effects of a state in which a run need not have ended. */
  dataIn(state: RunEnd): readonly DataItem[] {
    const itemOf = (entry: Entry, expires: boolean) => ({
      path: dataPathOf(entry),
      place: entryPathOf(entry),
      text: entry.key,
      expires,
      fields: () =>
        new Map(isFields(entry.value) ? Array.from(entry.value, ([name, part]) => [name, keyOf(part)]) : []),
    });
    const stored = [...this.#kinds.keys()].flatMap((name) => {
      const expiring = state.expiriesOf(name);
      const entries = this.#entriesOf(name, state.valueOf(name), state);
      return entries.map((entry) => itemOf(entry, expiring.has(entry.keys[0]!)));
    });
    const effects = state.effects.flatMap((effect) => this.#effectEntryOf(effect) ?? []);
    return [...stored, ...effects.map((entry) => itemOf(entry, false))];
  }

  #effectEntryOf(effect: Effect): Entry | undefined {
    const { owner, content } = effect;
    // A report may break a line at a space, and its `ignore` line must be fit to copy.
    const name = effect.name.replaceAll(" ", ":");
    const value = this.#ignoresPath(owner) ? undefined : this.#pruned(treeOfJson(content), `${owner}.${name}`);
    return value === undefined ? undefined : { ...entryOf(owner, [name], value, "item"), effect };
  }

  #expiriesOf(store: string, end: RunEnd): readonly Entry[] {
    return [...end.expiriesOf(store)]
      .filter(([key]) => !this.#ignoresPath(`${store}.${key}`) && !this.#ignoresPath(`${store}.${key}.${expiryField}`))
      .map(([key, time]) => entryOf(store, [key, expiryField], time, "expiry"));
  }

  #resultEntriesOf(node: string, result: OperationResult | undefined, end: RunEnd): readonly Entry[] {
    const hasBody = (node === finalReadNode || this.#given.bodies) && result?.body !== undefined;
    const parts = hasBody ? this.#pruned(this.#treeOf({ body: result.body }, node, end), this.nameOf(node)) : undefined;
    const body = isFields(parts) ? parts.get("body") : undefined;
    return [
      entryOf(node, [], statusOf(result), "status"),
      ...(body === undefined ? [] : [entryOf(node, ["body"], body, "value")]),
    ];
  }

  #treeOf(value: unknown, name: string, { runtime }: RunEnd): Tree {
    return treeOfValue(value, name, runtime, (path) => this.#ignoresPath(path) || this.unreadable.add(path));
  }

  #entriesOf(store: string, value: unknown, end: RunEnd): readonly Entry[] {
    const kind = this.#kinds.get(store);
    const convert = kind === "redis" ? treeOfRedis : treeOfJson;
    const tree = this.#pruned(kind ? convert(value) : this.#treeOf(value, store, end), store);
    // The fields of an object store are often maps.
    const depth = kind || isNativeMap(value) ? 1 : 2;
    const expiring = end.expiriesOf(store);
    const hasOriginals = this.#kinds.size > 1 || (isFields(tree) && [...tree.keys()].some((key) => !expiring.has(key)));
    const split = (part: Tree, keys: readonly string[]): readonly Entry[] => {
      const path = [store, ...keys].join(".");
      const declared = this.#caches?.some((pattern) => pattern.test(path)) ? "declared" : undefined;
      if (part instanceof List && kind === "postgres")
        return part.items.map((item) => ({ ...entryOf(store, keys, item, "row"), cacheHint: declared }));
      if (isFields(part) && (keys.length < depth || this.#cacheParents.some((pattern) => pattern.test(path))))
        return [...part].flatMap(([key, one]) => split(one, [...keys, key]));
      const hasExpiry = expiring.has(keys[0]!);
      const cacheHint = this.#caches ? declared : cacheHintOf({ store, keys, hasExpiry, hasOriginals });
      if (part instanceof List && !part.isOrdered)
        return part.items.map((item) => ({ ...entryOf(store, keys, item, "item"), cacheHint }));
      return [{ ...entryOf(store, keys, part, "value"), cacheHint }];
    };
    return tree === undefined ? [] : split(tree, []);
  }

  #ignoresPath(path: string): boolean {
    return cached(this.#isIgnored, path, () => {
      const matching = this.#ignores.filter(([, pattern]) => pattern.test(path));
      for (const [glob] of matching) this.usedIgnores.add(glob);
      return matching.length > 0;
    });
  }

  /** Leaves out what the option `ignore` names. The items of a list have the path of the list. */
  #pruned(tree: Tree, path: string): Tree | undefined {
    if (this.#ignores.length === 0) return tree;
    if (this.#ignoresPath(path)) return undefined;
    if (tree instanceof List)
      return new List(
        tree.items.map((item) => this.#pruned(item, path) as Tree),
        tree.isOrdered,
      );
    if (!isFields(tree)) return tree;
    const parts = Array.from(tree, ([key, part]) => [key, this.#pruned(part, `${path}.${key}`)] as const);
    return new Map(parts.filter((pair): pair is [string, Tree] => pair[1] !== undefined));
  }
}
