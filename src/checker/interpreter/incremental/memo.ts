/**
 * Caches the results of a piece of compiled code, keyed by the values of its free locals. An entry stays valid as long
 * as everything that it read is unchanged.
 */
import { fieldOf } from "../expressions/paths.ts";
import type { Scope } from "../expressions/scope.ts";
import { equal, type Value } from "../values/values.ts";
import { type Context, itemCount, type LocalFlag } from "./context.ts";
import { Computation } from "./graph.ts";
import type { Inputs } from "./inputs.ts";

/** A value, or the values that a loop has produced. */
type Result = Value | readonly Value[];

/** `first` and `last` delimit the block of a loop. Other code ignores them. */
type Run<T> = (scope: Scope, first: number, last: number) => T;

/** Larger collections are keyed by identity, which is cheaper than their text and can only cause a cache miss. */
const maxItemsInKey = 16;
/** Locals beyond the width of the bit mask always count as read. */
const maskWidth = 30;
const blockKeyBase = 2 ** 26;

type Table = Map<unknown, unknown>;

class Entry<T extends Result> extends Computation {
  result: T;
  /** Bit mask of the free locals that the last run has read. */
  readLocals: number;
  readonly scope: Scope;
  readonly values: readonly Value[];
  readonly first: number;
  readonly last: number;
  readonly #memo: Memo<T>;

  constructor(memo: Memo<T>, scope: Scope, first: number, last: number, result: T, readLocals: number) {
    super();
    this.#memo = memo;
    this.scope = scope;
    this.values = memo.ids.map((id) => scope.locals.get(id)!);
    this.first = first;
    this.last = last;
    this.result = result;
    this.readLocals = readLocals;
  }

  rerun(): boolean {
    return this.#memo.rerun(this);
  }
}

export class Memo<T extends Result> {
  readonly ids: readonly number[];
  readonly #context: Context;
  readonly #inputs: Inputs;
  readonly #flags: readonly LocalFlag[];
  readonly #run: Run<T>;
  readonly #minWork: number;
  /** Memo tables, nested by the state that is read, then `self`, each local, and the block. */
  readonly #tables: readonly Table[] = [new Map(), new Map(), new Map()];

  constructor(context: Context, inputs: Inputs, run: Run<T>, minWork = context.graph.settings.minWork) {
    this.#context = context;
    this.#inputs = inputs;
    this.ids = [...new Set(inputs.locals.map(({ id }) => id))];
    this.#flags = this.ids.map((id) => context.flag(id));
    this.#run = run;
    this.#minWork = minWork;
  }

  get(scope: Scope, first = 0, last = 0): T {
    const { graph, meter } = this.#context;
    const isSmall = first >= 0 && last < blockKeyBase;
    const block = isSmall ? (last - first) * blockKeyBase + first : `${first} ${last}`;
    const known = this.#table(scope, false)?.get(block) as Entry<T> | undefined;
    if (known) {
      graph.update(known);
      graph.read(known);
      this.#markRead(known.readLocals);
      return known.result;
    }
    const readBefore = this.#takeFlags();
    const began = meter.work;
    const outer = graph.enter();
    const result = this.#run(scope, first, last);
    const readLocals = this.#takeFlags();
    this.#markRead(readBefore | readLocals);
    if (meter.work - began < this.#minWork || graph.isFull) {
      graph.inline(outer);
      return result;
    }
    const entry = new Entry(this, scope, first, last, result, readLocals);
    this.#table(scope, true)!.set(block, entry);
    graph.grow(sizeOf(result));
    graph.keep(entry, outer);
    graph.read(entry);
    return result;
  }

  /** Returns the cached result if it is up to date. Not for blocks of loops. */
  peek(scope: Scope): T | undefined {
    const known = this.#table(scope, false)?.get(0) as Entry<T> | undefined;
    return known?.status === "clean" ? known.result : undefined;
  }

  /** Reruns an entry with its original locals, because verification can start from any scope. */
  rerun(entry: Entry<T>): boolean {
    const { locals } = entry.scope;
    const bind = (values: readonly (Value | undefined)[]) => {
      for (const [at, value] of values.entries()) if (value !== undefined) locals.set(this.ids[at]!, value);
    };
    const outerValues = this.ids.map((id) => locals.get(id));
    const readBefore = this.#takeFlags();
    bind(entry.values);
    const result = this.#run(entry.scope, entry.first, entry.last);
    const readLocals = this.#takeFlags();
    bind(outerValues);
    this.#markRead(readBefore);
    const isSame = isSameResult(result, entry.result);
    const hasChanged = !isSame || readLocals !== entry.readLocals;
    this.#context.graph.size += 2 * (sizeOf(result) - sizeOf(entry.result));
    if (!isSame) entry.result = result;
    entry.readLocals = readLocals;
    return hasChanged;
  }

  #table(scope: Scope, create: boolean): Table | undefined {
    const { past, exactKey } = this.#context;
    const states = scope.view === past ? 2 : this.#inputs.readsPast && scope.before ? 1 : 0;
    let table = this.#below(this.#tables[states]!, scope.self, create);
    for (const { id, fields } of this.#inputs.locals) {
      if (!table) return undefined;
      let value = scope.locals.get(id)!;
      for (const name of fields) value = fieldOf(value, name);
      const isKey = typeof value !== "object" || itemCount(value) > maxItemsInKey;
      table = this.#below(table, isKey ? value : exactKey(value), create);
    }
    return table;
  }

  #below(table: Table, key: unknown, create: boolean): Table | undefined {
    const known = table.get(key) as Table | undefined;
    if (known || !create) return known;
    const added: Table = new Map();
    table.set(key, added);
    this.#context.graph.grow();
    return added;
  }

  /** Returns the flags of the free locals as a bit mask, and clears them. */
  #takeFlags(): number {
    const flags = this.#flags;
    let mask = 0;
    for (let at = 0; at < flags.length && at < maskWidth; at++) {
      if (flags[at]!.isRead) mask |= 1 << at;
      flags[at]!.isRead = false;
    }
    return mask;
  }

  #markRead(mask: number): void {
    const flags = this.#flags;
    for (let at = 0; at < flags.length; at++) if (at >= maskWidth || mask & (1 << at)) flags[at]!.isRead = true;
  }
}

const isList = (result: Result): result is readonly Value[] => Array.isArray(result);

const sizeOf = (result: Result): number => (isList(result) ? result.length : itemCount(result));

function isSameResult(one: Result, other: Result): boolean {
  if (one === other) return true;
  if (!isList(one)) return equal(one, other as Value);
  const items = other as readonly Value[];
  return one.length === items.length && one.every((item, at) => equal(item, items[at]!));
}
