/**
 * Finds out whether the code depends on state that it keeps outside of its arguments, in a module or a closure.
 *
 * Everything that the code can reach is recorded before its first call. If some of it has changed later, that may be a harmless
 * cache or a test's counter, so it is not an error by itself. The calls are repeated, each with that state as it was at first, and
 * then with counters far ahead; a different answer is the error. Afterwards the state is put back as the search left it.
 */

import { cached, errorMessage, isNativeMap } from "../../../base/support/index.ts";
import {
  type AnyFunction,
  type Inspector,
  type Observer,
  type PrivateField,
  Reachable,
  type Snapshot,
  unwatchedFields,
  variablesIn,
} from "../../../instrumentation/interception/index.ts";
import { factsOf } from "../../../instrumentation/javascript/index.ts";
import { ImplementationError, ImpureCodeError } from "../../protocol/runtime/index.ts";

export interface RepeatableCall {
  /** Repeats the call. Throws, with `why` as the reason, if the result differs from the first one. */
  again(why?: string): void;
  /** For a call of `step`: runs the code that always precedes it and may initialise a module. */
  readonly start?: (() => void) | undefined;
}

/** A variable, or a property that is a number. */
interface Cell {
  readonly name: string;
  get(): unknown;
  set(value: unknown): void;
}

/** A variable or a private field that has changed. */
interface Change {
  readonly name: string;
  readonly first: unknown;
  readonly latest: unknown;
  /** The functions that refer to it. */
  readonly holders: AnyFunction[];
  /** Set for a private field. */
  readonly field?: PrivateField;
  cell?: Cell;
}

const maxCalls = 50_000;
/** The maximum number of values to write back, across all calls. */
const maxResetWork = 20_000_000;
/** The limit on resets of weak collections, which are slow because reading one needs the inspector. */
const maxWeakResets = 200;
const maxCounterCalls = 500;
/** A counter is advanced to the next multiple of each of these, in turn. */
const roundNumbers = [1e3, 2 ** 16, 1e6, 2 ** 31, 1e10];

export class HiddenState {
  /** Numbers the objects that existed before the first call. */
  readonly constants: ReadonlyMap<object, number>;
  readonly #inspector: Inspector;
  readonly #reachable: Reachable;
  readonly #observer: Observer;
  readonly #calls: RepeatableCall[] = [];
  #checked = 0;

  constructor(inspector: Inspector, reachable: Reachable, observer: Observer) {
    this.#inspector = inspector;
    this.#reachable = reachable;
    this.#observer = observer;
    this.constants = new Map([...reachable.objects.keys()].map(({ object }, at) => [object, at]));
    const fields = unwatchedFields(inspector, reachable);
    if (fields.length > 0) this.#warn(fields);
    else if (reachable.isPartial) {
      const message = "the code reaches too many functions or values to inspect; the rest are assumed to keep no state";
      observer.warnings.set("hidden state", { message, call: "inspector", severity: "note" });
    }
  }

  record(call: RepeatableCall): void {
    if (this.#calls.length < maxCalls) this.#calls.push(call);
  }

  /** `before` and `after` are the texts of a result of `step` or `recover`, as it was returned and as it is at the end. */
  warnOfModifiedResult(node: string, before: string, after: string): void {
    const message = `a result of ${node} was modified after it was returned, from ${before} to ${after}; functions such as \`shows\`, \`contract\` and \`within\` must not change their arguments, for example with \`sort()\``;
    this.#observer.warnings.set("modified result", { message, call: "step" });
  }

  /** Throws `ImpureCodeError` if a recorded call depends on hidden state. */
  check(): void {
    if (this.#checked === this.#calls.length) return;
    this.#checked = this.#calls.length;
    const stride = Math.ceil(this.#calls.length / maxCounterCalls);
    const sample = this.#calls.filter((_, at) => at % stride === 0);
    // `recover` may reset what `step` changes, so it must not be the last call before the state is read.
    const steps = sample.filter(({ start }) => start);
    for (const { again } of steps) again();
    const changes = [...this.#changedVariables(), ...this.#changedFields()];
    this.#findCells(changes, ({ again }) => again(dependsOn(changes.map(({ name }) => name))));
    this.#reachable.trackNewGlobals();
    const latest = [...this.#reachable.objects.keys()].map((first) => [first, first.retake()] as const);
    const objects = latest.flatMap(([first, now]) => (first.equals(now) ? [] : [first]));
    if (changes.length + objects.length === 0) return;
    const cells = changes.flatMap(({ cell }) => cell ?? []);
    const values = cells.map((cell) => cell.get());
    const changed = objects.map((first) => first.retake());
    const roots = changed.flatMap(({ properties, entries }) => [...properties.values(), ...entries.flat()]);
    const snapshots = [...latest.map(([, now]) => now), ...this.#createdObjects([...values, ...roots])];
    const putBack = () => {
      for (const now of snapshots) if (!now.equals(now.retake())) now.restore();
      for (const [at, cell] of cells.entries()) cell.set(values[at]);
    };
    const reset = (resetsWeak = true) => {
      for (const object of objects) if (resetsWeak || !object.isWeak) object.restore();
      for (const { cell, first } of changes) cell?.set(first);
    };
    const undo = () => {
      putBack();
      this.#resetAllBut(changes);
      // That may have called the code.
      putBack();
    };
    pendingRestore = putBack;
    try {
      this.#checkFromStart(changes, objects, reset);
      putBack();
      const candidates = [...cells, ...objects.flatMap((first) => this.#numbersOf(first))];
      checkCounters(checkCounters(candidates, sample, undo), steps, undo);
    } catch (problem) {
      // Restore the state later, so that another search in this process finds the same error.
      pendingRestore = () => {
        putBack();
        reset();
      };
      throw problem;
    } finally {
      undo();
      restoreHiddenState();
    }
  }

  /** Takes snapshots of the objects that `values` lead to, and that did not exist before the first call. */
  #createdObjects(values: readonly unknown[]): readonly Snapshot[] {
    const skips = (value: object) => typeof value === "function" || this.constants.has(value);
    return [...new Reachable(this.#inspector, values, { skips }).objects.keys()];
  }

  /** Resets the variables and fields that only this check has changed, such as a flag that a large counter sets. */
  #resetAllBut(known: readonly Change[]): void {
    const others = [...this.#changedVariables(), ...this.#changedFields()].filter(
      ({ name, holders }) =>
        holders.length > 0 && !known.some((one) => one.name === name && one.holders.some((fn) => holders.includes(fn))),
    );
    this.#findCells(others, ({ again }) => {
      try {
        again();
      } catch {
        // The call may fail until they are reset.
      }
    });
    for (const { cell, first } of others) cell?.set(first);
  }

  /**
   * Scopes have no identity, so two variables are considered the same if their names, values and sibling names agree.
   */
  #changedVariables(): readonly Change[] {
    const byScope = new Map<string, Change[]>();
    for (const [fn, before] of this.#reachable.variables) {
      if (before.length === 0) continue;
      const { scopes } = this.#inspector.internalsOf(fn);
      const now = variablesIn(
        scopes,
        before.map(({ name }) => name),
      );
      for (const { name, value: latest, depth } of now) {
        const first = before.find((variable) => variable.name === name)!.value;
        // Ignore functions that changed only because they were replaced with a hook.
        if (Object.is(first, latest) || this.#reachable.captures.some(({ value }) => value === first)) continue;
        const known = cached(byScope, `${name} ${Object.keys(scopes[depth]!.object).join()}`, () => []);
        const same = known.find((change) => Object.is(change.first, first) && Object.is(change.latest, latest));
        if (same) same.holders.push(fn);
        else known.push({ name, first, latest, holders: [fn] });
      }
    }
    return [...byScope.values()].flat();
  }

  #changedFields(): readonly Change[] {
    const current = new Map<object, ReadonlyMap<string, unknown>>();
    return this.#reachable.privateFields.flatMap((field) => {
      const { owner, key, name, value: first } = field;
      const latest = cached(current, owner, () => new Map(this.#inspector.privateFieldsOf(owner))).get(key);
      if (Object.is(first, latest)) return [];
      const holders = [...this.#reachable.variables.keys()].filter((fn) => factsOf(fn).namesProperty(key));
      return [{ name, first, latest, holders, field }];
    });
  }

  /** A getter and a setter for a variable can only be made inside a function that sees it, so calls are repeated until one runs. */
  #findCells(changes: readonly Change[], repeat: (call: RepeatableCall) => void): void {
    const isMissing = () => changes.some(({ cell }) => !cell);
    for (const holder of new Set(changes.flatMap(({ holders }) => holders)))
      this.#inspector.onEntry(holder, (entry) => {
        for (const change of changes.filter(({ cell, holders }) => !cell && holders.includes(holder))) {
          const { name, field } = change;
          const target = field ? `owner$.${field.key}` : name;
          const make = entry.evaluate(
            `(owner$) => ({ get: () => ${target}, set: (value$) => { ${target} = value$; } })`,
          );
          const cell = (make as ((owner?: object) => Cell) | undefined)?.(field?.owner);
          if (cell && isAssignable(cell)) change.cell = { ...cell, name };
        }
      });
    for (const call of this.#calls) {
      if (!isMissing()) break;
      repeat(call);
    }
  }

  #checkFromStart(
    changes: readonly Change[],
    objects: readonly Snapshot[],
    reset: (resetsWeak: boolean) => void,
  ): void {
    const names = [...changes.map(({ name }) => name), ...objects.map((one) => this.#reachable.objects.get(one)!)];
    const why = `${dependsOn(names)}; the second result is from a freshly loaded module`;
    const work = objects.reduce((sum, { size }) => sum + size, 1);
    const weak = objects.filter(({ isWeak }) => isWeak).length;
    // Variables may belong together with a weak collection, as a counter does that numbers its keys.
    const isWeakNeeded = weak > 0 && (weak === objects.length || changes.length > 0);
    const count = Math.min(Math.ceil(maxResetWork / work), isWeakNeeded ? maxWeakResets : maxCalls);
    try {
      for (const [at, { start, again }] of this.#calls.slice(0, count).entries()) {
        reset(at < maxWeakResets);
        start?.();
        again(why);
      }
    } catch (problem) {
      if (changes.some(({ cell }) => !cell)) this.#warn(names);
      else if (problem instanceof ImpureCodeError) throw problem;
      else {
        const details = problem instanceof ImplementationError ? problem.details : [];
        const message = errorMessage(problem);
        throw new ImpureCodeError(`${message}, although the same call succeeded earlier`, [
          ...details,
          `why    ${dependsOn(names)}`,
        ]);
      }
    }
  }

  #numbersOf(first: Snapshot): readonly Cell[] {
    const { object } = first;
    const keys = [...first.retake().properties.keys()].filter((key) => !(Array.isArray(object) && key === "length"));
    const name = this.#reachable.objects.get(first)!;
    return [
      ...keys.map((key) => ({
        name: first.only ? name : `${name}.${String(key)}`,
        get: () => Reflect.get(object, key),
        set: (value: unknown) => void Reflect.set(object, key, value),
      })),
      ...(isNativeMap(object) ? [...object.keys()] : []).map((key) => ({
        name,
        get: () => (object as Map<unknown, unknown>).get(key),
        set: (value: unknown) => void (object as Map<unknown, unknown>).set(key, value),
      })),
    ];
  }

  #warn(names: readonly string[]): void {
    const message = `the code changes ${listed(names)} outside its state and may depend on it; it could not be fully reset to check this`;
    this.#observer.warnings.set("hidden state", { message, call: names[0]! });
  }
}

/**
 * Tests large counter values: a number that grows whenever the same calls are repeated becomes arbitrarily large in a
 * long-running node. Returns the numbers that these calls do not move steadily. `undo` restores all hidden state.
 */
function checkCounters(cells: readonly Cell[], calls: readonly RepeatableCall[], undo: () => void): readonly Cell[] {
  const numbers = cells.filter((cell) => Number.isSafeInteger(cell.get()));
  if (numbers.length === 0) return [];
  const drift = () => {
    const before = numbers.map((cell) => cell.get() as number);
    for (const { again } of calls) again(dependsOn(numbers.map(({ name }) => name)));
    return numbers.map((cell, at) => (cell.get() as number) - before[at]!);
  };
  // The first round fills caches.
  const [, second, third] = [drift(), drift(), drift()];
  const others: Cell[] = [];
  for (const [at, cell] of numbers.entries())
    if (second[at] !== 0 && second[at] === third[at]) advance(cell, Math.sign(second[at]!), calls, undo);
    else others.push(cell);
  return others;
}

/** Only moves the counter in its own direction, because code may rely on never seeing a value twice. */
function advance(cell: Cell, sign: number, calls: readonly RepeatableCall[], undo: () => void): void {
  // Try each value in a way that covers both `++count` and `count++`.
  for (const round of roundNumbers)
    for (const { again } of calls)
      for (const short of [1, 0]) {
        const value = sign * ((Math.floor((sign * (cell.get() as number) + 1) / round) + 1) * round - short);
        cell.set(value);
        try {
          again(
            `it depends on \`${cell.name}\`, a counter outside its state; the second result is with the counter at ${value}`,
          );
        } catch (problem) {
          if (problem instanceof ImpureCodeError) throw problem;
          // A test may count calls in order to end a search that runs away.
          undo();
          return;
        }
      }
}

/**
 * Whether the variable can be assigned. An import cannot, but the exporting module has it as an assignable variable.
 */
function isAssignable({ get, set }: Cell): boolean {
  try {
    set(get());
    return true;
  } catch {
    return false;
  }
}

function listed(names: readonly string[]): string {
  const shown = [...new Set(names)].map((name) => `\`${name}\``);
  return `${shown.slice(0, 4).join(", ")}${shown.length > 4 ? ", …" : ""}`;
}

const dependsOn = (names: readonly string[]): string => `it keeps ${listed(names)} outside its state`;

let pendingRestore: (() => void) | undefined;

/**
 * Restores the state that a check has modified. Also call it after a check was terminated from outside, which skips
 * `finally`.
 */
export function restoreHiddenState(): void {
  pendingRestore?.();
  pendingRestore = undefined;
}
